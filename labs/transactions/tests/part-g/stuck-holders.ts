// Part G. A transaction holds a lock in one group, and cannot reach its other group.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { store } from './groups.ts';
import { losesSomeKeys } from './lossy-keys.ts';
import { answered, type Asked, isolate, type Run } from '../run.ts';
import { answeredIn } from '../stalls.ts';

const reading = { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' };

/** The transaction holds the lock on one of these keys, in whichever direction it takes the shards. */
const SIDES = [
  ['x', 's2'],
  ['y', 's1'],
] as const;

async function stuckAt(
  subject: Subject<Transactions>,
  silent: string,
): Promise<{ cluster: Run; stuck: Asked }> {
  const cluster = store(subject, { nodes: groups(1, 3), network: { delayMs: 5 } });
  isolate(cluster, silent);
  const stuck = cluster.request('c1', transact('append x, append y'));
  await cluster.runFor(200);
  return { cluster, stuck };
}

export const stuckHolders: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'G32',
    title: 'a transaction that waits for a lock holds up no other key of its shard',
    reading,
    guide: 'First make G15 pass.',
    run: async (subject) => {
      for (const [key, silent] of SIDES) {
        const { cluster, stuck } = await stuckAt(subject, silent);
        const waiter = cluster.request('c2', transact(`append ${key}`));
        await cluster.runFor(200);
        await answeredIn(
          cluster,
          cluster.request('c3', transact(`append ${key}2`)),
          `r1 waits for the silent ${silent}, and r2 may wait for its lock on ${key}. r3 (append ${key}2) shares no key with them`,
          'Look at every waiter of a shard, not only at the first. A transaction passes all those that share no key with it.',
        );
        cluster.heal();
        await answered(cluster, stuck, waiter);
      }
    },
  }),
  labTest<Transactions>({
    id: 'G33',
    title: 'the groups repeat each lost message, also after the client has crashed',
    reading,
    guide: 'First make G4 pass.',
    run: async (subject) => {
      for (const [key, silent] of SIDES) {
        const { cluster } = await stuckAt(subject, silent);
        cluster.crash('c1');
        // No message of c1 is under way when the cut ends.
        await cluster.runFor(100);
        cluster.heal();
        await answeredIn(
          cluster,
          cluster.request('c2', transact(`read ${key}, append ${key}`)),
          `${silent} missed the messages about r1 (append x, append y), and then c1 crashed for good. r1 may still hold the lock on ${key}`,
          'A repeated request of the client must not be the only cause of a retry. In onTick, the coordinating group repeats each message without a reply, also a request for a lock.',
        );
      }
      await losesSomeKeys(subject);
    },
  }),
];
