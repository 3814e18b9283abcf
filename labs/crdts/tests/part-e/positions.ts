import { type CalledFunctions, labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { BACKSPACE } from '../../given.ts';
import { play, type TestStep } from '../isolated-session.ts';
import { FUGUE } from '../readings.ts';
import { told } from '../specifications.ts';

const LINE = 'abcdefghijklmnopqrstuvwxy'.repeat(12);
const READ: TestStep = { kind: 'read', replica: 'e1' };

const keysAt = (at: number, keys: string): TestStep => ({ kind: 'type', replica: 'e1', at, keys });

/** A design may take one of these for a separator, or for the mark of a tombstone. */
const SIGNS = ' !"#$%&\'()*+,-./0:;<=>?@[\\]^_`{|}~\t\r\n';

function expectSignsToStay(functions: CalledFunctions<Crdts>): void {
  const { texts } = play(functions, [
    { kind: 'edit', replica: 'e1', at: 0, remove: 0, insert: SIGNS },
    READ,
    { kind: 'sync', replica: 'e2' },
    { kind: 'read', replica: 'e2' },
  ]);
  for (const [index, text] of texts.entries()) {
    const lost = SIGNS.split('').find((sign) => !text.includes(sign));
    functions.expect(
      text === SIGNS,
      `e1 inserts ${told(SIGNS)}, and e2 gets the change. e${index + 1} has ${told(text)}${lost === undefined ? '' : `, without ${told(lost)}`}`,
      undefined,
      'Spaces, line ends and punctuation are characters like any other. Keep an insert as it is, and use no character as a separator or as the mark of a tombstone.',
    );
  }
}

/** A random session rarely hits the few positions at which one block of a long text ends and the next begins. */
export const editsEverywhere = labTest<Crdts>({
  id: 'E11',
  title: 'edits work at every position of a long text, and with any character',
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
    expectSignsToStay(functions);
  },
});
