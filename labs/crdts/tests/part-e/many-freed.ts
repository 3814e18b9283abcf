// Part E: one change frees more than five hundred others.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { BACKSPACE } from '../../given.ts';
import { play } from '../isolated-session.ts';
import { FUGUE } from '../readings.ts';
import { edits, gets } from './text-cases.ts';

/** More than the limits 500 and 512. Removes keep the tree small for code that searches it for each waiting change. */
const REMOVES = 520;

export const manyFreed = labTest<Crdts>({
  id: 'E23',
  title: 'one change frees more than five hundred waiting changes',
  reading: FUGUE,
  guide:
    'First make E12 pass. Keep every early change, and apply all that a change frees before you return, however many they are. No further change may arrive.',
  run: async (subject) => {
    const functions = subject.functions();
    const removes = Array.from({ length: REMOVES }, (_, index) => index + 1);
    const [text] = play(functions, [
      edits('e1', 0, 'a'.repeat(REMOVES)),
      { kind: 'type', replica: 'e1', at: REMOVES, keys: BACKSPACE.repeat(REMOVES) },
      ...gets('e2', ...removes, 0),
      { kind: 'read', replica: 'e2' },
    ]).texts;
    functions.expect(
      text === '',
      `e1 inserts ${REMOVES} characters in one edit, and then removes each in an edit of its own. e2 gets the first change last. Its text has the length ${text?.length} instead of 0`,
    );
  },
});
