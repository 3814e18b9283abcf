import type { Trace } from '@netsplit/simulator';
import type { Asked } from './heartbeats.ts';

/**
 * The numbers of a request's event and of all that follow from it; the cause of a timer is the event that set it. A node also
 * sends messages for other requests, and gossip that began at its start.
 */
export function followersOf(asked: Asked, trace: Trace): ReadonlySet<number> {
  const followers = new Set([asked.n]);
  for (const { n, cause } of trace.events) if (followers.has(cause[0])) followers.add(n);
  return followers;
}
