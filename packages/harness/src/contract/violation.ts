import type { NodeId, RequestId } from '@netsplit/simulator';

/** A step of a search in which all clocks advance. It is no event, so no trace has it. */
export interface Tick {
  readonly afterEvent: number;
  readonly ms: number;
}

/** The event that shows a violation, if there is one, and advice. */
interface Moment {
  /** The number of the event that shows the violation. */
  readonly event?: number;
  /** Virtual milliseconds since the cluster's start. */
  readonly atMs?: number;
  /** The run's last event, if the test noticed the violation after `event`. */
  readonly noticedAt?: number;
  /** Advice for exactly this violation. It takes precedence over the advice of the test. */
  readonly advice?: string;
  /** The ticks of a run that a search found. */
  readonly ticks?: readonly Tick[];
}

/** A failure of a run as data. `sentence` is the message for a person. */
export type Violation = Moment & { readonly sentence: string } & (
    | /** An invariant did not hold after an event. */ {
        readonly kind: 'invariant';
        readonly rule: string;
      }
    | /** An expectation of the test did not hold. */ {
        readonly kind: 'expectation';
        /** A search met a `sometimes` property in no run. So no run broke a rule. */
        readonly isNeverMet?: boolean;
      }
    | /** A goal was not reached in time. */ {
        readonly kind: 'stalled';
        /** The goal that was not reached: `every request is answered`. */
        readonly goal: string;
        readonly withinMs: number;
        /** Unanswered requests, nodes that are down, and pending events, a sentence each. */
        readonly waiting: readonly string[];
        /** The request that has waited longest, if requests wait. */
        readonly waitsFor?: RequestId;
        /** All requests whose clients wait for an answer, the oldest first. */
        readonly unanswered?: readonly RequestId[];
        /** No event is pending, so the goal could never have been reached. */
        readonly stuck: boolean;
      }
    | /** The code under test threw, did not return, or stored a value that a node's state cannot have. */ {
        readonly kind: 'code';
        /** Undefined if a function was called instead of a node. */
        readonly node?: NodeId;
        /** The handler, or the function. */
        readonly handler: string;
        /** The line in the student's own file: `src/server.ts:12:5`. */
        readonly place?: string;
        /** A few lines of code around `place`. */
        readonly excerpt?: string;
        /** Advice, if the sentence does not contain it. */
        readonly cure?: string;
        /** The test's step at that moment: `was waiting for this: c1 is answered`, or `called total([1, 2])`. */
        readonly doing?: string;
        /** The handler did not return, and was stopped. */
        readonly isHang?: boolean;
        /** `index.ts` does not export what the test needs, so nothing was run. */
        readonly isMissing?: boolean;
      }
    | /** A run reached a limit of events or time, for example because each event causes another one. */ {
        readonly kind: 'runaway';
        readonly limit: 'events' | 'virtual time' | 'wall time';
        readonly events: number;
      }
    | /** No run of a property reached a situation that the property needs. */ {
        readonly kind: 'vacuous';
        readonly mark: string;
        readonly runs: number;
      }
    | /** Two runs with the same seed differed. */ {
        readonly kind: 'nondeterminism';
        /** The first field that differs in the first event that differs. */
        readonly field?: string;
      }
    | /** The test itself threw: it has a mistake, or the code gave it a value that is not of the contract. */ {
        readonly kind: 'test-error';
        readonly stack: string;
      }
  );

/** Whether the code under test did not return, and was stopped. */
export function isHang(violation: Violation | undefined): boolean {
  return violation?.kind === 'code' && violation.isHang === true;
}

/** Each run of such a failure takes seconds, so it is neither shrunk nor searched for slips. */
export function isSlow(violation: Violation): boolean {
  if (violation.kind === 'runaway') return violation.limit === 'wall time';
  return isHang(violation);
}

/** The broken rule, in the paper's words; undefined if no rule was broken. */
export function ruleOf(
  violation: Violation,
  test: { readonly title: string; readonly violates?: string },
): string | undefined {
  switch (violation.kind) {
    case 'invariant':
      return violation.rule;
    case 'expectation':
      return violation.isNeverMet === true ? undefined : (test.violates ?? test.title);
    case 'stalled':
      return violation.goal;
    default:
      return undefined;
  }
}

/** A name for the broken rule that is the same in every run that breaks it. */
export function brokenRule(violation: Violation): string {
  switch (violation.kind) {
    case 'invariant':
      return `invariant ${violation.rule}`;
    case 'code':
      return `code ${violation.handler}`;
    default:
      return violation.kind;
  }
}

/** Thrown to end a run with a violation. `TestExecution` turns it into a `LabFailure`. */
export class Violated extends Error {
  override readonly name = 'Violated';
  readonly violation: Violation;
  /** The number of the cluster in its run, from 0; undefined if no cluster is concerned. */
  readonly cluster: number | undefined;

  constructor(violation: Violation, cluster?: number) {
    super(violation.sentence);
    this.violation = violation;
    this.cluster = cluster;
  }
}
