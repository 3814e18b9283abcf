// Part G. A scene of G33. Code may send one message for each key, and the network loses only some of them.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { answeredIn } from '../stalls.ts';
import { store } from './groups.ts';

const LOSSY_MS = 2000;
const WRITERS = ['a', 'b', 'c', 'd', 'e', 'f'];
const ADVICE =
  'Repeat each message until it has its own reply. If you send one message for each key, the reply for one key says nothing about another key of that shard or group.';

export async function losesSomeKeys(subject: Subject<Transactions>): Promise<void> {
  const cluster = store(subject, { nodes: groups(1), network: { delayMs: 2 } });
  for (const [from, to] of [
    ['s1', 's2'],
    ['s2', 's1'],
  ] as const)
    cluster.inject({ kind: 'link', atMs: 0, from, to, lossProbability: 0.4, forMs: LOSSY_MS });
  const ask = (client: string, verb: string, writer: string) => {
    const steps = ['x1', 'x2', 'y1', 'y2'].map((key) => `${verb} ${key}${writer}`);
    return cluster.request(client, transact(steps.join(', ')));
  };
  const situation = `For ${LOSSY_MS} ms, g1 and g2 lost some messages about writers that have two keys in a shard of each`;
  const writers = WRITERS.map((writer) => ask('c1', 'append', writer));
  await cluster.runFor(LOSSY_MS);
  for (const asked of writers) await answeredIn(cluster, asked, situation, ADVICE);
  for (const writer of WRITERS)
    await answeredIn(
      cluster,
      ask('c2', 'read', writer),
      `${situation}. They have committed, and a key may still be locked`,
      ADVICE,
    );
}
