// Part G. The messages that still pass between the groups at the end of a stall show what each group waits for.

import { type Cluster, nameOf, type StallCause } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groupOf } from '../../given.ts';

const MOST_NAMED = 4;

export const ON_LOCKS =
  'If a key is locked, follow its holder. Prevent deadlocks, for example by locking in a fixed order, and let no late copy take a lock again.';

/** Describes the messages of the last `recentMs`. */
export function groupTraffic(
  cluster: Cluster<Transactions>,
  recentMs: number,
): Required<StallCause<Transactions>> {
  const servers = cluster.nodesOf('server');
  const recent = cluster.delivered(
    ({ node, from, atMs }) =>
      atMs > cluster.nowMs - recentMs &&
      servers.includes(node) &&
      servers.includes(from) &&
      groupOf(node) !== groupOf(from),
  );
  const kinds = new Set(
    recent.map(
      ({ node, from, message }) =>
        `${groupOf(from)} still sends ${nameOf(message)} to ${groupOf(node)}`,
    ),
  );
  if (kinds.size === 0) {
    return {
      sentence: `No message has passed between the groups in the last ${recentMs} ms`,
      at: undefined,
      advice: `A message or an entry may be lost. In onTick, repeat the open step of every transaction and of every move. Answer a client again when it asks again. ${ON_LOCKS}`,
    };
  }
  return {
    sentence: [...kinds].slice(0, MOST_NAMED).join(', and '),
    at: recent.at(-1),
    advice: `A reply may be lost, so reply to each copy, and repeat the messages of all open transactions. ${ON_LOCKS}`,
  };
}
