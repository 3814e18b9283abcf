import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { BACKSPACE } from '../../given.ts';
import { play, type TestStep } from '../isolated-session.ts';
import { FUGUE } from '../readings.ts';
import { told } from '../specifications.ts';

const LINE = 'abcdefghijklmnopqrstuvwxy'.repeat(12);
const READ: TestStep = { kind: 'read', replica: 'e1' };

const keysAt = (at: number, keys: string): TestStep => ({ kind: 'type', replica: 'e1', at, keys });

/** A random session rarely hits the few positions at which one block of a long text ends and the next begins. */
export const editsEverywhere = labTest<Crdts>({
  id: 'E11',
  title: 'an insert and a remove work at every position of a long text',
  reading: FUGUE,
  guide:
    'First make E1 pass. If you keep the characters in blocks or runs, check the first and the last position of each, and blocks without a visible character.',
  run: async (subject) => {
    const functions = subject.functions();
    const letters = LINE.split('');
    const { texts } = play(functions, [
      keysAt(0, LINE),
      ...letters.map((_, index) => keysAt(2 * index + 1, '-')),
      READ,
      ...letters.map((_, index) => keysAt(index + 2, BACKSPACE)),
      READ,
    ]);
    const story = `e1 types ${LINE.length} letters, and then a hyphen after each`;
    for (const [text = '', expected, steps] of [
      [texts[0], `${letters.join('-')}-`, story],
      [texts[1], LINE, `${story}, and removes the hyphens again`],
    ] as const) {
      let at = 0;
      while (at < expected.length && text[at] === expected[at]) at += 1;
      functions.expect(
        text === expected,
        `${steps}. It has ${told(text.slice(at, at + 10))} at position ${at} instead of ${told(expected.slice(at, at + 10))}`,
      );
    }
  },
});
