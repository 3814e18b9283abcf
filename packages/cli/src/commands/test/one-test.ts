import { type LabTest, runTests, type TestResult, type TestRun } from '@netsplit/harness';
import { comesAfterClearer, type Leads, noteLead, QUICK_EVENTS } from './side-failures.ts';

/**
 * Runs a test of a session, in any thread.
 *
 * @param leads with them, a side failure is neither shrunk nor recorded
 */
export async function runOneTest(
  test: LabTest,
  how: Omit<TestRun, 'tests'>,
  leads: Leads | undefined,
): Promise<TestResult> {
  const isBehind = leads !== undefined && comesAfterClearer(leads, test);
  const briefAboveEvents = isBehind ? QUICK_EVENTS : undefined;
  const [result] = await runTests({ ...how, tests: [test], briefAboveEvents });
  if (result === undefined) throw new Error(`${test.id} was not run`);
  if (leads !== undefined) noteLead(leads, result);
  return result;
}
