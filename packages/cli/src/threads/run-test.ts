// Runs tests of a session in another thread.
import { type Catalogue, labAt } from '@netsplit/course';
import type { CheckCache, TestRun } from '@netsplit/harness';
import { type Haste, runOneTest } from '../commands/test/one-test.ts';
import { type CodeSource, loadCode } from '../workspace/code-under-test.ts';
import { citationFrom, loadTests } from '../workspace/lab-code.ts';
import type { SentResult } from './sent-result.ts';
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
    TestRun,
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
  readonly haste?: Haste;
  /** The readings that failures cite. */
  readonly catalogue: Catalogue;
}

export const prepare: Prepare<SessionData, SentResult | undefined> = async (data) => {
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
    return runOneTest(test, { ...how, subject, cite }, data.haste);
  };
};
