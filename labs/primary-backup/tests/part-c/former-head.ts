import { MASTER } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { both, join, pairOfC } from '../pair.ts';
import { example } from '../test-kinds.ts';

export const formerHead = example({
  id: 'C44',
  title: 'a former head that returns as tail applies writes in the order of the new head',
  reading: pairOfC.reading,
  guide:
    's1 had numbered a write that no other server got. The copy of the state replaces the number of the last write, also by a lower one or by 0. Otherwise the tail takes the next write for a repeated one, and applies it late.',
  run: async (subject) => {
    // After the read, the copy says that no write was applied.
    for (const earlier of [put('x', 'a'), get('x')]) {
      const cluster = await both(pairOfC, subject, 3);
      await done(cluster, 'c1', earlier);
      cluster.partition(['s1', 'c1'], [MASTER, 's2', 'c2', 'c3']);
      cluster.request('c1', append('y', 'lost'));
      await pairOfC.reach(cluster, 's2', null, `${MASTER} hears nothing from s1`);
      // c1 must not repeat its write: that would use up the number.
      cluster.crash('c1');
      cluster.heal();
      await join(pairOfC, cluster, 's2', 's1');
      // Both clients learn the new chain with a read, so that their writes reach the head together.
      for (const client of ['c2', 'c3']) await done(cluster, client, get('x'));
      const writes = [
        cluster.request('c2', append('x', 'b')),
        cluster.request('c3', append('x', 'c')),
      ];
      for (const write of writes) await answerTo(cluster, write, ': s1 is the tail now');
      const atTail = await done(cluster, 'c2', get('x'));
      const lost = await done(cluster, 'c2', get('y'));
      cluster.crash('s1');
      await expectValue(
        cluster,
        'c2',
        'x',
        atTail,
        's1 answered so as tail, and nobody has written since',
      );
      await expectValue(
        cluster,
        'c2',
        'y',
        lost,
        's1 answered so as tail, from a write that only it had',
        () => 'A copy of the state replaces the whole store, also if the copy is empty.',
      );
    }
  },
});
