import { nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Asked } from './heartbeats.ts';
import { listed } from './listed.ts';

/** More receivers than this are counted instead of named. */
const MOST_RECEIVERS = 3;

/** A node's messages since a request, in one sentence, and the event that the sentence names. It states no cause. */
export function trafficSince(
  asked: Asked,
  trace: Trace,
): { readonly said: string; readonly event?: TraceEvent } {
  const own = trace.events.filter(({ node, n }) => node === asked.node && n >= asked.n);
  const sends = own.flatMap(({ effects }) => effects.filter((effect) => effect.do === 'send'));
  if (sends.length === 0) return { said: 'It has sent no message since' };
  const last = own.findLast((event) => event.kind === 'message');
  if (last !== undefined) {
    const said = `The last message that it got was ${nameOf(last.message)} from ${last.from} (#${last.n})`;
    return { said, event: last };
  }
  const receivers = [...new Set(sends.map(({ to }) => to))];
  const names = receivers.length > MOST_RECEIVERS ? `${receivers.length} nodes` : listed(receivers);
  const sent = sends.length === 1 ? '1 message' : `${sends.length} messages, all`;
  return { said: `Since then it has sent ${sent} to ${names}, and has got none` };
}
