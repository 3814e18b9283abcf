import { MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainRules } from '../chain-rules.ts';
import { chainOf, reachChain } from '../chain.ts';
import { done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { example } from '../test-kinds.ts';

export const formerTail = example({
  id: 'C47',
  title: 'a former tail shows no write that the new tail lacks',
  reading: { work: 'vanrenesse-schneider-2004', section: '3.2, Coping with Server Failures' },
  guide:
    'A lease says that a server is still in the chain, and not that it is still the tail. Once a server has a successor, its store may hold writes that the tail lacks. So check the place as well as the lease before each read.',
  run: async (subject) => {
    // The old lease has to last until the read, and some code needs longer for the copy.
    for (const copyMs of [PING_EVERY_MS, 2 * PING_EVERY_MS]) {
      const cluster = await chainOf(subject, {
        servers: 2,
        idle: 1,
        clients: 3,
        invariants: chainRules,
      });
      await done(cluster, 'c2', put('x', 'old'));
      for (const reader of ['c1', 'c3']) await done(cluster, reader, get('x'));
      cluster.heal();
      cluster.partition(['c1'], [MASTER, 's1', 's3']);
      await reachChain(cluster, ['s1', 's2', 's3'], `${MASTER} hears s3 now`);
      await cluster.runFor(copyMs);
      cluster.cutOneWay('s2', 's3');
      cluster.request('c2', put('x', 'new'));
      await cluster.runFor(PING_EVERY_MS / 2);
      const first = cluster.request('c1', get('x'));
      await cluster.runFor(PING_EVERY_MS / 2);
      const sawTheWrite = first.response?.result === 'new';
      const second = cluster.request('c3', get('x'));
      await cluster.runFor(4 * PING_EVERY_MS);
      cluster.expect(
        !sawTheWrite || second.response?.result !== 'old',
        "c1 reads 'new' from x at the former tail s2. That write has not reached the new tail s3, and later c3 reads 'old'",
        first,
      );
      expectLinearizable(cluster);
    }
  },
});
