// Scenes of E14: a tombstone stands among concurrent inserts. One writer alone gets the right text with a wrong neighbour, too.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { expectRightSession, SYNC_ALL, type TextStep, WRITERS } from '../text-rules.ts';
import { edits, gets, types } from './text-cases.ts';

const ADVICE =
  'Only positions skip tombstones. If an insert names two neighbours, they are adjacent in the list with its tombstones: the right one is not always the next visible character. The search for the place of an insert treats a tombstone like any other character.';

/** One writer types a word, removes a letter, and inserts at each place. The other one has seen nothing of that. */
function inOwnWord(one: string, other: string): TextStep[][] {
  return [false, true].flatMap((isBackwards) =>
    [0, 1].flatMap((removed) =>
      [0, 1].map((at) => [
        edits(other, 0, 'x'),
        ...types(one, 0, 'ab', isBackwards),
        edits(one, removed, '', 1),
        edits(one, at, 'c'),
      ]),
    ),
  );
}

/** Two writers type behind a letter. The third has removed it, and inserts before one of the two words. */
function beforeOtherWord(one: string, two: string, three: string): TextStep[] {
  return [
    edits(one, 0, 'a'),
    ...SYNC_ALL,
    edits(one, 1, 'b'),
    edits(two, 1, 'xy'),
    ...gets(three, 1),
    edits(three, 0, '', 1),
    edits(three, 0, 'c'),
  ];
}

export function expectTombstonesToCount(functions: CalledFunctions<Crdts>): void {
  // The names decide between siblings, so a mistake may show with only one order of the writers.
  const withThree = WRITERS.flatMap((one) => {
    const [two = '', three = ''] = WRITERS.filter((name) => name !== one);
    return [beforeOtherWord(one, two, three), beforeOtherWord(one, three, two)];
  });
  for (const steps of [...inOwnWord('e1', 'e2'), ...inOwnWord('e2', 'e1'), ...withThree])
    expectRightSession(functions, [...steps, ...SYNC_ALL], [], ADVICE);
}
