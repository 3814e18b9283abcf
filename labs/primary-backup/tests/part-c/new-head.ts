// Part C: a server becomes head while it has a write that the tail lacks.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { chainOf, latestChain, reachChain } from '../chain.ts';
import { ANSWER_WITHIN_MS, append, done, expectValue, put } from '../clients.ts';
import { told } from '../told.ts';

const STORY = 'its write was lost between s2 and s3, and then s2 became head';

/** s2 cannot pass a write on until it is the head. */
export async function becomeHeadWithAWrite(subject: Subject<PrimaryBackup>): Promise<void> {
  // The rules of chains demand the output 'joined', which a later step of the handout brings.
  const cluster = await chainOf(subject, { servers: 3, clients: 1 });
  await done(cluster, 'c1', put('x', 'a'));
  cluster.cutOneWay('s2', 's3');
  const write = cluster.request('c1', append('x', 'b'));
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.crash('s1');
  await reachChain(cluster, ['s2', 's3'], 's1 has crashed');
  await cluster.runFor(PING_EVERY_MS);
  cluster.heal();
  await cluster.runUntil(() => write.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c1 answers ${told(write.request)}`,
    cause: () => ({
      sentence: STORY,
      at: latestChain(cluster),
      advice:
        'Check that s2 still has that write in Sent, and sends it until the tail has it. A server that becomes head keeps its list and its count of writes: a retry of the client does not replace them.',
    }),
  });
  await expectValue(cluster, 'c1', 'x', 'ab', `c1 appended b to a, once. At first, ${STORY}`);
}
