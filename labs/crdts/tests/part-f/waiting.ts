// Part F: several requests wait for different labels.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { LABELS } from '../readings.ts';
import { ask, replicas, type Replicas, settle } from '../replicas.ts';
import { listedBy, plan, todoRules, uncommitted } from '../todo-rules.ts';
import { meet } from './meetings.ts';

/** More than the usual limits of a queue: 16, 64, 100 and 128. */
const MANY_READS = 130;

/** t3 has the write of each label, and cannot learn of its commit. */
async function expectNoWaitForCommits(cluster: Replicas): Promise<void> {
  cluster.partition(['t1'], ['t2', 't3']);
  await ask(cluster, 't2', plan('shop', 9));
  await meet(cluster, 1, ['t2', 't3']);
  cluster.heal();
  cluster.partition(['t1', 't2'], ['t3']);
  await cluster.runUntil(() => listedBy(cluster, 't2')?.data.committed.length === 1, {
    withinMs: SETTLE_MS,
    what: 't2 lists its write as committed: it can reach t1',
  });
  for (const device of ['t1', 't2']) {
    const after = await labelOf(cluster, device, { kind: 'read' });
    const read = cluster.request('t3', { kind: 'read', after });
    await cluster.runUntil(() => read.answered, {
      withinMs: SETTLE_MS,
      what: `t3 answers a read with a label of ${device}`,
      cause: () => ({
        sentence: `The label stands for one write, which ${device} has as a committed one. t3 has that write as a tentative one`,
        at: read,
        advice:
          'A request waits for the writes of its label, committed or not. Leave commits out of the label, and compare it with the whole log.',
      }),
    });
  }
}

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
  cluster.heal();
  await cluster.runUntil(() => first.answered, {
    withinMs: SETTLE_MS,
    what: 't2 gets the write of t3, and answers the read that waits for it',
    cause: () => ({
      sentence: 't2 answered two later requests while that read waited',
      at: first,
      advice: 'When you answer some waiting requests, keep the others.',
    }),
  });
}

/** One message brings the write of all labels, and no further one follows. */
async function expectAllToBeServed(cluster: Replicas): Promise<void> {
  cluster.partition(['t1'], ['t2']);
  const after = await labelOf(cluster, 't1', plan('shop', 9));
  const reads = Array.from({ length: MANY_READS }, () =>
    cluster.request('t2', { kind: 'read', after }),
  );
  await cluster.runFor(300);
  cluster.heal();
  await cluster.runUntil(() => reads.every(({ answered }) => answered), {
    withinMs: SETTLE_MS,
    what: `t2 gets the write of the label, and answers all ${MANY_READS} reads that wait for it`,
    cause: () => {
      const open = reads.filter(({ answered }) => !answered);
      return open.length === MANY_READS
        ? undefined
        : {
            sentence: `t2 has answered only ${MANY_READS - open.length} of them`,
            at: open[0],
            advice:
              'Keep every waiting request, however many there are, and look at all of them when writes arrive.',
          };
    },
  });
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
  cluster.heal();
  await cluster.runUntil(() => read.answered, {
    withinMs: SETTLE_MS,
    what: 't2 gets all 11 writes of the label, and answers',
  });
}

/** The label comes from a request that had an older label itself, and goes to the primary, too. */
async function expectLabelsToGrow(cluster: Replicas): Promise<void> {
  cluster.partition(['t1'], ['t2'], ['t3']);
  const old = await labelOf(cluster, 't2', { kind: 'read' });
  const written = await labelOf(cluster, 't2', plan('shop', 9));
  const after = await labelOf(cluster, 't2', { kind: 'read', after: old });
  const atPrimary = cluster.request('t1', { kind: 'read', after: written });
  const atOther = cluster.request('t3', { kind: 'read', after });
  await cluster.runFor(300);
  cluster.expect(
    !atPrimary.answered,
    'the primary t1 answered without the write that plans shop, although the label of the request stands for that write',
    atPrimary,
    'The primary waits for a label like any other device: it has all commits, but not all tentative writes.',
  );
  cluster.expect(
    !atOther.answered,
    't3 answered without the write that plans shop, although the label is from a read that listed shop. That read had an older label in `after`',
    atOther,
    'Make the label of each answer from the whole log. The label of the request may stand for fewer writes.',
  );
  cluster.heal();
  await cluster.runUntil(() => atPrimary.answered && atOther.answered, {
    withinMs: SETTLE_MS,
    what: 't1 and t3 get the write of their labels, and answer',
    cause: () =>
      atOther.answered
        ? {
            sentence: 't3 has answered, but the primary t1 has not',
            at: atPrimary,
            advice: 'The primary looks at its waiting requests, too, after it has committed.',
          }
        : undefined,
  });
}

/** The label has higher timestamps than the log of t2 when the request arrives. No commit mends the order. */
async function expectWriteAfterItsLabel(cluster: Replicas): Promise<void> {
  cluster.partition(['t1'], ['t2'], ['t3']);
  await ask(cluster, 't3', plan('call', 8));
  const after = await labelOf(cluster, 't3', plan('shop', 9));
  const write = cluster.request('t2', { kind: 'finish', title: 'shop', after });
  await cluster.runFor(300);
  cluster.heal();
  cluster.partition(['t1'], ['t2', 't3']);
  await cluster.runUntil(() => write.answered, {
    withinMs: SETTLE_MS,
    what: 't2 gets the writes of the label, and answers',
  });
  const log = listedBy(cluster, 't2')?.data?.tentative;
  cluster.expect(
    Array.isArray(log) && log.indexOf(write.id) === 2,
    't2 does not list its finish of shop after the two tentative writes of its label',
    write,
    'Give a waiting update its timestamp when you perform it, not when its request arrives. It must be above those of the writes that came meanwhile.',
  );
}

export const waitingRequests = labTest<Crdts>({
  id: 'F10',
  title: 'each request follows its own label, also at the primary and after ten writes',
  reading: LABELS,
  guide:
    'First make F5 pass. When writes arrive, look at every waiting request, not only at the oldest. Compare the entries of a label as numbers.',
  run: async (subject) => {
    await expectEachToWaitAlone(replicas(subject, { todo: 3 }, todoRules));
    await expectAllToBeServed(replicas(subject, { todo: 2 }, todoRules));
    await expectTwoDigitsToCount(replicas(subject, { todo: 2 }, todoRules));
    await expectLabelsToGrow(replicas(subject, { todo: 3 }, todoRules));
    await expectNoWaitForCommits(replicas(subject, { todo: 3 }, todoRules));
    // The rule of causal order would fail first, with advice that does not mention the wait.
    await expectWriteAfterItsLabel(replicas(subject, { todo: 3 }, []));
  },
});
