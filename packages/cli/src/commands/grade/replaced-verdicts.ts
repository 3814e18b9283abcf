// A regrade replaces verdicts. Any command that grades may finish one that was stopped.

import type { HandIn, Verdict } from '@netsplit/grader';
import type { Terminal } from '../../terminal/terminal.ts';

export interface Replaced {
  readonly was: Verdict;
  readonly is: Verdict;
}

/** The verdicts that differ from an earlier one of the same submission and test. */
export function replacedVerdicts(
  before: readonly Verdict[],
  after: readonly Verdict[],
): readonly Replaced[] {
  const key = ({ submission, test }: Verdict): string => `${submission} ${test}`;
  const earlier = new Map(before.map((verdict) => [key(verdict), verdict]));
  return after.flatMap((is) => {
    const was = earlier.get(key(is));
    return was === undefined || essence(was) === essence(is) ? [] : [{ was, is }];
  });
}

/** The parts of a verdict that do not depend on the machine. */
function essence({ status, why, message, seeds, fingerprint }: Verdict): string {
  return JSON.stringify([status, why, message, seeds, fingerprint]);
}

export function sayReplaced(
  replaced: readonly Replaced[],
  handIns: readonly HandIn[],
  terminal: Terminal,
): void {
  for (const { was, is } of replaced) {
    const own = handIns.filter(({ submission }) => submission === is.submission);
    const names = [...new Set(own.map(({ student }) => student))].join(', ');
    terminal.say(
      `${is.submission.slice(0, 12)} ${is.test}: was ${was.status}, is ${is.status} (${names})`,
    );
  }
}

/** The field `differences` of an answer in JSON. */
export function replacedAsData(replaced: readonly Replaced[]): readonly object[] {
  return replaced.map(({ was, is }) => ({
    submission: is.submission,
    test: is.test,
    was: { status: was.status, fingerprint: was.fingerprint },
    is: { status: is.status, fingerprint: is.fingerprint },
  }));
}
