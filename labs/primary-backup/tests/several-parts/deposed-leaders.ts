// Parts B and C: a primary or a head learns that it has no part any more, while a write waits there.

import type { LabTest } from '@netsplit/harness';
import { PING_EVERY_MS } from '../../given.ts';
import { answerTo, append, done, expectValue, put } from '../clients.ts';
import { both, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { example } from '../test-kinds.ts';

const ADVICE = {
  view: 'A view without a backup lets only its primary serve alone. Check that a server is that primary before it finishes the commands that wait, and before it takes a new one.',
  chain:
    'A server that is not in the chain has no next server either, and yet it is not the tail. Check that a server has the last place, and the state for it, before it answers the writes in Sent.',
};

const learnsItsLoss = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: `a ${pair.leader} that learns of its replacement answers no write that waits`,
    reading: pair.reading,
    guide: ADVICE[pair.decision],
    run: async (subject) => {
      const { decider, decision } = pair;
      const cluster = await both(pair, subject, 1);
      await done(cluster, 'c1', put('x', 'a'));
      // s2 cannot acknowledge the next view, so s1 gets no part in it when it is heard again.
      const keepS2Unaware = (): void => {
        cluster.partition(['s1', 'c1'], ['s2']);
        cluster.cutOneWay(decider, 's2');
        cluster.cutOneWay(decider, 'c1');
      };
      keepS2Unaware();
      cluster.cutOneWay('s1', decider);
      const write = cluster.request('c1', append('x', 'b'));
      await pair.reach(cluster, 's2', null, `${decider} hears nothing from s1`);
      await cluster.runFor(2 * PING_EVERY_MS);
      cluster.heal();
      keepS2Unaware();
      // Long enough for a retry of c1.
      await cluster.runFor(12 * PING_EVERY_MS);
      cluster.expect(
        !write.answered,
        `c1 reaches only s1, and was told that x holds '${write.response?.result ?? ''}'. But s2 serves alone in a later ${decision}, and has never got that write`,
        write,
      );
      cluster.heal();
      await answerTo(cluster, write, ' once the network has healed');
      await expectValue(cluster, 'c1', 'x', 'ab', 'c1 appended b to a, once');
    },
  });

export const deposedLeaders = {
  B: learnsItsLoss('B61', pairOfB),
  C: learnsItsLoss('C54', pairOfC),
};
