import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { mastersAgree } from '../rules.ts';
import { ask, join, leave, store } from '../store.ts';

export const longLeave = labTest<ShardedStore>({
  id: 'A15',
  title: 'a leave is refused only if no group would be left, however many groups it names',
  reading: { work: 'chang-2006', section: '5.2 Tablet Assignment' },
  guide:
    'A leave may name groups that have not joined. Compute the groups that remain, and count those.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    await ask(cluster, join('g1', 'g2'));
    for (const [named, remain, why] of [
      [['g1', 'g2', 'g3'], 'g1, g2', 'no group would be left'],
      [['g3', 'g1', 'g4'], 'g2', 'g3 and g4 have not joined, and g2 remains'],
    ] as const) {
      const groups = (await ask(cluster, leave(...named))).groups.toSorted().join(', ');
      cluster.expect(
        groups === remain,
        `g1 and g2 have joined. After leave ${named.join(', ')}, the groups are [${groups}]. They should be [${remain}]: ${why}`,
        cluster.operations.at(-1),
      );
    }
  },
});
