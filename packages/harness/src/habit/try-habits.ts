import type { Hosting } from '../contract/hosting.ts';
import { withIntervention } from '../repair/intervention.ts';
import { subjectFor } from '../subject/subject-for.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { runShared } from '../testing/run-shared.ts';
import { type Habit, HABITS } from './habits.ts';

/** A test fails right code that has some harmless habits. */
export interface RefusedHabits {
  /** The id of the test. */
  readonly test: string;
  /** Each continues "the code …". Empty if the test also fails the unchanged code. */
  readonly habits: readonly string[];
  /** The sentence of the failure. */
  readonly sentence: string;
}

/**
 * Runs a test on right code that gets harmless habits from outside, such as an idle timer or another order of its messages.
 * All habits are tried at once. After a failure, each habit that the failure does not need is left out.
 *
 * @returns undefined if the test passes
 */
export async function tryHabits(
  code: Hosting,
  test: LabTest,
  effort: { readonly seed: number; readonly runs: number },
): Promise<RefusedHabits | undefined> {
  const failureWith = async (habits: readonly Habit[]): Promise<string | undefined> => {
    const subject = subjectFor(habits.reduce(withHabit, code));
    try {
      await runShared(test, subject, { ...effort, shrink: false, checksNeeds: false });
      return undefined;
    } catch (thrown) {
      if (thrown instanceof LabFailure) return thrown.violation.sentence;
      return String(thrown);
    }
  };
  const all = HABITS.filter(({ addsState }) => test.kind !== 'exhaustive' || addsState !== true);
  let sentence = await failureWith(all);
  if (sentence === undefined) return undefined;
  let needed = all;
  for (const habit of all) {
    const fewer = needed.filter((one) => one !== habit);
    const failure = await failureWith(fewer);
    if (failure !== undefined) [needed, sentence] = [fewer, failure];
  }
  return { test: test.id, habits: needed.map(({ does }) => does), sentence };
}

function withHabit(code: Hosting, habit: Habit): Hosting {
  return withIntervention(code, ({ context }) => habit.apply(context));
}
