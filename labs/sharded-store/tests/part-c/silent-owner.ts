// A scene of C16: a master names an old owner, and that group is down. So the client hears no refusal.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { KEY } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import { ask, done, expectValue, join, leave, put, settled, stop, store } from '../store.ts';

export async function expectServedWithoutRefusal(subject: Subject<ShardedStore>): Promise<void> {
  for (const [lagging, master] of [
    ['m1', 'm2'],
    ['m2', 'm1'],
  ] as const) {
    const cluster = store(subject, { groups: 2, clients: 1, invariants });
    await settled(cluster, await ask(cluster, join('g1')));
    await done(cluster, put(KEY, '1'));
    cluster.partition([lagging], [LOG]);
    for (const change of [join('g2'), leave('g1')])
      await settled(cluster, await ask(cluster, change, { master }));
    stop(cluster, 'g1');
    const why = `g2 serves the shard. ${lagging} is cut off from the log and still names g1, which has left and is down`;
    await expectValue(cluster, KEY, '1', why);
  }
}
