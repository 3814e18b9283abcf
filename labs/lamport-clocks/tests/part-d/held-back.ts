// Part D: a broadcast is delivered as soon as its causes are, whatever else is held back.

import { labTest, type Cluster, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { CausalBroadcast } from '../../contract.ts';
import { ownNotDelivered, whyHeldBack } from '../causes/not-delivered.ts';
import { CAUSAL_BROADCAST, causalOrder, everythingIsDelivered } from '../part-d.ts';
import { A_TIMER_IS_PUT_OFF, EVERY_MS, isReachedInAStream, STREAM_MS } from '../stream.ts';

/** A pass over what waits frees two of these, so they take more passes than there are processes, and more than ten. */
const ANSWERS = 24;
const REMARKS = 4;

export const nothingDueIsHeldBack = labTest<CausalBroadcast>({
  id: 'D12',
  title: 'a broadcast is delivered as soon as its causes are, whatever else waits',
  reading: CAUSAL_BROADCAST,
  guide:
    'Try the delay rule on every broadcast that waits, until none is due. Vectors are only partly ordered: if you ' +
    'sort them, by their sums for example, the first may have to wait while a later one is due.',
  run: async (subject) => {
    await expectRemarksPass(subject, 'p2', 'p3');
    await expectRemarksPass(subject, 'p3', 'p2');
    await expectADialogueIsFreed(subject);
    await expectAHeldAnswerHidesNoCause(subject);
    await expectAnOldAnswerHidesNoCause(subject);
    await expectASendersOrderKept(subject);
    await expectDeliveryInAStream(subject);
    await expectOwnDeliveredAtOnce(subject);
  },
});

/** p4 holds an answer back. The remarks of the bystander do not depend on it, and their vectors grow past its vector. */
async function expectRemarksPass(
  subject: Subject<CausalBroadcast>,
  answerer: NodeId,
  bystander: NodeId,
): Promise<void> {
  const cluster = withAQuestion(subject, [bystander, 'p4']);
  cluster.request(answerer, { kind: 'broadcast', text: 'answer' }, { atMs: 10 });
  for (let count = 1; count <= REMARKS; count++) {
    cluster.request(bystander, { kind: 'broadcast', text: `remark ${count}` }, { atMs: 20 });
  }
  await cluster.runFor(100);
  const delivered = cluster.outputs('delivered').filter(({ node }) => node === 'p4').length;
  if (delivered >= REMARKS) return;
  const cause = whyHeldBack(cluster);
  cluster.expect(
    false,
    cause?.sentence ??
      `p4 has delivered ${delivered} of the ${REMARKS} remarks of ${bystander}, and lacks none of their causes`,
    cause?.at,
  );
}

/** p2 and p3 answer each other in turn. p4 gets all answers of p2, then all of p3, and then the question. */
async function expectADialogueIsFreed(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = withAQuestion(subject, ['p4']);
  const endMs = 6 * (ANSWERS + 1);
  cluster.inject({ kind: 'cut', atMs: 0, links: [['p3', 'p4']], forMs: endMs });
  for (let count = 1; count <= ANSWERS; count++) {
    const node = count % 2 === 1 ? 'p2' : 'p3';
    cluster.request(node, { kind: 'broadcast', text: `answer ${count}` }, { atMs: 6 * count });
  }
  await cluster.runFor(endMs + 60);
  cluster.heal();
  await everythingIsDelivered(cluster, 2000);
}

/** p3 has delivered the question, and holds back an answer to it. Its own answer has to name the question all the same. */
async function expectAHeldAnswerHidesNoCause(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = withAQuestion(subject, ['p4']);
  cluster.cutOneWay('p4', 'p3');
  cluster.request('p4', { kind: 'broadcast', text: 'remark' });
  cluster.request('p2', { kind: 'broadcast', text: 'answer to both' }, { atMs: 20 });
  cluster.request('p3', { kind: 'broadcast', text: 'answer' }, { atMs: 40 });
  await cluster.runFor(60);
  cluster.heal();
  await everythingIsDelivered(cluster, 2000);
}

/** p3 delivers two questions, and then an answer to the first. Its own answer has to name the second, which p4 lacks. */
async function expectAnOldAnswerHidesNoCause(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = withAQuestion(subject, []);
  await cluster.runFor(20);
  cluster.cutOneWay('p1', 'p4');
  cluster.request('p1', { kind: 'broadcast', text: 'second question' });
  cluster.request('p2', { kind: 'broadcast', text: 'answer' }, { atMs: 22 });
  cluster.request('p3', { kind: 'broadcast', text: 'second answer' }, { atMs: 40 });
  await cluster.runFor(40);
  cluster.heal();
  await everythingIsDelivered(cluster, 2000);
}

/** p4 holds two remarks of p2, and between them the answer that both wait for. A pass that frees it reaches the second remark first. */
async function expectASendersOrderKept(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = withAQuestion(subject, ['p4']);
  cluster.inject({ kind: 'cut', atMs: 0, links: [['p3', 'p4']], forMs: 30 });
  cluster.request('p3', { kind: 'broadcast', text: 'answer' }, { atMs: 10 });
  cluster.request('p2', { kind: 'broadcast', text: 'first remark' }, { atMs: 20 });
  cluster.request('p2', { kind: 'broadcast', text: 'second remark' }, { atMs: 60 });
  await cluster.runFor(70);
  cluster.heal();
  await everythingIsDelivered(cluster, 2000);
}

/** p1 broadcasts without a pause. Its first broadcast must not wait for the end of the stream. */
async function expectDeliveryInAStream(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = withAQuestion(subject, []);
  const goal = (): boolean => cluster.outputs('delivered').some(({ node }) => node === 'p2');
  if (await isReachedInAStream(cluster, 'p1', { kind: 'broadcast', text: 'news' }, goal)) return;
  const [arrival] = cluster.delivered(({ node }) => node === 'p2');
  cluster.expect(
    false,
    `p1 made a broadcast every ${EVERY_MS} ms for ${STREAM_MS} ms. Nothing was lost, and p2 has delivered none. ` +
      (arrival === undefined
        ? 'No message has reached it'
        : `It got its first message at #${arrival.event}`),
    arrival ?? cluster.operations[0],
    `A broadcast must not wait for a pause between broadcasts. ${A_TIMER_IS_PUT_OFF}`,
  );
}

/** p4 holds an answer back, and makes a broadcast. No further broadcast comes that would make it look at what waits. */
async function expectOwnDeliveredAtOnce(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = withAQuestion(subject, ['p4']);
  cluster.request('p2', { kind: 'broadcast', text: 'answer' }, { atMs: 10 });
  cluster.request('p4', { kind: 'broadcast', text: 'remark' }, { atMs: 30 });
  await cluster.runFor(100);
  const cause = ownNotDelivered(cluster);
  if (cause !== undefined) cluster.expect(false, cause.sentence, cause.at, cause.advice);
}

/** p1 broadcasts a question that does not reach some processes. */
function withAQuestion(
  subject: Subject<CausalBroadcast>,
  unreached: readonly NodeId[],
): Cluster<CausalBroadcast> {
  const cluster = subject.cluster({
    nodes: { p1: 'causal', p2: 'causal', p3: 'causal', p4: 'causal' },
    network: { delayMs: 5 },
    invariants: [causalOrder],
  });
  for (const node of unreached) cluster.cutOneWay('p1', node);
  cluster.request('p1', { kind: 'broadcast', text: 'question' });
  return cluster;
}
