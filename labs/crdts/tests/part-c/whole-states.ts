// A scene of C19: two replicas have lost their buffers. Their whole states have the same context, and only one has a remove.

import type { Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { ask, expectSettled, reboot, replicas, shownBy } from '../replicas.ts';
import { elementsOf } from '../rules.ts';
import { add, remove, told } from '../specifications.ts';

const STORY = 'd2 removed milk during a partition, and then both replicas restarted';

const MERGE_ALWAYS =
  'Merge a whole state like any delta. A remove does not raise the context, so contexts cannot tell which state is newer: neither replace your state with one that covers it, nor skip one that yours covers.';

export async function expectWholeStatesToBeMerged(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { delta: 2 }, []);
  for (const element of ['milk', 'tea']) await ask(cluster, 'd1', add(element));
  await expectSettled(cluster, ['milk', 'tea'], 'd1 added both');
  cluster.partition(['d1'], ['d2']);
  await ask(cluster, 'd2', remove('milk'));
  for (const node of cluster.nodes) await reboot(cluster, node);
  const since = cluster.eventCount;
  const expectTea = (node: string, advice: string): void => {
    const output = shownBy(cluster, node);
    const shown = told(elementsOf(output?.data?.value));
    const arrival = cluster.delivered((act) => act.node === node && act.event > since).at(0);
    cluster.expect(
      shown === told(['tea']),
      `${node} shows ${shown} instead of ["tea"]: ${STORY}`,
      output !== undefined && output.event > since ? output : (arrival ?? output),
      advice,
    );
  };
  expectTea('d2', 'Write and sync a remove before you answer, and read the state in onStart.');
  cluster.heal();
  // The older state has to arrive before the remove has reached its sender.
  cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['d2', 'd1']] });
  await cluster.runFor(10 * GOSSIP_MS);
  expectTea('d2', MERGE_ALWAYS);
  cluster.heal();
  await cluster.runFor(SETTLE_MS);
  expectTea('d2', MERGE_ALWAYS);
  expectTea(
    'd1',
    `After a restart, send the whole state until it is acknowledged. ${MERGE_ALWAYS}`,
  );
}
