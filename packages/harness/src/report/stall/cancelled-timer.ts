import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { followersOf } from '../events/followers.ts';
import type { Asked } from '../events/heartbeats.ts';
import { hasSent } from '../events/sent.ts';
import { requestIn } from '../words/named.ts';
import { retryTimersOf } from './retry-timers.ts';
import type { Stall } from './stall-explanation.ts';
import { retryTimerOf } from './timer-end.ts';

/**
 * Explains a request that needed a retry though nothing was lost: its receiver did not reply, as one may that drops early
 * requests. Then the answer to another request cancelled its timer.
 *
 * @param own the events of the asked node, from the request on
 */
export function cancelledForAnother(
  asked: Asked,
  own: readonly TraceEvent[],
  trace: Trace,
): Stall | undefined {
  if (!retryTimersOf(asked, trace).areKnown) return undefined;
  const { end, said, advice } = retryTimerOf(asked, own, trace);
  if (end?.kind !== 'message' || hasSent(end)) return undefined;
  if (!end.effects.some((effect) => effect.do === 'respond')) return undefined;
  const followers = followersOf(asked, trace);
  const arrivals = trace.events
    .filter((event) => event.kind === 'message')
    .filter(({ n }) => followers.has(n));
  const last = arrivals.at(-1);
  if (last === undefined || arrivals.some((one) => one.node === asked.node || hasSent(one)))
    return undefined;
  return {
    at: end,
    events: [asked, last],
    conclusion: `${last.node} sent no reply to the ${nameOf(last.message)} for ${requestIn(asked, trace)} (#${last.n}), and ${asked.node} ${said}`,
    advice,
  };
}
