// Parts B, C and F: a node crashes inside onRequest. Each kind of update may have its own path to the disk.

import {
  explainedTest,
  labTest,
  type LabTest,
  type OutputAct,
  type Subject,
  type TestDescription,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { halfSaved } from '../causes/half-saved.ts';
import { MOST_EFFECTS } from '../handler-crashes.ts';
import { COMMITMENT, INTERVALS, SETS } from '../readings.ts';
import { ask, reboot, replicas, type Replicas, type Request } from '../replicas.ts';
import { add, remove, told } from '../specifications.ts';
import { plan } from '../todo-rules.ts';
import { expectSetToBeSavedWhole } from './half-saved-sets.ts';

interface Scene {
  readonly role: string;
  readonly node: NodeId;
  readonly first: Request;
  /** Each of them changes the value that `first` has made. */
  readonly updates: readonly Request[];
}

function lastOutput(cluster: Replicas, node: NodeId): OutputAct<Crdts> | undefined {
  return cluster.outputs().findLast((act) => act.node === node);
}

function valueAt(cluster: Replicas, node: NodeId): string {
  const act = lastOutput(cluster, node);
  return told(act?.output === 'lists' ? act.data?.tasks : act?.data?.value);
}

async function expectToSurvive(
  subject: Subject<Crdts>,
  { role, node, first }: Scene,
  update: Request,
): Promise<void> {
  const begin = async (): Promise<Replicas> => {
    const cluster = replicas(subject, { [role]: 2 }, []);
    await ask(cluster, node, first);
    await cluster.runFor(1);
    return cluster;
  };
  const calm = await begin();
  const before = valueAt(calm, node);
  const answered = await ask(calm, node, update);
  const after = valueAt(calm, node);
  calm.expect(
    after !== before,
    `${node} answered ${told(update)}, and still shows ${before}`,
    answered,
    'Make the earlier tests of this part pass. In onRequest: update, save, show, and then answer.',
  );
  for (let afterEffects = 1; afterEffects <= MOST_EFFECTS; afterEffects++) {
    const cluster = await begin();
    cluster.crash(node, { afterEffects, ignoreTimers: true });
    const asked = cluster.request(node, update);
    await cluster.runFor(1);
    if (cluster.isUp(node)) return;
    if (!asked.answered && valueAt(cluster, node) !== after) continue;
    await reboot(cluster, node);
    cluster.expect(
      valueAt(cluster, node) === after,
      `${node} had ${asked.answered ? 'answered' : 'shown the result of'} ${told(update)} when it crashed. After its restart it shows ${valueAt(cluster, node)} instead of ${after}`,
      lastOutput(cluster, node),
    );
  }
}

function interruptedUpdates(description: TestDescription, scene: Scene): LabTest {
  const test = labTest<Crdts>({
    ...description,
    guide:
      'For every kind of update, write and sync first. Only then show the value and answer. In onStart, read all that you have saved.',
    run: async (subject) => {
      for (const update of scene.updates) await expectToSurvive(subject, scene, update);
      if (scene.role === 'set') await expectSetToBeSavedWhole(subject, scene.role);
    },
  });
  return explainedTest(test, halfSaved);
}

export const interruptedSetUpdates = interruptedUpdates(
  {
    id: 'B19',
    title: 'a crash inside a handler loses no add or remove that was shown, and no dot',
    reading: SETS,
  },
  { role: 'set', node: 's1', first: add('milk'), updates: [add('tea'), remove('milk')] },
);

export const interruptedRemove = interruptedUpdates(
  {
    id: 'C25',
    title: 'a crash inside onRequest loses no remove that was shown',
    reading: INTERVALS,
  },
  { role: 'delta', node: 'd1', first: add('milk'), updates: [remove('milk')] },
);

export const interruptedWrites = interruptedUpdates(
  {
    id: 'F21',
    title: 'a crash inside onRequest loses no finish or undo that was listed',
    reading: COMMITMENT,
  },
  {
    role: 'todo',
    node: 't2',
    first: plan('shop', 9),
    updates: [{ kind: 'finish', title: 'shop' }, { kind: 'undo' }],
  },
);
