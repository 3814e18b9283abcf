// Runs tests on code that notes which of its parts run, in this thread or in another.
import { labAt } from '@netsplit/course';
import {
  type CoveredCode,
  loadCovered,
  type Observations,
  type ProbedCode,
  runTests,
} from '@netsplit/harness';
import { loadTests } from '../workspace/lab-code.ts';
import type { SessionData } from './run-test.ts';
import type { Prepare } from './share-out.ts';

export type CoverageData = ProbedCode & Pick<SessionData, 'codeHash' | 'tests' | 'how'>;

export interface CoveredRun {
  readonly fingerprint: string;
  readonly seen: Observations;
}

export const prepare: Prepare<CoverageData, CoveredRun> = async (data) => {
  const code = await loadCovered(data);
  // The parent thread still has the old code, and runs the tests itself.
  if (code.subject.codeHash !== data.codeHash) throw new Error('the code has changed meanwhile');
  return prepareWith(code, data);
};

export async function prepareWith(
  { subject, seen }: CoveredCode,
  data: CoverageData,
): Promise<(piece: number) => Promise<CoveredRun>> {
  const all = await loadTests(labAt(data.labDir));
  return async (piece) => {
    const tests = all.filter(({ id }) => id === data.tests[piece]);
    const [result] = await runTests({ ...data.how, twice: false, tests, subject });
    return { fingerprint: result?.fingerprint ?? '', seen: seen.splice(0) };
  };
}
