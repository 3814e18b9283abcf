import { functionProperty, labTest, type LabTest, type Operation } from '@netsplit/harness';
import fc from 'fast-check';
import type { Crdts, Listed, TodoUpdate, TodoWrite } from '../contract.ts';
import { SETTLE_MS } from '../given.ts';
import { missingWrite, uncommittedAfterCrashes } from './causes/missing-write.ts';
import { convergence, everyRun } from './convergence.ts';
import { writeAfterOldWrite } from './part-f/old-write.ts';
import { expectedTasks } from './part-f/spoiler-of-f1.ts';
import { expectAnyTitleToWork } from './part-f/titles.ts';
import { COMMITMENT, CONFLICTS, LABELS } from './readings.ts';
import { ask, reboot, replicas, type Replicas, settle } from './replicas.ts';
import {
  expectListed,
  isListing,
  listedBy,
  type Listing,
  plan,
  todoRules,
  toldTasks,
  toldWrite,
  uncommitted,
} from './todo-rules.ts';

const finish = (title: string): TodoUpdate => ({ kind: 'finish', title });
const UNDO: TodoUpdate = { kind: 'undo' };

const titles = fc.constantFrom('shop', 'cook', 'call');
const plans = fc
  .tuple(titles, fc.shuffledSubarray([9, 10, 0], { minLength: 1, maxLength: 2 }))
  .map(([title, hours]) => plan(title, ...hours));
const updates = fc.oneof(plans, plans, titles.map(finish), fc.constant(UNDO));

const ADVICE_ON_UPDATES = {
  plan: 'In todo-list.ts, compare your `plan` with the table of the handout. It appends a task unless the list has its title, and tries the hours in their order. The hour 0 is an hour, too.',
  finish:
    'In todo-list.ts, let `finish` remove only the task with its title. Other tasks keep their hours and their order.',
  undo: 'In todo-list.ts, first take out each undo together with the latest write of the same device that is not cancelled yet, if there is one. Then execute the other writes in order.',
};

function answerOf(cluster: Replicas, operation: Operation<Crdts>): Listed {
  const { node, response } = operation;
  const answer = response?.kind === 'listed' && response.label !== undefined ? response : undefined;
  return cluster.need(answer, `the answer of ${node} has no label`, operation);
}

/** t3 lacks only the write that the label's own request made. At the primary, that write is committed at once. */
async function expectOwnWriteInLabel(cluster: Replicas, writer: string): Promise<void> {
  await ask(cluster, 't3', plan('call', 8));
  await ask(cluster, writer, plan('cook', 10));
  await settle(cluster, uncommitted);
  cluster.partition(['t1', 't2'], ['t3']);
  const { label: after } = answerOf(cluster, await ask(cluster, writer, plan('shop', 9)));
  const read = cluster.request('t3', { kind: 'read', after });
  await cluster.runFor(500);
  cluster.expect(
    !read.answered,
    `t3 answered without the write that plans shop, although the request has the label with which ${writer} answered that write`,
    read,
    `Compare the label of the read with the earlier label of ${writer}. If they differ, mend the wait: a request waits for every write of its label, also for one of the primary. If not, make the label after the write, from committed and tentative writes. If it still stays the same, the write has an old timestamp: take the next one from committed writes, too.`,
  );
  cluster.heal();
  await cluster.runUntil(() => read.answered, {
    withinMs: SETTLE_MS,
    what: 't3 answers when it has the writes of the label, which are committed by now',
  });
}

