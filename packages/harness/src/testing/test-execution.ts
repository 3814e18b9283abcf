import { ReplayDivergence, type Fault } from '@netsplit/simulator';
import { warnOnce } from '@netsplit/simulator/parts';
import fc from 'fast-check';
import { CallLog } from '../subject/call-log.ts';
import type { CalledFunctions } from '../subject/called-functions.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { SubjectError } from '../subject/problem.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import { isAssertion } from '../contract/condition.ts';
import type { Protocol } from '../contract/contract.ts';
import { combineFingerprints } from '../cluster/fingerprint.ts';
import { DEFAULT_MAX_EVENTS } from '../cluster/hosted-cluster.ts';
import { warnOfBrokenRules, warnOfIdleFaults, warnOfSkippedChecks } from './doubtful-pass.ts';
import { LabFailure } from './lab-failure.ts';
import type { TestDescription } from './test-description.ts';
import { recordable } from '../contract/recorded-violation.ts';
import { failureIn, isLikeFinding } from '../contract/returned-finding.ts';
import type { RunOptions, RunReport } from './test-run.ts';
import { Violated, type Violation } from '../contract/violation.ts';

/** The frames of a stack that reach from the throw of `expect` to its caller. */
const FRAMES_TO_THE_TEST = 3;

const NO_PRECONDITIONS =
  'fc.pre() skips no case here. Filter the generator, or return from the check and name the wanted cases in a need';

/**
 * One run of a test: gives its clusters their seed, number and recorder, counts what they did, and
 * turns whatever is thrown into a {@link LabFailure}.
 */
export class TestExecution {
  readonly #test: TestDescription & { readonly violates?: string };
  readonly #subject: Subject;
  readonly #options: RunOptions;
  #open: Cluster[] = [];
  /** The test's own limit of events for each open cluster. */
  #limits: number[] = [];
  #isOverLimit = false;
  #called: CalledFunctions[] = [];
  #callLog = new CallLog();
  #attempts = 0;
  #clusters = 0;
  #events = 0;
  #operations = 0;
  #faults = 0;
  #fingerprint = '';

  constructor(
    test: TestDescription & { readonly violates?: string },
    subject: Subject,
    options: RunOptions,
  ) {
    this.#test = test;
    this.#subject = subject;
    this.#options = options;
  }

  /** The subject for the test. Nothing checks that its messages have the types of the lab's protocol. */
  subject<P extends Protocol>(): Subject<P> {
    const { recorder, scheduler, seed, maxEvents } = this.#options;
    const subject: Subject = {
      ...this.#subject,
      cluster: (spec) => {
        const cluster = this.#subject.cluster(
          { seed, ...spec, ...(maxEvents !== undefined && { maxEvents }) },
          { ordinal: this.#open.length, recorder, scheduler },
        );
        this.#open.push(cluster);
        this.#limits.push(spec.maxEvents ?? DEFAULT_MAX_EVENTS);
        return cluster;
      },
      functions: () => {
        const functions = this.#subject.functions(this.#callLog);
        this.#called.push(functions);
        return functions;
      },
    };
    return subject as unknown as Subject<P>;
  }

