// Scenes of E14: an edit inserts letters that it, or the edit before it, has removed. In other sessions, no letter is there twice.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { play, type TestStep } from '../isolated-session.ts';
import { told } from '../specifications.ts';
import { edits, gets } from './text-cases.ts';

const WORD = 'cat';

const NO_COMPARISON =
  'Each inserted character is a new one, with a new id. Do not compare an insert with the text that it replaces: a concurrent remove takes the old characters, and must leave the new ones.';

const NO_REVIVAL =
  'Each inserted character is a new one, with a new id. A tombstone stays a tombstone, even if the same letter is typed at its place: another remove of it may still come.';

const SCENES = [
  // The new word shares all letters with the old one, its beginning, or its end.
  ...[WORD, 'car', 'hat'].map((word) => ({
    story: `e1 replaces the whole word by "${word}" in one edit`,
    steps: [edits('e1', 0, word, WORD.length)],
    expected: word,
    advice: NO_COMPARISON,
  })),
  {
    story: 'e1 removes the t, and inserts a t again',
    steps: [edits('e1', 2, '', 1), edits('e1', 2, 't')],
    expected: 't',
    advice: NO_REVIVAL,
  },
];

const EXCHANGE: readonly TestStep[] = ['e1', 'e2'].flatMap((replica) => [
  { kind: 'sync', replica },
  { kind: 'read', replica },
]);

export function expectSameLettersToBeNew(functions: CalledFunctions<Crdts>): void {
  for (const { story, steps, expected, advice } of SCENES) {
    const { texts } = play(functions, [
      edits('e1', 0, WORD),
      ...gets('e2', 0),
      ...steps,
      edits('e2', 0, '', WORD.length),
      ...EXCHANGE,
    ]);
    for (const [index, text] of texts.entries()) {
      functions.expect(
        text === expected,
        `e1 and e2 have "${WORD}". ${story}. Meanwhile e2 removes the three old letters. With all changes, e${index + 1} has ${told(text)} instead of ${told(expected)}`,
        undefined,
        advice,
      );
    }
  }
}
