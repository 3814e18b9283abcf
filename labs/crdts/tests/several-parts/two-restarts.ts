// Parts C and F: a node restarts twice before any peer has its update. Then only one link works.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { expectWholeStatesToBeMerged } from '../part-c/whole-states.ts';
import { COMMITMENT, INTERVALS } from '../readings.ts';
import { ask, reboot, replicas, type Replicas, type Request, shownBy } from '../replicas.ts';
import { add, told } from '../specifications.ts';
import { listedBy, plan, toldTasks } from '../todo-rules.ts';

const title = 'an update survives two restarts in a row, and travels over any single link';

/** The writer is the second of four nodes, and its only peer is the last. */
async function expectToSurvive(
  cluster: Replicas,
  update: Request,
  valueAt: (node: NodeId) => string,
  value: string,
): Promise<void> {
  const [, writer = '', , peer = ''] = cluster.nodes;
  const expectValue = (node: NodeId, when: string, advice?: string): void =>
    cluster.expect(
      valueAt(node) === value,
      `${node} outputs ${valueAt(node)} instead of ${value} ${when}`,
      cluster.acts.findLast((act) => act.node === node),
      advice,
    );
  cluster.partition(...cluster.nodes.map((node) => [node]));
  await ask(cluster, writer, update);
  expectValue(writer, 'after its update');
  await reboot(cluster, writer);
  expectValue(
    writer,
    'after a restart',
    'Save an update before you answer, and read it in onStart.',
  );
  await reboot(cluster, writer);
  expectValue(
    writer,
    'after its second restart in a row',
    'The state must stay on the disk after onStart has read it: the next crash may come before the next update.',
  );
  cluster.heal();
  cluster.partition(
    [writer, peer],
    cluster.nodes.filter((node) => node !== writer && node !== peer),
  );
  await cluster.runFor(SETTLE_MS);
  expectValue(
    peer,
    `after ${SETTLE_MS} ms in which it was the only peer that ${writer} could reach`,
    'Exchange updates with every peer, also after a restart and without a new update. Any link may be the only one that works.',
  );
}

export const deltaTwice = labTest<Crdts>({
  id: 'C19',
  title,
  reading: INTERVALS,
  guide: 'First make C3 pass.',
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 4 }, []);
    const valueAt = (node: NodeId): string => told(shownBy(cluster, node)?.data?.value);
    await expectToSurvive(cluster, add('milk'), valueAt, told(['milk']));
    await expectWholeStatesToBeMerged(subject);
  },
});

export const deviceTwice = labTest<Crdts>({
  id: 'F15',
  title,
  reading: COMMITMENT,
  guide: 'First make F3 pass.',
  run: async (subject) => {
    const cluster = replicas(subject, { todo: 4 }, []);
    const valueAt = (node: NodeId): string => toldTasks(listedBy(cluster, node)?.data?.tasks);
    await expectToSurvive(cluster, plan('shop', 9), valueAt, '[shop at 9]');
  },
});
