// Steps of sessions on a text, scripted and random.

import fc from 'fast-check';
import type { Edit } from '../../given.ts';
import { type TextStep, toldStep, WRITERS } from '../text-rules.ts';

export const edit = (at: number, insert: string, remove = 0): Edit => ({
  kind: 'edit',
  at,
  remove,
  insert,
});
export const edits = (replica: string, at: number, insert: string, remove = 0): TextStep => ({
  replica,
  ...edit(at, insert, remove),
});
export const gets = (replica: string, ...changes: readonly number[]): TextStep[] =>
  changes.map((change) => ({ kind: 'deliver', replica, change }));

/** Types a word key by key. Backwards, the last letter comes first and the cursor stays, as when lines are added at the top of a list. */
export function types(replica: string, at: number, word: string, isBackwards: boolean): TextStep[] {
  const letters = word.split('');
  return isBackwards
    ? letters.toReversed().map((letter) => edits(replica, at, letter))
    : letters.map((letter, index) => edits(replica, at + index, letter));
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Random sessions. Inserted texts are placeholders until {@link lettered} replaces them. */
export function sessions(maxLength: number): fc.Arbitrary<TextStep[]> {
  const replica = fc.constantFrom(...WRITERS);
  const change = fc.tuple(
    replica,
    fc.nat(5),
    fc.constantFrom('x', 'xx', ''),
    fc.constantFrom(0, 0, 1, 2),
  );
  const step = fc.oneof(
    { weight: 6, arbitrary: change.map((parts) => edits(...parts)) },
    {
      weight: 3,
      arbitrary: fc.record({ kind: fc.constant('deliver'), replica, change: fc.nat(12) }),
    },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant('sync'), replica }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('restart'), replica }) },
  );
  return fc.array(step, { maxLength, size: 'max' });
}

/** Gives each inserted character a letter of its own, and lets each delivery name a change that exists. */
export function lettered(steps: readonly TextStep[]): TextStep[] {
  let letters = 0;
  let changes = 0;
  return steps.flatMap((step) => {
    if (step.kind === 'deliver')
      return changes === 0 ? [] : gets(step.replica, step.change % changes);
    if (step.kind !== 'edit') return [step];
    changes += 1;
    letters += step.insert.length;
    return [{ ...step, insert: LETTERS.slice(letters - step.insert.length, letters) }];
  });
}

export function toldSession(steps: readonly TextStep[]): readonly string[] {
  let changes = 0;
  return lettered(steps).map((step) => toldStep(step, step.kind === 'edit' ? changes++ : changes));
}
