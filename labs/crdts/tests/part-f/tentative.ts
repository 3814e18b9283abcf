// Part F: the log of tentative writes gets long, or gets writes without an effect.

import { invariant, labTest, type LabTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, PRIMARY, SETTLE_MS } from '../../given.ts';
import { runWithAlternateLoss } from '../alternate-loss.ts';
import { COMMITMENT, CONFLICTS } from '../readings.ts';
import { ask, cut, replicas, type Replicas, settle } from '../replicas.ts';
import { expectListed, isListing, listedBy, plan, todoRules, uncommitted } from '../todo-rules.ts';
import { expectEmptyFieldsToCount } from './empty-fields.ts';
import { meet } from './meetings.ts';

/** More than the usual limits of a message: 20, 50, 64 and 100. */
const MANY_WRITES = 105;

/** The writes reach t1 while they are tentative. They reach t3 as commits, with a tentative write behind them. */
async function expectLongLogToArrive(cluster: Replicas): Promise<void> {
  cluster.partition(['t1'], ['t2'], ['t3']);
  for (let number = 1; number <= MANY_WRITES; number++) await ask(cluster, 't2', plan('shop', 9));
  cluster.heal();
  cluster.partition(['t1', 't2'], ['t3']);
  await cluster.runUntil(() => listedBy(cluster, 't2')?.data.tentative.length === 0, {
    withinMs: SETTLE_MS,
    what: `t2 lists its ${MANY_WRITES} writes as committed: it is connected with t1`,
  });
  cluster.heal();
  cluster.partition(['t1'], ['t2', 't3']);
  await ask(cluster, 't2', plan('call', 8));
  await cluster.runFor(3 * GOSSIP_MS);
  cluster.heal();
  await settle(cluster, uncommitted);
}

/** The rule of one commit order would fail as well, with advice that is meant for the primary. */
const noCommitIsSkipped = invariant<Crdts>(
  'a device lists a commit only with all earlier commits',
  (report) => {
    let order: readonly string[] = [];
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'lists' || !isListing(act.data)) return;
      const { committed } = act.data;
      if (act.node === PRIMARY) order = committed;
      const gap = committed.findIndex(
        (id, index) => order.includes(id, index + 1) && id !== order[index],
      );
      if (gap >= 0)
        report(
          `${act.node} has skipped commit ${gap + 1} of ${PRIMARY}, and lists a later one in its place`,
        );
    };
  },
  {
    advice:
      'Append commits only if they continue yours without a gap. If they travel in several messages, an earlier one may be lost.',
  },
);

/**
 * A long log crosses a lossy link twice: to t3 while it is tentative, and to t4 as commits. In between it reaches t1, with a write of
 * another device behind it. The rules of the cluster check that no device lists a write without the earlier ones.
 */
async function expectNoGaps(cluster: Replicas): Promise<void> {
  const expectAllAt = (device: string, part: 'tentative' | 'committed'): Promise<unknown> =>
    cluster.runUntil(() => (listedBy(cluster, device)?.data[part].length ?? 0) >= MANY_WRITES, {
      withinMs: SETTLE_MS,
      what: `${device} lists the ${MANY_WRITES} writes of t2 as ${part}: it is connected with t2`,
    });
  cluster.partition(['t1'], ['t2'], ['t3'], ['t4']);
  for (let number = 1; number <= MANY_WRITES; number++) await ask(cluster, 't2', plan('shop', 9));
  cluster.heal();
  cluster.partition(['t1'], ['t2', 't3'], ['t4']);
  await runWithAlternateLoss(cluster, 't2', 't3');
  await expectAllAt('t3', 'tentative');
  await ask(cluster, 't3', plan('call', 8));
  cluster.heal();
  cluster.partition(['t1', 't2', 't3'], ['t4']);
  await expectAllAt('t1', 'committed');
  cluster.heal();
  cluster.partition(['t1', 't4'], ['t2', 't3']);
  await runWithAlternateLoss(cluster, 't1', 't4');
  cluster.heal();
  await settle(cluster, uncommitted);
}

/** The write that reaches t4 last is not the latest one that t4 has. The rules of the cluster check the place of its own write. */
async function writeAfterAnOldWrite(cluster: Replicas): Promise<void> {
  cluster.partition(...cluster.nodes.map((node) => [node]));
  await ask(cluster, 't3', plan('call', 8));
  for (const title of ['shop', 'cook', 'swim']) await ask(cluster, 't2', plan(title, 9));
  await meet(cluster, 3, ['t2', 't4']);
  await meet(cluster, 4, ['t3', 't4']);
  await ask(cluster, 't4', plan('walk', 9));
  await meet(cluster, 5, ['t2', 't3', 't4']);
}

export const tentativeWrites: readonly LabTest[] = [
  labTest<Crdts>({
    id: 'F12',
    title: 'many tentative writes all arrive, and keep their order when they commit',
    reading: COMMITMENT,
    guide:
      'First make F3 pass. Compare timestamps as numbers, and commit the writes of one message in the order of their timestamps.',
    run: async (subject) => {
      const cluster = replicas(subject, { todo: 3 }, todoRules);
      cluster.partition(['t1'], ['t2', 't3']);
      for (const [turn, device] of ['t2', 't3', 't2'].entries()) {
        for (let number = 4 * turn + 1; number <= 4 * turn + 4; number++)
          await ask(cluster, device, plan(`task${number}`, number));
        await cluster.runFor(3 * GOSSIP_MS);
      }
      // All writes reach the primary together.
      cluster.heal();
      cut(cluster, ['t1', 't3']);
      await settle(cluster, uncommitted);

      await writeAfterAnOldWrite(replicas(subject, { todo: 4 }, todoRules));
      await expectLongLogToArrive(replicas(subject, { todo: 3 }, todoRules));
      await expectNoGaps(replicas(subject, { todo: 4 }, [noCommitIsSkipped, ...todoRules]));
    },
  }),
  labTest<Crdts>({
    id: 'F13',
    title: 'an update without an effect is a write, and an undo cancels it',
    reading: CONFLICTS,
    guide:
      'First make F1 pass. Append every update to the log. It may get an effect when the order of the log changes.',
    run: async (subject) => {
      const cluster = replicas(subject, { todo: 2 }, todoRules);
      await ask(cluster, 't2', { kind: 'undo' });
      await ask(cluster, 't2', plan('shop', 9));
      for (const update of [plan('shop', 10), { kind: 'finish', title: 'cook' } as const]) {
        await ask(cluster, 't2', update);
        await ask(cluster, 't2', { kind: 'undo' });
      }
      await settle(cluster, uncommitted);
      expectListed(cluster, 't1', '[shop at 9]', 't2 has undone only writes without an effect');
      await expectEmptyFieldsToCount(replicas(subject, { todo: 2 }, []));
    },
  }),
];
