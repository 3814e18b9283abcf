import { type LabTest, runTests, type TestRun } from '@netsplit/harness';
import { type SentResult, toSent } from '../../threads/sent-result.ts';
import { comesAfterClearer, type Leads, noteLead, QUICK_EVENTS } from './side-failures.ts';

/** Saves work on the tests that come after a clearer failure. Plain data. */
export interface Haste {
  readonly leads: Leads;
  /** From this time of `Date.now()` on, such tests are left out. */
  readonly deadlineMs: number;
}

/** Runs a test of a session, in any thread. Undefined if the test is left out. */
export async function runOneTest(
  test: LabTest,
  how: Omit<TestRun, 'tests'>,
  haste: Haste | undefined,
): Promise<SentResult | undefined> {
  const isBehind = haste !== undefined && comesAfterClearer(haste.leads, test);
  if (isBehind && Date.now() > haste.deadlineMs) return undefined;
  const briefAboveEvents = isBehind ? QUICK_EVENTS : undefined;
  const [result] = await runTests({ ...how, tests: [test], briefAboveEvents });
  if (result === undefined) throw new Error(`${test.id} was not run`);
  if (haste !== undefined) noteLead(haste.leads, result);
  return toSent(result);
}
