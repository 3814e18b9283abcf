// Part C: batches leave again after a node had no link of the tree.

import type { Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, type Group, nodes, reached } from '../broadcasts.ts';
import { FIRST_TEXT_AT_MS } from './first-text.ts';

/** The time of C3 for a repair. The odd part lets the texts meet each phase of a timer of one second. */
const TEXT_EVERY_MS = 10_250;
/** As in C3. */
const TEXTS_FOR_REPAIR = 3;
const TIMED_TEXTS = 4;

/** Two thrifty nodes get each message twice, so they may prune their only link. Later texts must take at most `maxMs` again. */
export async function expectBatchesAfterPruning(
  subject: Subject<TreeBroadcast>,
  seed: number,
  maxMs: number,
): Promise<void> {
  const cluster = nodes(subject, 2, { seed, role: 'thrifty' });
  await cluster.runFor(FIRST_TEXT_AT_MS);
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, verdict: 'duplicate' });
  await broadcastSlowly(cluster, 'repeated text', 1);
  cluster.heal();
  await broadcastSlowly(cluster, 'later text', TEXTS_FOR_REPAIR);
  for (let number = 1; number <= TIMED_TEXTS; number++) {
    const text = `text ${number}`;
    const asked = broadcast(cluster, 'b1', text);
    await cluster.runFor(maxMs);
    const carriers = cluster.sent(({ message }) => JSON.stringify(message).includes(`"${text}"`));
    cluster.expect(
      reached(cluster, text).includes('b2'),
      `the network repeated the messages of b1 and b2 for a while, so they may have pruned their only link. ${TEXTS_FOR_REPAIR} texts had time to put it back. Then b1 was asked for "${text}", and ${carriers.length === 0 ? 'has not sent it' : 'it has not reached b2'} after ${maxMs} ms`,
      asked,
      'A graft puts its link back into the tree, at both ends. And empty a batch whenever its timer fires, also if the node has no link of the tree: otherwise no later text sets that timer again.',
    );
    await cluster.runFor(TEXT_EVERY_MS - maxMs);
  }
}

async function broadcastSlowly(cluster: Group, name: string, texts: number): Promise<void> {
  for (let number = 1; number <= texts; number++) {
    broadcast(cluster, 'b1', `${name} no. ${number}`);
    await cluster.runFor(TEXT_EVERY_MS);
  }
}
