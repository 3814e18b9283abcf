// A handler may set several timers. Only some of them are meant to send its request again.

import type { Trace, TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import { hasSent, isOfOneKind, messagesOf } from '../events/sent.ts';
import { fieldsOf } from '../words/values.ts';

export interface RetryTimers {
  readonly names: readonly string[];
  /** The run shows that these timers are for retries. Otherwise they may be for something else, and the retry timer missing. */
  readonly areKnown: boolean;
}

/**
 * The timers of a request that are most likely to be for its retries. A timer is known to be one if it has sent a message like
 * the first attempt, or is named for the request. Of the others, those that have sent anything come first.
 */
export function retryTimersOf(asked: Asked, trace: Trace): RetryTimers {
  const all = timersSetIn(asked);
  const firsts = messagesOf(asked);
  const sendings = trace.events
    .filter((event) => event.kind === 'timer')
    .filter((event) => event.node === asked.node && all.includes(event.timer) && hasSent(event));
  const isRetry = (event: TraceEvent): boolean =>
    messagesOf(event).some((message) => firsts.some((first) => isOfOneKind(first, message)));
  const retrying = all.filter((name) => sendings.some((one) => one.timer === name && isRetry(one)));
  const known = all.filter((name) => retrying.includes(name) || isNamedFor(asked, name));
  if (known.length > 0) return { names: known, areKnown: true };
  const sending = all.filter((name) => sendings.some(({ timer }) => timer === name));
  return { names: sending.length > 0 ? sending : all, areKnown: false };
}

/** Whether a name has the id of a request in it, or a number of its first attempt. */
function isNamedFor(asked: Asked, name: string): boolean {
  if (name.split(/\W+/).includes(asked.id)) return true;
  const numbers = new Set(name.match(/\d+/g)?.map(Number));
  return messagesOf(asked).some((message) =>
    [...fieldsOf(message).values()].some(
      (value) => typeof value === 'number' && numbers.has(value),
    ),
  );
}

export function timersSetIn({ effects }: TraceEvent): readonly string[] {
  return effects.flatMap((effect) => (effect.do === 'timer' ? [effect.name] : []));
}
