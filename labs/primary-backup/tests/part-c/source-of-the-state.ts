// Part C: a new tail must have no write that a server before it lacks.

import { MASTER } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, leaveTimeToJoin, NEXT_CHAIN_WITHIN_MS, reachChain } from '../chain.ts';
import { append, done, expectValue, get, put } from '../clients.ts';
import { example } from '../test-kinds.ts';

const FROM_THE_ONE_BEFORE =
  'A new server asks the one before it for the state. The head may have writes that are still on their way, and the tail must have no write that a server before it lacks.';

export const sourceOfTheState = example({
  id: 'C60',
  title: 'a new tail shows no write that has not passed the servers before it',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Extending a Chain' },
  guide: FROM_THE_ONE_BEFORE,
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 2, idle: 1, clients: 2, invariants });
    await leaveTimeToJoin(cluster);
    await done(cluster, 'c2', put('x', 'a'));
    cluster.heal();
    cluster.cutOneWay('s1', 's2');
    cluster.request('c1', append('x', 'b'));
    await reachChain(cluster, ['s1', 's2', 's3'], 's3 pings as well now');
    await leaveTimeToJoin(cluster);
    const read = cluster.request('c2', get('x'));
    await cluster.runFor(NEXT_CHAIN_WITHIN_MS);
    if (read.response?.result !== 'ab') return;
    // That answer is right only if the write outlives s1 and s3. c1 cannot repeat it.
    cluster.partition(['c1'], [MASTER, 's1', 's2', 's3', 'c2']);
    for (const server of ['s1', 's3']) cluster.crash(server);
    await expectValue(
      cluster,
      'c2',
      'x',
      'ab',
      'c2 read that when s3 was the new tail, although the write of b could not get from s1 to s2',
      () => FROM_THE_ONE_BEFORE,
    );
  },
});
