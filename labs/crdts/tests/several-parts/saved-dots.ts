// Parts B and C: an add changes only dots, and has to survive a crash like any other.

import type { NodeId } from '@netsplit/simulator';
import { expectPassedOn } from '../passed-on.ts';
import { ask, expectSettled, reboot, type Replicas } from '../replicas.ts';
import { add, remove } from '../specifications.ts';

export async function expectSecondAddToSurvive(
  cluster: Replicas,
  writer: NodeId,
  other: NodeId,
): Promise<void> {
  await ask(cluster, writer, add('milk'));
  await expectSettled(cluster, ['milk'], `${writer} added it`);
  cluster.partition([writer], [other]);
  await ask(cluster, writer, add('milk'));
  await reboot(cluster, writer);
  await ask(cluster, other, remove('milk'));
  cluster.heal();
  await expectPassedOn(cluster, {
    writer,
    value: ['milk'],
    story: `${writer} added milk again and restarted, and ${other} removed only the first add`,
    advice: (node) =>
      node === writer
        ? 'Every add gets a new dot. Save the state after every update, even if the value stays the same.'
        : `${writer} has the right value. Check that its messages after the restart carry the new dot of milk, and that ${other} merges them.`,
  });
}
