// A node without peers restarts between many updates. That tries a disk with numbered records or checkpoints.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { COMMITMENT, CONVERGENCE, HANDOFF, INTERVALS } from '../readings.ts';
import { ask, reboot, replicas, type Replicas, type Request, shownBy } from '../replicas.ts';
import { add, count } from '../specifications.ts';
import { listedBy, plan } from '../todo-rules.ts';

/** The numbers of updates between restarts. Short lives end right after a checkpoint. Long ones reach it if its counter is a field. */
const LIVES = [
  [2, ...Array.from({ length: 20 }, () => 1)],
  [2, 33, 2],
];

const REBUILD =
  "Compare the fields before and after the last restart. If you number the records on the disk, go on from the greatest number, and read them in the order of their numbers: as texts, '10' is less than '2'. A checkpoint holds all records that it replaces.";

interface Part extends Pick<LabTest, 'id' | 'reading'> {
  /** An easier test of restarts. */
  readonly after: string;
  /** The last node gets the updates. */
  readonly roles: Readonly<Record<string, number>>;
  /** Each update adds 1, an element or a task. */
  readonly update: (number: number) => Request;
}

function expectUpdates(cluster: Replicas, node: NodeId, updates: number, advice?: string): void {
  const [shown, listed] = [shownBy(cluster, node), listedBy(cluster, node)];
  const value = listed?.data?.tasks ?? shown?.data?.value;
  const size = Array.isArray(value) ? value.length : value;
  cluster.expect(
    size === updates,
    `${node} outputs ${Array.isArray(value) ? 'a list of length' : 'the value'} ${JSON.stringify(size)} instead of ${updates}: each update that it has answered adds one`,
    listed ?? shown,
    advice,
  );
}

function manyRestarts({ id, reading, after, roles, update }: Part): LabTest {
  const guide = `First make ${after} pass.`;
  return labTest<Crdts>({
    id,
    title: 'a node without peers keeps all its updates through many restarts',
    reading,
    guide,
    run: async (subject) => {
      for (const lives of LIVES) {
        const cluster = replicas(subject, roles, []);
        const node = cluster.nodes.at(-1) ?? '';
        cluster.partition(cluster.nodes.slice(0, -1), [node]);
        let updates = 0;
        for (const [restarts, length] of lives.entries()) {
          for (let made = 0; made < length; made++) await ask(cluster, node, update(++updates));
          expectUpdates(
            cluster,
            node,
            updates,
            restarts === 0
              ? `${guide} Perform every request, even one that equals the last and comes at the same time.`
              : `${guide} ${REBUILD}`,
          );
          await reboot(cluster, node);
          expectUpdates(cluster, node, updates, `${guide} ${REBUILD}`);
        }
      }
    },
  });
}

export const restartsOfACounter = manyRestarts({
  id: 'A25',
  reading: CONVERGENCE,
  after: 'A9',
  roles: { counter: 2 },
  update: () => count(1),
});

export const restartsOfADeltaReplica = manyRestarts({
  id: 'C27',
  reading: INTERVALS,
  after: 'C19',
  roles: { delta: 2 },
  update: (number) => add(`item${number}`),
});

export const restartsOfAPhone = manyRestarts({
  id: 'D28',
  reading: HANDOFF,
  after: 'D9',
  roles: { hub: 1, gateway: 1, phone: 1 },
  update: () => count(1),
});

export const restartsOfADevice = manyRestarts({
  id: 'F25',
  reading: COMMITMENT,
  after: 'F15',
  roles: { todo: 2 },
  update: (number) => plan(`task${number}`, number),
});
