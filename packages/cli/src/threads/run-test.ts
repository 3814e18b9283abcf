// Runs tests of a session in another thread.
import { type Catalogue, labAt } from '@netsplit/course';
import { type CheckCache, runTests } from '@netsplit/harness';
import { type CodeSource, loadCode } from '../workspace/code-under-test.ts';
import { citationFrom, loadTests } from '../workspace/lab-code.ts';
import { toSent, type SentResult } from './sent-result.ts';
import type { Prepare } from './share-out.ts';

/** A session, as plain data. */
export interface SessionData {
  readonly labDir: string;
  readonly source: CodeSource;
  /** The hash of the code under test. */
  readonly codeHash: string;
  /** The checks of its files, so that no thread parses them again. */
  readonly checks?: CheckCache;
  /** The ids of the tests. Each test is a piece of work. */
  readonly tests: readonly string[];
  /** Options of `runTests`. */
  readonly how: Pick<
    Parameters<typeof runTests>[0],
    | 'seed'
    | 'repeat'
    | 'runs'
    | 'twice'
    | 'faultSet'
    | 'maxEvents'
    | 'states'
    | 'traceDir'
    | 'labWord'
  >;
  /** The readings that failures cite. */
  readonly catalogue: Catalogue;
}

export const prepare: Prepare<SessionData, SentResult> = async (data) => {
  const { labDir, source, codeHash, checks, how, catalogue } = data;
  const [all, { subject }] = await Promise.all([
    loadTests(labAt(labDir)),
    loadCode(labDir, source, checks),
  ]);
  // The file was saved during the session. The parent thread still has the old code, and runs the test
  // itself.
  if (subject.codeHash !== codeHash) throw new Error('the code has changed meanwhile');
  const tests = data.tests.map((id) => all.find((test) => test.id === id));
  const cite = citationFrom(catalogue);
  return async (piece) => {
    const test = tests[piece];
    if (test === undefined) throw new Error(`no test ${data.tests[piece]}`);
    const [result] = await runTests({ ...how, tests: [test], subject, cite });
    if (result === undefined) throw new Error(`${test.id} was not run`);
    return toSent(result);
  };
};
