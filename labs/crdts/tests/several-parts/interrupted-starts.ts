// Parts A, C, D and F: a node crashes inside its onStart, before any peer has its update.

import { forEachInterruptedStart, labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { COMMITMENT, CONVERGENCE, HANDOFF, INTERVALS } from '../readings.ts';
import { ask, replicas, type Replicas, type Request, shownBy } from '../replicas.ts';
import { add, count, told } from '../specifications.ts';
import { listedBy, plan, toldTasks } from '../todo-rules.ts';

interface Scene extends Pick<LabTest, 'id' | 'reading'> {
  /** The part's test of an ordinary restart. */
  readonly after: string;
  /** The last node gets the update. */
  readonly roles: Readonly<Record<string, number>>;
  readonly update: Request;
  readonly value: string;
  readonly valueAt?: (cluster: Replicas, node: NodeId) => string;
}

const shown = (cluster: Replicas, node: NodeId): string =>
  told(shownBy(cluster, node)?.data?.value);

function survives({ id, reading, after, roles, update, value, valueAt = shown }: Scene): LabTest {
  const guide = `First make ${after} pass.`;
  return labTest<Crdts>({
    id,
    title: 'an update survives a crash inside onStart',
    reading,
    guide,
    run: (subject) =>
      forEachInterruptedStart(async (interrupt) => {
        const cluster = replicas(subject, roles, []);
        const node = cluster.nodes.at(-1) ?? '';
        const expectValue = (when: string, advice?: string): void =>
          cluster.expect(
            valueAt(cluster, node) === value,
            `${node} outputs ${valueAt(cluster, node)} instead of ${value} ${when}`,
            cluster.acts.findLast((act) => act.node === node),
            advice,
          );
        cluster.partition(...cluster.nodes.map((one) => [one]));
        await ask(cluster, node, update);
        expectValue('after its update');
        await interrupt(cluster, node);
        expectValue(
          'after a crash, and another one at its next start',
          `${guide} A node may crash after any step of onStart. So onStart must not delete or reset the saved state, even if it writes that state again a moment later.`,
        );
      }),
  });
}

export const startOfACounter = survives({
  id: 'A19',
  reading: CONVERGENCE,
  after: 'A9',
  roles: { counter: 2 },
  update: count(3),
  value: told(3),
});

export const startOfADeltaReplica = survives({
  id: 'C20',
  reading: INTERVALS,
  after: 'C19',
  roles: { delta: 2 },
  update: add('milk'),
  value: told(['milk']),
});

export const startOfAPhone = survives({
  id: 'D21',
  reading: HANDOFF,
  after: 'D9',
  roles: { hub: 1, gateway: 1, phone: 1 },
  update: count(3),
  value: told(3),
});

export const startOfADevice = survives({
  id: 'F16',
  reading: COMMITMENT,
  after: 'F15',
  roles: { todo: 2 },
  update: plan('shop', 9),
  value: '[shop at 9]',
  valueAt: (cluster, node) => toldTasks(listedBy(cluster, node)?.data?.tasks),
});