export const partF: readonly LabTest[] = [
  functionProperty<Crdts, TodoWrite[]>({
    id: 'F1',
    title: 'a task gets its first free hour, and an undo cancels the last write of its own device',
    reading: CONFLICTS,
    guide:
      'In todo-list.ts, first take out each undo together with the write that it cancels. Then execute the other writes in order. The hour 0 is an hour, too.',
    violates: 'the list follows from the writes and their order',
    cases: fc.array(fc.record({ device: fc.constantFrom('t1', 't2'), update: updates }), {
      minLength: 1,
      maxLength: 16,
      size: 'max',
    }),
    told: (writes) => writes.map(toldWrite),
    check: (functions, writes) => {
      const listAfter = (length: number): string =>
        toldTasks(
          functions.call(
            'todoList',
            writes.slice(0, length).map((write) => ({ ...write })),
          ),
        );
      const rightAfter = (length: number): string =>
        toldTasks(expectedTasks(writes.slice(0, length)));
      if (listAfter(writes.length) === rightAfter(writes.length)) {
        expectAnyTitleToWork(functions, writes);
        return;
      }
      // The first write that makes the list wrong tells which of the three rules is broken.
      for (const [index, write] of writes.entries()) {
        const [tasks, expected] = [listAfter(index + 1), rightAfter(index + 1)];
        functions.expect(
          tasks === expected,
          `after write ${index + 1} (${toldWrite(write)}), the list is ${tasks} instead of ${expected}`,
          undefined,
          ADVICE_ON_UPDATES[write.update.kind],
        );
      }
    },
    needs: [
      {
        mark: 'a device made an undo',
        when: (writes) => writes.some(({ update }) => update.kind === 'undo'),
      },
    ],
  }),
  labTest<Crdts>({
    id: 'F2',
    title: 'devices agree on tentative writes while the primary is away',
    reading: COMMITMENT,
    guide:
      'In todo-device.ts, accept a write at once as tentative. Every device exchanges writes with every other one, and only the primary commits them.',
    run: async (subject) => {
      const cluster = replicas(subject, { todo: 3 }, todoRules);
      cluster.partition(['t1'], ['t2', 't3']);
      await ask(cluster, 't2', plan('shop', 9, 10));
      await ask(cluster, 't3', plan('cook', 9, 11));
      await cluster.runFor(SETTLE_MS);
      for (const [node, writer] of [
        ['t2', 't3'],
        ['t3', 't2'],
      ] as const) {
        const act = listedBy(cluster, node);
        cluster.expect(
          act?.data.committed.length === 0,
          `${node} lists a write as committed, but the primary t1 has been cut off all the time`,
          act,
        );
        if (act?.data.tentative.length === 2) continue;
        const { sentence, at, advice } = missingWrite(cluster, writer, node);
        cluster.expect(
          false,
          `${node} does not list the write of ${writer}, although the two are connected. ${sentence}`,
          at,
          advice,
        );
      }
      cluster.heal();
      await settle(cluster, uncommitted);
    },
  }),
  labTest<Crdts>({
    id: 'F3',
    title: 'a committed write goes before an older tentative one, and can be undone',
    reading: COMMITMENT,
    guide:
      'The primary commits writes when they reach it. Each device passes on the writes and commits of the others, and executes committed writes first.',
    run: async (subject) => {
      const cluster = replicas(subject, { todo: 3 }, todoRules);
      cluster.partition(['t1', 't3'], ['t2']);
      await ask(cluster, 't2', plan('shop', 9, 10));
      await cluster.runFor(50);
      await ask(cluster, 't3', plan('call', 8));
      await ask(cluster, 't3', plan('cook', 9));
      await cluster.runFor(SETTLE_MS);
      cluster.heal();
      cluster.cutOneWay('t1', 't2');
      cluster.cutOneWay('t2', 't1');
      await settle(cluster, uncommitted);
      expectListed(
        cluster,
        't2',
        '[call at 8, cook at 9, shop at 10]',
        'cook reached the primary long before shop',
      );
      await ask(cluster, 't3', UNDO);
      await settle(cluster, uncommitted);
      expectListed(cluster, 't2', '[call at 8, shop at 9]', 't3 has undone cook');
    },
  }),
  labTest<Crdts>({
    id: 'F4',
    title: 'writes keep their order with a wrong clock and after restarts',
    reading: COMMITMENT,
    guide: 'Save the log whenever it changes, and take the next timestamp from the log.',
    run: async (subject) => {
      const cluster = replicas(subject, { todo: 3 }, todoRules);
      cluster.partition(['t1'], ['t2', 't3']);
      cluster.inject({ kind: 'clock', atMs: 0, node: 't3', jumpMs: 60_000 });
      await ask(cluster, 't3', plan('shop', 9));
      await ask(cluster, 't3', plan('cook', 10));
      await cluster.runFor(SETTLE_MS);
      await reboot(cluster, 't2');
      await ask(cluster, 't2', finish('cook'));
      await reboot(cluster, 't2');
      await ask(cluster, 't2', plan('call', 10));
      cluster.heal();
      await settle(cluster, uncommitted);
      for (const node of cluster.nodes) await reboot(cluster, node);
      await ask(cluster, 't2', UNDO);
      await settle(cluster, uncommitted);
      expectListed(
        cluster,
        't1',
        '[shop at 9]',
        't2 finished cook, planned call, and undid that plan',
      );
      await writeAfterOldWrite(replicas(subject, { todo: 3 }, todoRules));
    },
  }),
  labTest<Crdts>({
    id: 'F5',
    title: 'a request with a label waits for the writes of that label, and for nothing else',
    reading: LABELS,
    guide:
      'Use the version vector of the whole log as the label. Keep a request until your own vector covers its label, and serve other requests meanwhile. Look at the waiting requests whenever a message brings writes, whether they are committed or tentative.',
    run: async (subject) => {
      for (const request of [{ kind: 'read' } as const, finish('shop')]) {
        const cluster = replicas(subject, { todo: 4 }, todoRules);
        cluster.partition(['t1'], ['t2', 't3'], ['t4']);
        await ask(cluster, 't2', plan('shop', 9));
        await cluster.runFor(SETTLE_MS);
        expectListed(cluster, 't3', '[shop at 9]', 't2 planned it, and can reach t3');
        const { label: after } = answerOf(cluster, await ask(cluster, 't3', { kind: 'read' }));
        await ask(cluster, 't3', { kind: 'read', after });
        // These writes make the log of t4 longer and its timestamps higher than those of the label.
        await ask(cluster, 't4', plan('call', 8));
        await ask(cluster, 't4', UNDO);
        const waiting = [
          cluster.request('t4', { ...request, after }),
          cluster.request('t4', { kind: 'read', after }),
        ] as const;
        await ask(cluster, 't4', { kind: 'read' });
        await cluster.runFor(SETTLE_MS);
        const early = waiting.find(({ answered }) => answered);
        cluster.expect(
          early === undefined,
          't4 answered without the write that plans shop, although the label of the request is from a list with that write',
          early,
          waiting.every(({ answered }) => answered)
            ? 'Keep a request with `after` until the log has all writes of that label. The label of every answer, also of a read, stands for all writes of the log, whichever device made them. Compare it device by device: a device of which the log has no write counts as 0.'
            : 'Another request with the same label still waits. Every kind of request waits for its label.',
        );
        cluster.heal();
        cluster.partition(['t1'], ['t2', 't3', 't4']);
        await cluster.runUntil(() => waiting.every(({ answered }) => answered), {
          withinMs: SETTLE_MS,
          what: 't4 answers when it has the writes of the label, even if they are tentative',
          cause: () => {
            const open = waiting.find(({ answered }) => !answered);
            return waiting.some(({ answered }) => answered)
              ? {
                  sentence: 't4 has answered only one of two requests with the same label',
                  at: open,
                  advice: 'Keep every waiting request, and look at all of them when writes arrive.',
                }
              : undefined;
          },
        });
        const tasks = toldTasks(answerOf(cluster, waiting[0]).tasks);
        const expected = request.kind === 'read' ? '[shop at 9]' : '[]';
        cluster.expect(
          tasks === expected,
          `t4 answered ${tasks} instead of ${expected}: the ${request.kind} comes after the plan of shop`,
          waiting[0],
        );
      }
      for (const writer of ['t1', 't2'])
        await expectOwnWriteInLabel(replicas(subject, { todo: 3 }, todoRules), writer);
    },
  }),
  convergence({
    id: 'F6',
    title: 'all writes commit in one order after loss, copies, partitions and crashes',
    reading: COMMITMENT,
    guide:
      'Follow the named write to the primary and back. A device that has a write must still be told of its commit.',
    nodes: { todo: [2, 3] },
    to: 'todo',
    request: updates,
    invariants: todoRules,
    judge: uncommittedAfterCrashes,
  }),
  everyRun<Listing>({
    id: 'F7',
    title: 'in every short run, a write commits once and keeps its place',
    reading: COMMITMENT,
    guide:
      'First make F3 and F4 pass. Then look for the copy of a message or the restart in the run.',
    violates: 'all devices commit the same writes in the same order, each once',
    roles: { todo: 2 },
    updates: [
      ['t1', plan('shop', 9, 10)],
      ['t2', plan('cook', 9, 11)],
    ],
    timers: 2,
    objection: (outputs) => {
      const order: unknown[] = [];
      for (const { node, data } of outputs) {
        if (!isListing(data))
          return `the output of ${node} lacks the committed or the tentative writes`;
        for (const [index, id] of data.committed.entries()) {
          if (data.committed.indexOf(id) !== index) return `${node} has committed a write twice`;
          if ((order[index] ??= id) !== id)
            return `commit ${index + 1} at ${node} is another write than in an earlier output`;
        }
      }
      return undefined;
    },
    goal: 't2 lists both writes as committed',
    isGoal: (node, data) => node === 't2' && isListing(data) && data.committed.length === 2,
  }),
];
