// Part E: a fast text remembers its last position, and keeps its characters in blocks.

import { type CalledFunctions, type LabTest, labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { play } from '../isolated-session.ts';
import { FUGUE } from '../readings.ts';
import { told } from '../specifications.ts';
import { expectRightSession, SYNC_ALL, type TextStep } from '../text-rules.ts';
import { edits, gets } from './text-cases.ts';

const movedText = labTest<Crdts>({
  id: 'E17',
  title: 'an edit finds its position after the text has moved under the last one',
  reading: FUGUE,
  guide:
    'First make E1 and E2 pass. If you remember the place of the last edit, drop or correct it after each insert and each remove, your own and those of others.',
  run: async (subject) => {
    const start = [edits('e1', 0, 'abcd'), ...gets('e2', 0), edits('e1', 2, 'x')];
    for (const moves of [
      [edits('e1', 0, '', 1)],
      [edits('e2', 0, '', 1), ...gets('e1', 2)],
      [edits('e2', 0, '1'), ...gets('e1', 2)],
      // The length stays the same.
      [edits('e2', 1, '12', 2), ...gets('e1', 2)],
      [edits('e2', 0, '', 1), edits('e2', 3, '1'), ...gets('e1', 2, 3)],
    ]) {
      for (const next of [edits('e1', 3, 'y'), edits('e1', 2, '', 1)])
        expectRightSession(subject.functions(), [...start, ...moves, next, ...SYNC_ALL]);
    }
  },
});

const HALF = 'abcdefghijklmnopqrstuvwxy'.repeat(12);
const LINE = HALF + HALF;
const [HEAD, TAIL] = [LINE.slice(0, 100), LINE.slice(500)];
const REMOVAL = [edits('e1', 0, LINE), ...gets('e2', 0), edits('e1', 100, '', 400)];
const REMOVED = 'e1 inserts 600 letters, and removes 400 at position 100';

/** After an exchange of all changes, both writers have the same one of the right texts. */
function expectText(
  functions: CalledFunctions<Crdts>,
  story: string,
  steps: readonly TextStep[],
  ...right: readonly [string, ...string[]]
): void {
  const exchange = ['e1', 'e2'].flatMap((replica) => [
    { kind: 'sync', replica } as const,
    { kind: 'read', replica } as const,
  ]);
  const { texts } = play(functions, [...steps, ...exchange]);
  const expected = right.find((one) => one[0] === texts[0]?.[0]) ?? right[0];
  for (const [index, text] of texts.entries()) {
    let at = 0;
    while (at < expected.length && text[at] === expected[at]) at += 1;
    functions.expect(
      text === expected,
      `${story}. With all changes, e${index + 1} has ${told(text.slice(at, at + 10))} at position ${at} instead of ${told(expected.slice(at, at + 10))}`,
    );
  }
}

const longPassages = labTest<Crdts>({
  id: 'E18',
  title: 'edits work in and behind a long removed passage, and long inserts stay whole',
  reading: FUGUE,
  guide:
    'First make E2, E6 and E11 pass. If you keep the characters in blocks: a block of tombstones stays in the list, a search goes on behind it, and a subtree may fill several blocks.',
  run: async (subject) => {
    const functions = subject.functions();
    expectText(
      functions,
      `${REMOVED}. Meanwhile e2 inserts "X" at 300. Then e1 inserts "Y" at 150`,
      [...REMOVAL, edits('e2', 300, 'X'), edits('e1', 150, 'Y')],
      `${HEAD}X${TAIL.slice(0, 50)}Y${TAIL.slice(50)}`,
    );
    const capitals = HALF.toUpperCase();
    expectText(
      functions,
      'e1 inserts 300 small letters into an empty text, and e2 meanwhile 300 capitals',
      [edits('e1', 0, HALF), edits('e2', 0, capitals)],
      HALF + capitals,
      capitals + HALF,
    );
  },
});

export const shortcuts: readonly LabTest[] = [movedText, longPassages];
