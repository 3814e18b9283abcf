// Part F: a label stands for a write that is easy to overlook. The primary is away, so no commit helps.

import { labTest } from '@netsplit/harness';
import type { Crdts, TodoUpdate } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { LABELS } from '../readings.ts';
import { reboot, replicas, type Replicas } from '../replicas.ts';
import { listedBy, plan, todoRules, toldWrite } from '../todo-rules.ts';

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

export const exactLabels = labTest<Crdts>({
  id: 'F19',
  title: 'a label stands for an undo, a write without an effect, and a write after a crash',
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
  },
});
