// Part F: a label stands for a write that is easy to overlook. The primary is away, so no commit helps.

import { labTest } from '@netsplit/harness';
import type { Crdts, TodoUpdate } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { LABELS } from '../readings.ts';
import { ask, reboot, replicas, type Replicas, settle } from '../replicas.ts';
import { listedBy, plan, todoRules, toldWrite, uncommitted } from '../todo-rules.ts';
import { meet } from './meetings.ts';
import { expectReadToWaitForCommittedWrite } from './mixed-label.ts';

const UPDATES: readonly TodoUpdate[] = [
  plan('shop', 9),
  plan('shop', 10),
  { kind: 'undo' },
  { kind: 'finish', title: 'cook' },
  { kind: 'finish', title: 'shop' },
  { kind: 'undo' },
];

async function expectReadToWait(
  cluster: Replicas,
  update: TodoUpdate,
  advice: string,
): Promise<void> {
  const name = toldWrite({ device: 't2', update });
  cluster.partition(['t2'], ['t3']);
  const after = await labelOf(cluster, 't2', update);
  const write = cluster.operations.at(-1);
  const read = cluster.request('t3', { kind: 'read', after });
  await cluster.runFor(150);
  cluster.expect(
    !read.answered,
    `t3 answered a read without the last write of its label (${name})`,
    read,
    advice,
  );
  cluster.heal();
  cluster.partition(['t1'], ['t2', 't3']);
  await cluster.runUntil(() => read.answered, {
    withinMs: SETTLE_MS,
    what: `t3 gets the last write of the label (${name}), and answers`,
    cause: () =>
      listedBy(cluster, 't3')?.data.tentative.some((id) => id === write?.id) === true
        ? {
            sentence: 't3 has output a log with that write',
            at: read,
            advice:
              'Look at the waiting requests whenever the log gets a write, even if the tasks stay the same. If you do, compare the label with the log of t3: a right label needs no commit, and stands for no write that a crash has lost.',
          }
        : undefined,
  });
}

/** The label is that of a read, so no write of it has seen all the others. */
async function expectReadToWaitForBoth(cluster: Replicas): Promise<void> {
  const writers = ['t2', 't3'];
  cluster.partition(...cluster.nodes.map((node) => [node]));
  for (const writer of writers) await ask(cluster, writer, plan(`call ${writer}`, 9));
  // Each witness gets one of the two writes.
  await meet(cluster, 1, ['t2', 't4'], ['t3', 't5']);
  await meet(cluster, 2, writers);
  const after = await labelOf(cluster, 't2', { kind: 'read' });
  for (const [witness, missing] of [
    ['t4', 't3'],
    ['t5', 't2'],
  ] as const) {
    const read = cluster.request(witness, { kind: 'read', after });
    await cluster.runFor(150);
    cluster.expect(
      !read.answered,
      `${witness} answered a read without the write of ${missing}, although its label is from a list with the concurrent writes of t2 and t3`,
      read,
      'Neither of two concurrent writes stands for the other. A label names both, and a request waits for both.',
    );
  }
}

/** All devices have written, and the label differs from the log of the witness in the write of only one. */
async function expectReadToWaitForEach(cluster: Replicas): Promise<void> {
  const { nodes } = cluster;
  for (const node of nodes) await ask(cluster, node, plan('shop', 9));
  for (const writer of nodes) {
    // The label is from another device, because a device may name itself first.
    const [reader = '', witness = ''] = nodes.filter((node) => node !== writer);
    await settle(cluster, uncommitted);
    cluster.partition(
      [writer, reader],
      nodes.filter((node) => node !== writer && node !== reader),
    );
    const { id } = await ask(cluster, writer, plan(`call ${writer}`, 9));
    const hasWrite = (): boolean => {
      const { committed = [], tentative = [] } = listedBy(cluster, reader)?.data ?? {};
      return [...committed, ...tentative].includes(id);
    };
    await cluster.runUntil(hasWrite, {
      withinMs: SETTLE_MS,
      what: `${reader} lists the write of ${writer}: the two are connected`,
    });
    const after = await labelOf(cluster, reader, { kind: 'read' });
    const read = cluster.request(witness, { kind: 'read', after });
    await cluster.runFor(150);
    cluster.expect(
      !read.answered,
      `${witness} answered a read without the last write of ${writer}, although its label is from a list of ${reader} with that write`,
      read,
      `All ${nodes.length} devices have written. A label stands for the writes of each, and a request compares all of its entries.`,
    );
    cluster.heal();
  }
}

export const exactLabels = labTest<Crdts>({
  id: 'F19',
  title:
    'a label stands for undos, concurrent writes, and writes without an effect or after a crash',
  reading: LABELS,
  guide: 'First make F5, F8 and F13 pass. Every write travels, and counts for a label.',
  run: async (subject) => {
    const begin = (): Replicas => {
      const cluster = replicas(subject, { todo: 3 }, todoRules);
      cluster.partition(['t1'], ['t2', 't3']);
      return cluster;
    };
    const calm = begin();
    for (const update of UPDATES)
      await expectReadToWait(
        calm,
        update,
        'Make a label from all writes of the log. An undo, a cancelled write and a write without an effect count, too.',
      );
    for (const afterEffects of [1, 2, 3]) {
      const cluster = begin();
      await cluster.runFor(30);
      cluster.crash('t2', { afterEffects, ignoreTimers: true });
      cluster.request('t2', plan('shop', 9));
      await cluster.runFor(10);
      if (cluster.isUp('t2')) cluster.resume('t2');
      await reboot(cluster, 't2');
      await expectReadToWait(
        cluster,
        plan('cook', 10),
        't2 crashed in its earlier write. Save a write and its number before you send it, and read both in onStart. Otherwise the next write may get the same number, and a label cannot tell the two apart.',
      );
    }
    await expectReadToWaitForBoth(replicas(subject, { todo: 5 }, todoRules));
    await expectReadToWaitForEach(replicas(subject, { todo: 5 }, todoRules));
    await expectReadToWaitForCommittedWrite(replicas(subject, { todo: 4 }, todoRules));
  },
});
