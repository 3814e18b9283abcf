// Right code may miss a goal because of the limits of an exploration. Only the author of a test can change them, so a lab gives no such advice.

import type { Bound } from '@netsplit/explorer';
import type { Protocol } from '../contract/contract.ts';
import type { Subject } from '../subject/subject.ts';
import type { BrokenProperty, Exploration } from './exploration.ts';
import { areTimersIdleAfter, stepsOf } from './recorded-steps.ts';

type Run = NonNullable<BrokenProperty['run']>;

const FIND_THE_CODE = 'If it still fails, find the code that should make this happen.';
const SEND_AGAIN = 'If the timer is for a retry, send the message again in onTimer.';

/** Names the limit that may have kept the nodes from the goal of a property. Undefined if the failure shows none. */
export function limitAdvice<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  { kind, name, run }: BrokenProperty,
  bound: Bound | undefined,
): string | undefined {
  const { messages, timers, properties } = cluster;
  const own = properties.find((one) => one.name === name)?.advice;
  let limit: string | undefined;
  if (kind === 'sometimes' && bound === 'messages')
    limit = `The search left out the states with more messages under way than ${messages}, and one of them may meet the goal. Raise "messages".`;
  else if (kind === 'eventually' && run?.loopsTo !== undefined) limit = lastingSplit(run);
  else if (kind === 'eventually' && run !== undefined) {
    const timer = timerBeyondLimit(run, timers);
    if (timer === undefined) return undefined;
    if (isStuck(subject, cluster, run))
      return `${timer} is still set, but nothing changes when it fires. ${own ?? SEND_AGAIN}`;
    limit = `${timer} is still set, and may not fire: "timers" is ${timers}, and this run has used them up. So code that retries may be right. Leave "timers" out, and limit "messages" instead; or test the goal in time, with the "liveness" of a clusterProperty.`;
  }
  return limit && `${limit} ${own ?? FIND_THE_CODE}`;
}

/** A timer that is set at the end of a run that has used up its timers. */
function timerBeyondLimit({ steps }: Run, timers = Infinity): string | undefined {
  if (steps.filter(({ action }) => action?.kind === 'timer').length < timers) return undefined;
  const [set] = Object.entries(steps.at(-1)?.state?.nodes ?? {}).flatMap(([id, node]) =>
    node.timers.map((name) => `${id}'s timer ${name}`),
  );
  return set;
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