  /** @throws {LabFailure} for every error of `run` except a `ReplayDivergence`, which it throws unchanged */
  async attempt(run: () => Promise<unknown>): Promise<void> {
    this.#attempts += 1;
    this.#callLog = new CallLog();
    try {
      const returned = await (this.#subject.lab === NO_LAB ? this.#withAssertions(run) : run());
      // True counts too: the reference seldom makes a test return false.
      if (typeof returned === 'boolean')
        warnOnce(
          `the result of the test "${this.#test.title}" is ignored: call cluster.expect() to fail`,
        );
      warnOfBrokenRules(this.#test.title, this.#open);
      this.#close('the test passed');
    } catch (thrown) {
      this.#close('the test failed', thrown);
      if (thrown instanceof ReplayDivergence) throw thrown;
      const { calls } = this.#callLog;
      if (thrown instanceof Violated) {
        const { violation, cluster } = thrown;
        const site = this.#siteOf(thrown);
        throw this.failure(violation, cluster === undefined ? { calls, site } : { cluster, site });
      }
      throw thrown instanceof SubjectError
        ? this.failure(missingExport(thrown))
        : this.failure(testError(thrown), { calls });
    }
  }

  failure(
    violation: Violation,
    found: Partial<
      Pick<LabFailure, 'cluster' | 'counterexample' | 'input' | 'calls' | 'site'>
    > = {},
  ): LabFailure {
    const { violates } = this.#test;
    const ran = this.report();
    return new LabFailure({ test: this.#test, violates, violation, ...found, ran });
  }

  get events(): number {
    return this.#events;
  }

  report(): RunReport {
    return {
      runs: this.#attempts,
      clusters: this.#clusters,
      events: this.#events,
      operations: this.#operations,
      faults: this.#faults,
      fingerprint: this.#fingerprint,
      ...(this.#isOverLimit && { isOverLimit: true }),
    };
  }

  /** Outside of a lab, a failed assertion is a finding, as is a result such as false. In a lab, an assertion guards the test itself. */
  async #withAssertions(run: () => Promise<unknown>): Promise<void> {
    let sentence: string | undefined;
    try {
      const returned = await run();
      if (typeof returned === 'string' && isLikeFinding(returned))
        warnOnce(
          `a test returned "${returned}", which fails no run: report it with cluster.expect`,
        );
      const finding = failureIn(returned);
      sentence = finding && `the test returned ${finding}`;
    } catch (thrown) {
      if (!isAssertion(thrown)) throw thrown;
      sentence = thrown.message;
    }
    if (sentence === undefined) {
      const { title, violates } = this.#test;
      warnOfSkippedChecks(title, this.#open);
      // Only an example chooses its own faults.
      if (violates === undefined) warnOfIdleFaults(title, this.#open);
      return;
    }
    (this.#open.at(-1) ?? this.#called.at(-1))?.expect(false, sentence);
    throw new Violated({ kind: 'expectation', sentence });
  }

  /** Tells the calls of `expect` apart. Those of a lab all say what the test's rule says, so any of them may report it. */
  #siteOf({ violation, stack = '' }: Violated): string | undefined {
    if (this.#subject.lab !== NO_LAB || violation.kind !== 'expectation') return undefined;
    return stack
      .match(/^ +at .*/gm)
      ?.slice(0, FRAMES_TO_THE_TEST)
      .join();
  }

  /** Adds up the totals of the clusters and ends their recordings. The failing cluster's has the violation. */
  #close(reason: string, thrown?: unknown): void {
    const violated = thrown instanceof Violated ? thrown : undefined;
    for (const [ordinal, cluster] of this.#open.entries()) {
      this.#clusters += 1;
      this.#isOverLimit ||= cluster.eventCount > (this.#limits[ordinal] ?? Infinity);
      this.#events += cluster.eventCount;
      this.#operations += cluster.operations.length;
      this.#faults += cluster.faults.filter(isHarm).length;
      this.#fingerprint = combineFingerprints(this.#fingerprint, cluster.fingerprint);
      const isFailing = violated !== undefined && violated.cluster === ordinal;
      cluster.close(reason, isFailing ? recordable(violated.violation, this.#test) : undefined);
    }
    this.#open = [];
    this.#limits = [];
    for (const { fingerprint } of this.#called) {
      if (fingerprint !== '') {
        this.#fingerprint = combineFingerprints(this.#fingerprint, fingerprint);
      }
    }
    this.#called = [];
  }
}

/** The violation for code that does not export what the test needs. */
function missingExport({ message, problems: [problem] }: SubjectError): Violation {
  const [sentence, cure] =
    problem === undefined ? [message] : [`${problem.file} ${problem.what}`, problem.cure];
  return {
    kind: 'code',
    sentence,
    ...(cure !== undefined && { cure }),
    handler: '',
    isMissing: true,
  };
}

/** The violation for an error of the test itself. */
export function testError(thrown: unknown): Violation {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  const why = fc.PreconditionFailure.isFailure(error) ? NO_PRECONDITIONS : error.message;
  return {
    kind: 'test-error',
    sentence: `the test itself failed: ${why}`,
    stack: error.stack ?? '',
  };
}

function isHarm({ kind }: Fault): boolean {
  return kind !== 'heal' && kind !== 'restart' && kind !== 'resume';
}
