// Part C: explains a stall by a link that has stopped its retries.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { transmitted } from './payloads.ts';

/** Finds an unconfirmed message at a sender that has no timer left to send it again. */
export function linkStopped(cluster: Cluster<Mutex>): StallCause<Mutex> | undefined {
  if (cluster.pending().some(({ kind }) => kind === 'timer')) return undefined;
  for (const from of cluster.nodes) {
    for (const to of cluster.nodes) {
      const below = cluster
        .delivered((act) => act.node === from && act.from === to)
        .reduce(
          (most, { message }) => Math.max(most, message.kind === 'ack' ? message.below : 1),
          1,
        );
      const waiting = transmitted(cluster.acts, from, to)[below - 1];
      if (waiting === undefined) continue;
      return {
        sentence: `${from} sent ${to} message no. ${below} of that link at #${waiting.act.event}. No ack has confirmed it, and ${from} has no timer that would send it again`,
        at: waiting.act,
        advice:
          'A link needs a timer for as long as any message waits, and never gives up. LinkedNode of given/links.ts sets it again each time it fires, and also when an ack confirms only some of the messages. If you use that class, leave its timers to it.',
      };
    }
  }
  return undefined;
}
