import {
  type LabFailure,
  type LabTest,
  mannerOf,
  type RunReport,
  SubjectError,
  type Violation,
} from '@netsplit/harness';
import { ProgramFailed } from '@netsplit/languages';
import { JailEnded, JailUnavailable, type WhyEnded } from '../jail/jail-ended.ts';
import type { Why } from './verdict.ts';

/** A failure in words: `message` for the student, `detail` for the staff. */
export interface Explanation {
  readonly why: Why;
  readonly message: string;
  readonly detail?: string;
  /** The kind of failure, as in a lab's table of failures. */
  readonly manner?: string;
  readonly place?: string;
}

const ENDED: Readonly<Record<WhyEnded, string>> = {
  time: 'a handler did not return within its time limit, so the code was stopped',
  budget: 'the test exceeded its limit of processor time, so the code was stopped',
  memory: 'the code exceeded its memory limit and was stopped',
  exit: 'the process with the code ended by itself during the test',
  flood: 'the code sent or saved more data in one run than allowed and was stopped',
  protocol: 'the process with the code sent invalid data and was stopped',
  // The line itself may have the input of a hidden test.
  'stray-line':
    'the program wrote a line to its standard output that is no valid answer, and was stopped. Print only after the program has loaded its library, or print to the error output. `netsplit test --bin` shows the line',
  closed: 'the code was stopped',
};

export const CANNOT_COPY: Explanation = {
  why: 'not-loaded',
  message:
    'This test tries all runs, but the program cannot copy its nodes: let it answer `copy`, as the starter’s library does.',
};

/** Explains that the code's process ended during a test. */
export function explainEnd(why: WhyEnded): Explanation {
  const message = sentence(ENDED[why]);
  if (why === 'closed') return { why: 'machine', message };
  return { why: why === 'stray-line' ? 'protocol' : why, message };
}

/** Why code cannot be loaded, for the student; undefined for an unexpected error. */
export function explainLoadFailure(error: unknown): Explanation | undefined {
  if (error instanceof SubjectError || error instanceof ProgramFailed)
    return { why: 'not-loaded', message: error.message };
  if (error instanceof JailUnavailable) {
    return {
      why: 'machine',
      message: 'The grader could not run the code. It will be graded again.',
      detail: error.message,
    };
  }
  if (error instanceof JailEnded) {
    const { why, message } = explainEnd(error.why);
    return { why, message: `While it was loaded: ${message}` };
  }
  if (error instanceof RangeError && error.message.includes('call stack')) {
    return {
      why: 'not-loaded',
      message: 'The code could not be read: it is nested too deep.',
    };
  }
  return undefined;
}

/** Explains a failure. */
export function explainFailure(failure: LabFailure, test: LabTest): Explanation {
  const { violation } = failure;
  const place = violation.kind === 'code' ? placeOf(violation) : undefined;
  return {
    why: whyOf(violation),
    message: sentence(messageOf(violation, failure.violates)),
    detail: violation.sentence,
    manner: mannerOf(violation, test.kind),
    ...(place === undefined ? {} : { place }),
  };
}

/** A Python program writes its traceback itself, so only a line number is taken from it. */
function placeOf({ place, excerpt = '' }: Violation & { kind: 'code' }): string | undefined {
  const line = [...excerpt.matchAll(/[/"]node\.py", line (\d{1,5})\b/g)].at(-1)?.[1];
  return place ?? (line === undefined ? undefined : `node.py:${line}`);
}

function whyOf(violation: Violation): Why {
  switch (violation.kind) {
    case 'invariant':
    case 'expectation':
      return 'broken-rule';
    case 'stalled':
      return 'stalled';
    case 'code':
      return violation.isHang === true ? 'hang' : 'threw';
    case 'runaway':
      return 'runaway';
    case 'vacuous':
      return 'never-met';
    case 'nondeterminism':
      return 'not-repeatable';
    case 'test-error':
      return 'test-error';
  }
}

/** Uses the test's words and places in the student's code, and no value or error text of the run. */
function messageOf(violation: Violation, rule: string | undefined): string {
  switch (violation.kind) {
    case 'invariant':
      return `this rule was broken: ${violation.rule}`;
    case 'expectation':
      if (violation.isNeverMet === true)
        return 'no run of the search reached the goal of this test';
      // A test checks more than its title says, so the title may be true of this code.
      return rule === undefined
        ? 'one of the checks of this test failed'
        : `this did not hold: ${rule}`;
    case 'stalled':
      return `this did not come about in time: ${violation.goal}`;
    case 'code': {
      const place = placeOf(violation);
      const at = place === undefined ? '' : ` (${place})`;
      return violation.isHang === true
        ? `your ${violation.handler} did not return${at}`
        : `your ${violation.handler} failed with an error${at}`;
    }
    case 'runaway':
      return 'the nodes never stopped sending each other messages: does a node answer every answer, or set a timer of 0 ms again and again?';
    case 'vacuous':
      return `no run reached what this test needs: ${violation.mark}`;
    case 'nondeterminism':
      return 'the code ran differently with the same seed: it depends on something besides its fields and messages';
    case 'test-error':
      return 'the test could not interpret a message or response of the code: do they follow the contract?';
  }
}

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?!]$/.test(text) ? '' : '.'}`;
}

/** The message of a search that passed because it could not judge the code. */
export function reservationOf({ explored }: RunReport): string | undefined {
  const unjudged = 'Passed, but this search could not judge the code';
  if (explored?.hasHiddenState === true)
    return `${unjudged}: a node acted in two ways in what the program shows as one state.`;
  return explored?.neverMet === undefined
    ? undefined
    : `${unjudged}: none of its runs got as far as an ordinary run does.`;
}
