// Part C: a new head may know a write only from its copy of the state, and then has no list Sent to repeat.

import type { LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainOf, NEXT_CHAIN_WITHIN_MS, reachChain } from '../chain.ts';
import { answerTo, append, done, put } from '../clients.ts';
import { cutOff, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

/** s2 gets its place and no state. A master may give s3 its place meanwhile, or wait. c1 stays cut off. */
async function addTwoServers(cluster: Service): Promise<void> {
  const stages: readonly (readonly NodeId[])[] = [['s3'], []];
  for (const unheard of stages) {
    cluster.heal();
    cutOff(cluster, 'c1');
    cluster.cutOneWay('s1', 's2');
    for (const server of unheard) cluster.cutOneWay(server, MASTER);
    await cluster.runFor(4 * PING_EVERY_MS);
  }
  cluster.heal();
  cutOff(cluster, 'c1');
  await cluster.runUntil(() => cluster.outputs('joined').some(({ node }) => node === 's3'), {
    withinMs: 3 * NEXT_CHAIN_WITHIN_MS,
    what: 's2 gets the state from s1, and s3 gets it from s2 and outputs joined',
  });
}

export const copiedWrite: LabTest = example({
  id: 'C63',
  title: 'a repeated write is answered if the new head knows it only from its copy of the state',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Extending a Chain' },
  guide:
    'First make C35 pass. A write that came with the copy is in no list Sent, so no timer repeats it, and the word that the tail has it may be lost. When its client repeats it, the head must not just wait: let it send the write down the chain again, so that the tail answers it without a second effect.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 1, idle: 2, clients: 1 });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s1', 'c1');
    const write = cluster.request('c1', append('x', 'b'));
    await cluster.runFor(2 * PING_EVERY_MS);
    await addTwoServers(cluster);
    // s2 does not learn that s3 has the state.
    cluster.cutOneWay('s3', 's2');
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.crash('s1');
    await reachChain(cluster, ['s2', 's3'], 's1 has crashed');
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.heal();
    const why = 'c1 missed the answer of s1. Then s2 and s3 copied the state, and s1 crashed';
    const result = await answerTo(cluster, write, ` once the network has healed: ${why}`);
    cluster.expect(
      result === 'ab',
      `c1 is told that x holds '${result}', not 'ab': ${why}`,
      write,
      'The state has the values and the last answer to each client, also if it is the copy of a copy. A repeated write gets that answer, and has no second effect.',
    );
  },
});
