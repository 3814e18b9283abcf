// Explains a stall by code that goes around the ready-made links.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { Linked } from './payloads.ts';

/** Far longer than a link waits before it acknowledges. */
const ACKNOWLEDGED_WITHIN_MS = 100;

export const USE_THE_LINKS =
  'Write onDelivery and onAlarm, not onMessage and onTimer: the ready-made links need those two for themselves.';

/** Finds a message that was sent without the links, or a process whose links do not work. */
export function linksBypassed<P extends Linked>(cluster: Cluster<P>): StallCause<P> | undefined {
  const acts = cluster.acts as readonly Act<Linked>[];
  const sent = acts.filter((act) => act.kind === 'sent');
  const bare = sent.find(({ message }) => !['data', 'ack'].includes(message.kind));
  if (bare !== undefined) {
    return {
      sentence: `${bare.node} sent ${bare.to} a message with send() at #${bare.event}, and such a message never reaches onDelivery`,
      at: bare,
      advice:
        'Send with transmit or transmitToAll, not with send or broadcast. The links hand over only what they have sent.',
    };
  }
  const acknowledging = new Set(
    sent.filter(({ message }) => message.kind === 'ack').map(({ node }) => node),
  );
  const ignored = acts.find(
    (act) =>
      act.kind === 'delivered' &&
      act.message.kind === 'data' &&
      act.atMs + ACKNOWLEDGED_WITHIN_MS < cluster.nowMs &&
      !acknowledging.has(act.node),
  );
  if (ignored === undefined) return undefined;
  return {
    sentence: `${ignored.node} got a message at #${ignored.event}, and its links have never sent an ack: they do not work`,
    at: ignored as Act<P>,
    advice: USE_THE_LINKS,
  };
}
