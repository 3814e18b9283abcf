// Right code may miss a goal because of the limits of an exploration. Only the author of a test can change them, so a lab gives no such advice.

import type { Bound } from '@netsplit/explorer';
import type { Protocol } from '../contract/contract.ts';
import type { Subject } from '../subject/subject.ts';
import type { BrokenProperty, Exploration } from './exploration.ts';
import { areTimersIdleAfter, stepsOf } from './recorded-steps.ts';

type Run = NonNullable<BrokenProperty['run']>;

const FIND_THE_CODE = 'If it still fails, find the code that should make this happen.';
const DEADLINE =
  'If it waits for a deadline, the code may be right: the clock of a search stands still when it has no "ticks" left. Test that goal in time, with the "liveness" of a clusterProperty.';
const SEND_AGAIN = 'Otherwise let onTimer send the message again.';

/** Names the limit that may have kept the nodes from the goal of a property. Undefined if the failure shows none. */
export function limitAdvice<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  { kind, name, run }: BrokenProperty,
  bound: Bound | undefined,
): string | undefined {
  const own = cluster.properties.find((one) => one.name === name)?.advice;
  const advise = (limit: string | undefined): string | undefined =>
    limit && `${limit} ${own ?? FIND_THE_CODE}`;
  if (kind === 'sometimes' && bound === 'messages') {
    return advise(
      `The search left out the states with more messages under way than ${cluster.messages}, and one of them may meet the goal. Raise "messages".`,
    );
  }
  if (kind !== 'eventually' || run === undefined) return undefined;
  if (run.loopsTo !== undefined) return advise(lastingSplit(run));
  const timer = timerLeftBy(run);
  if (timer === undefined) return undefined;
  return isStuck(subject, cluster, run)
    ? `${timer} is still set, but nothing changes when it fires. ${DEADLINE} ${own ?? SEND_AGAIN}`
    : advise(usedUpTimers(timer, run, cluster.timers));
}

/** The first timer that is set at the end of a run, in words. */
function timerLeftBy({ steps }: Run): string | undefined {
  const [set] = Object.entries(steps.at(-1)?.state?.nodes ?? {}).flatMap(([id, node]) =>
    node.timers.map((name) => `${id}'s timer ${name}`),
  );
  return set;
}

function usedUpTimers(timer: string, { steps }: Run, timers = Infinity): string | undefined {
  if (steps.filter(({ action }) => action?.kind === 'timer').length < timers) return undefined;
  return `${timer} is still set, and may not fire: "timers" is ${timers}, and this run has used them up. So code that retries may be right. Leave "timers" out, and limit "messages" instead; or test the goal in time, with the "liveness" of a clusterProperty.`;
}

function isStuck<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  run: Run,
): boolean {
  try {
    return areTimersIdleAfter(subject, cluster, stepsOf(run));
  } catch {
    // The search did not fire these timers. An error in one must not hide the counterexample.
    return false;
  }
}

function lastingSplit({ steps, loopsTo }: Run): string | undefined {
  return steps.slice(loopsTo).every(({ state }) => state?.partition !== undefined)
    ? 'The network stays split in this loop: a search need not heal it. If the goal needs a healed network, use "drops" in place of "partitions"; or test the goal with the "liveness" of a clusterProperty.'
    : undefined;
}
