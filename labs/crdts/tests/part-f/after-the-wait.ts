// Part F: a request that has waited is often served by other code than a request without a label.

import { labTest, type Operation, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, PRIMARY, SETTLE_MS } from '../../given.ts';
import { labelOf } from '../labels.ts';
import { LABELS } from '../readings.ts';
import { ask, reboot, replicas, type Replicas, settle } from '../replicas.ts';
import { listedBy, plan, todoRules, toldTasks, uncommitted } from '../todo-rules.ts';

const COOK = plan('cook', 9, 10);
const READ = { kind: 'read' } as const;
/** Only the last effects of the handler serve the request. */
const LAST_EFFECTS = 6;

/** Lets the node wait for a write of t3, and then connects it with t3 alone. */
async function waitForShop(
  cluster: Replicas,
  node: NodeId,
  request: typeof COOK,
): Promise<Operation<Crdts>> {
  cluster.partition(['t1'], ['t2'], ['t3']);
  const after = await labelOf(cluster, 't3', plan('shop', 9));
  const waiting = cluster.request(node, { ...request, after });
  await cluster.runFor(GOSSIP_MS);
  cluster.heal();
  cluster.partition([node, 't3'], [node === 't1' ? 't2' : 't1']);
  return waiting;
}

async function expectAnswer(cluster: Replicas, waiting: Operation<Crdts>): Promise<void> {
  await cluster.runUntil(() => waiting.answered, {
    withinMs: SETTLE_MS,
    what: `${waiting.node} gets the write of the label, and answers`,
  });
}

/** No further write comes that would make the primary commit again. */
async function expectCommit(cluster: Replicas): Promise<void> {
  const waiting = await waitForShop(cluster, PRIMARY, COOK);
  const twin = cluster.request(PRIMARY, waiting.request);
  await cluster.runUntil(() => waiting.answered && twin.answered, {
    withinMs: SETTLE_MS,
    what: `${PRIMARY} gets the write of the label, and answers both plans that wait for it`,
    cause: () =>
      waiting.answered || twin.answered
        ? {
            sentence: `${PRIMARY} has answered only one of two equal requests`,
            at: waiting.answered ? twin : waiting,
            advice: 'Keep each waiting request under its id. Two equal updates are two writes.',
          }
        : undefined,
  });
  cluster.heal();
  await settle(cluster, () => {
    const objection = uncommitted(cluster);
    const open = listedBy(cluster, PRIMARY)?.data.tentative ?? [];
    if (!open.includes(waiting.id) && !open.includes(twin.id)) return objection;
    return (
      objection && {
        ...objection,
        sentence: `${objection.sentence}. ${waiting.id} and ${twin.id} had waited for their label at ${PRIMARY}`,
        advice:
          'The primary also commits an update whose wait has ended. If you commit before you serve the waiting requests, commit again after them.',
      }
    );
  });
}

/** The message that ends the wait comes from t3, whose latest write must stay. */
async function expectOwnUndo(cluster: Replicas): Promise<void> {
  await ask(cluster, 't2', plan('call', 8));
  const undo = await waitForShop(cluster, 't2', { kind: 'undo' });
  await expectAnswer(cluster, undo);
  const tasks = toldTasks(undo.response?.kind === 'listed' ? undo.response.tasks : undefined);
  cluster.expect(
    tasks === '[shop at 9]',
    `t2 planned call, and its undo waited until t3 had sent the plan of shop. It answered ${tasks} instead of [shop at 9]`,
    undo,
    'An update that has waited is a write of the device that got the request, whichever message ends the wait. Execute the log with it before you answer.',
  );
}

