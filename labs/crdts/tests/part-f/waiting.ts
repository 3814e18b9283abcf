// Part F: several requests wait for different labels.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { LABELS } from '../readings.ts';
import { ask, replicas, type Replicas, settle } from '../replicas.ts';
import { plan, todoRules, uncommitted } from '../todo-rules.ts';

/** The first request waits for a device that stays away. The others must pass it. */
async function expectEachToWaitAlone(cluster: Replicas): Promise<void> {
  cluster.partition(['t1'], ['t2'], ['t3']);
  const far = await labelOf(cluster, 't3', plan('call', 8));
  const after = await labelOf(cluster, 't1', plan('shop', 9));
  const first = cluster.request('t2', { kind: 'read', after: far });
  const later = [
    cluster.request('t2', { ...plan('cook', 9, 10), after }),
    cluster.request('t2', { kind: 'undo', after }),
  ];
  await cluster.runFor(300);
  const early = later.find(({ answered }) => answered);
  cluster.expect(
    early === undefined,
    `t2 answered the ${early?.request.kind} without the write that plans shop, although its label stands for that write`,
    early,
    'Every kind of request waits for its label. A device of which the log has no write counts as 0.',
  );
  cluster.heal();
  cluster.partition(['t1', 't2'], ['t3']);
  await cluster.runFor(SETTLE_MS);
  const open = later.find(({ answered }) => !answered);
  cluster.expect(
    open === undefined,
    `t2 has not answered the ${open?.request.kind}, although it has been connected with t1 for ${SETTLE_MS} ms. Only the earlier read needs the write of t3`,
    open,
    'When writes arrive, look at every waiting request, not only at the oldest.',
  );
  cluster.expect(
    !first.answered,
    't2 answered the read without the write that plans call, although its label stands for that write',
    first,
    'Compare the label of each waiting request with the log, and answer only those that the log covers.',
  );
}

async function expectTwoDigitsToCount(cluster: Replicas): Promise<void> {
  const plans = (number: number): Promise<unknown> =>
    labelOf(cluster, 't1', plan(`task${number}`, 9));
  for (let number = 1; number < 8; number++) await plans(number);
  const old = await plans(8);
  await settle(cluster, uncommitted);
  cluster.partition(['t1'], ['t2']);
  for (const number of [9, 10]) await plans(number);
  const read = cluster.request('t2', { kind: 'read', after: await plans(11) });
  await cluster.runFor(300);
  cluster.expect(
    !read.answered,
    't2 has 8 writes of t1, and answered a request whose label stands for 11',
    read,
    'Compare the entries of a label as numbers. As text, 11 sorts before 8.',
  );
  await ask(cluster, 't1', { kind: 'read', after: old });
}

export const waitingRequests = labTest<Crdts>({
  id: 'F10',
  title: 'each request waits for its own label, also after ten writes',
  reading: LABELS,
  guide:
    'First make F5 pass. When writes arrive, look at every waiting request, not only at the oldest. Compare the entries of a label as numbers.',
  run: async (subject) => {
    await expectEachToWaitAlone(replicas(subject, { todo: 3 }, todoRules));
    await expectTwoDigitsToCount(replicas(subject, { todo: 2 }, todoRules));
  },
});