/** t1 has the write for which t2 waits, and none of the later ones. */
async function expectNewLabel(
  cluster: Replicas,
  request: typeof COOK | typeof READ,
): Promise<void> {
  cluster.partition(['t1', 't3'], ['t2']);
  const after = await labelOf(cluster, 't3', plan('shop', 9));
  await cluster.runFor(SETTLE_MS);
  cluster.heal();
  cluster.partition(['t1'], ['t2'], ['t3']);
  const news = request.kind === 'read' ? 'call' : 'cook';
  if (news === 'call') await ask(cluster, 't3', plan('call', 8));
  const waiting = cluster.request('t2', { ...request, after });
  await cluster.runFor(GOSSIP_MS);
  cluster.heal();
  cluster.partition(['t1'], ['t2', 't3']);
  await expectAnswer(cluster, waiting);
  const answer = waiting.response?.kind === 'listed' ? waiting.response : undefined;
  // A design may answer the read before it has the later write of t3.
  if (answer === undefined || !toldTasks(answer.tasks).includes(news)) return;
  const read = cluster.request('t1', { ...READ, after: answer.label });
  await cluster.runFor(3 * GOSSIP_MS);
  cluster.expect(
    !read.answered,
    `t1 answered without the write that plans ${news}, although the label is from an answer that listed ${news}. t2 gave that answer to a ${request.kind} that had waited`,
    read,
    'Make the label of each answer last, from the whole log: after the wait, and after the write of the request itself.',
  );
}

/** t2 has the task that the request is about, and lacks only a later write of the label. */
async function expectEachKindToWait(cluster: Replicas, request: typeof COOK): Promise<void> {
  await ask(cluster, 't2', plan('call', 8));
  cluster.partition(['t1'], ['t2'], ['t3']);
  const after = await labelOf(cluster, 't3', plan('shop', 9));
  const waiting = cluster.request('t2', { ...request, after });
  await cluster.runFor(1);
  const read = cluster.request('t2', READ);
  await cluster.runFor(3 * GOSSIP_MS);
  cluster.expect(
    !waiting.answered,
    `t2 answered a request to ${request.kind} without the plan of shop, although its label is from an answer that listed shop`,
    waiting,
    'Every request waits for all writes of its label, also if the device has the task that it is about.',
  );
  cluster.expect(
    read.answered,
    `a request to ${request.kind} waits at t2 for its label, and t2 has not answered a later read without a label`,
    read,
    'A request that waits holds up no other. Check each request against its own label.',
  );
}

/** A run without a crash finds the handler that ends the wait. The rules then judge the log after each restart. */
async function expectWriteToSurvive(subject: Subject<Crdts>): Promise<void> {
  const calm = replicas(subject, { todo: 3 }, todoRules);
  await expectAnswer(calm, await waitForShop(calm, 't2', COOK));
  const answer = calm.responses().at(-1);
  if (answer === undefined) return;
  const handler = calm.acts.filter(({ event }) => event === answer.event);
  const effects = handler.length - 1;
  await reboot(calm, 't2');
  for (let done = Math.max(1, effects - LAST_EFFECTS); done < effects; done++) {
    const cluster = replicas(subject, { todo: 3 }, todoRules);
    await waitForShop(cluster, 't2', COOK);
    await cluster.runFor(Math.max(0, answer.atMs - 1 - cluster.nowMs));
    cluster.crash('t2', { afterEffects: done, ignoreTimers: handler[0]?.kind !== 'timer' });
    await cluster.runFor(2);
    // The planned crash has not struck if the handler had fewer effects this time.
    if (cluster.isUp('t2')) cluster.resume('t2');
    await reboot(cluster, 't2');
    cluster.heal();
    await settle(cluster, uncommitted);
  }
}

export const afterTheWait = labTest<Crdts>({
  id: 'F26',
  title: 'a request that has waited is saved, committed and labelled like any other',
  reading: LABELS,
  guide:
    'First make F10 pass. Serve a request with the same method, whether it has waited or not: append the write, commit it at the primary, save, output, and answer with a new label.',
  run: async (subject) => {
    await expectCommit(replicas(subject, { todo: 3 }, todoRules));
    // The rule for lists would fail first, with advice that does not mention the wait.
    await expectOwnUndo(replicas(subject, { todo: 3 }, []));
    for (const request of [COOK, READ])
      await expectNewLabel(replicas(subject, { todo: 3 }, todoRules), request);
    for (const request of [
      { kind: 'finish', title: 'call' },
      { kind: 'undo' },
      plan('call', 7),
    ] as const)
      await expectEachKindToWait(replicas(subject, { todo: 3 }, []), request);
    await expectWriteToSurvive(subject);
  },
});
