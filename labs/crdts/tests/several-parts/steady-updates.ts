// Parts A, C, D and F: updates come faster than rounds of gossip, and do not stop.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { COMMITMENT, CONVERGENCE, HANDOFF, INTERVALS } from '../readings.ts';
import {
  ask,
  cut,
  type Objection,
  reboot,
  replicas,
  type Replicas,
  type Request,
  shownBy,
} from '../replicas.ts';
import { updatesAreLocal } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { add, count } from '../specifications.ts';
import { listedBy, plan, todoRules } from '../todo-rules.ts';

const EVERY_MS = 0.4 * GOSSIP_MS;
const OWN_PACE =
  'setTimer replaces a running timer of the same name. If each update or message sets it anew, it never fires. Let the rounds keep their own pace.';

/** Repeats the requests until the goal is met. */
async function expectMeanwhile(
  cluster: Replicas,
  requests: Readonly<Record<NodeId, Request>>,
  isMet: () => boolean,
  lack: string,
): Promise<void> {
  while (!isMet() && cluster.nowMs <= SETTLE_MS) {
    for (const [node, request] of Object.entries(requests)) await ask(cluster, node, request);
    await cluster.runFor(EVERY_MS);
  }
  const nodes = Object.keys(requests);
  const last = cluster.sent(({ node }) => nodes.includes(node)).at(-1);
  const silence =
    last === undefined ? 'no message' : `no message after ${Math.round(last.atMs)} ms`;
  cluster.expect(
    isMet(),
    `after ${SETTLE_MS} ms, ${lack}. ${nodes.join(' and ')} got an update every ${EVERY_MS} ms, and sent ${silence}`,
    cluster.operations.at(-1),
  );
}

function countAt(cluster: Replicas, node: NodeId): number {
  return Number(shownBy(cluster, node)?.data?.value);
}

function uselessMessage(cluster: Replicas): Objection | undefined {
  const at = cluster
    .delivered(({ node, from, atMs }) => node === 'c2' && from === 'c1' && atMs > SETTLE_MS / 2)
    .at(-1);
  return (
    at && {
      sentence: `c2 still gets messages of c1, and shows ${countAt(cluster, 'c2')} instead of 6`,
      at,
      advice:
        'Check that the message has the count of c1, that the merge keeps it beside the count of c2, and that c2 shows the result.',
    }
  );
}

/** c2 and c3 do not hear each other, and their rounds alternate. So c1 gets a message twice in each round. */
async function expectToSendBetweenMessages(cluster: Replicas): Promise<void> {
  cut(cluster, ['c2', 'c3']);
  for (const peer of ['c2', 'c3']) cluster.cutOneWay('c1', peer);
  await ask(cluster, 'c2', count(5));
  await cluster.runFor(GOSSIP_MS / 2);
  await reboot(cluster, 'c3');
  await ask(cluster, 'c1', count(1));
  await cluster.runFor(2 * GOSSIP_MS);
  cluster.heal();
  cut(cluster, ['c2', 'c3']);
  await cluster.runUntil(() => countAt(cluster, 'c2') > 5, {
    withinMs: SETTLE_MS,
    what: 'c2 shows the count of c1, while c1 hears c2 and c3 in turn',
    cause: () =>
      cluster.sent(({ node, atMs }) => node === 'c1' && atMs > SETTLE_MS / 2).length > 0
        ? uselessMessage(cluster)
        : {
            sentence: 'c1 has stopped sending',
            at: cluster.delivered(({ node }) => node === 'c1').at(-1),
            advice: `Send the state in every round. ${OWN_PACE}`,
          },
  });
}

export const steadyCounts = labTest<Crdts>({
  id: 'A18',
  title: 'a count spreads while further counts or messages keep coming',
  reading: CONVERGENCE,
  guide: `First make A8 pass. ${OWN_PACE}`,
  run: async (subject) => {
    const cluster = replicas(subject, { counter: 2 }, [updatesAreLocal]);
    await ask(cluster, 'c2', count(5));
    const isMet = (): boolean => countAt(cluster, 'c2') > 5;
    await expectMeanwhile(cluster, { c1: count(1) }, isMet, 'c2 shows no count of c1');
    await expectToSendBetweenMessages(replicas(subject, { counter: 3 }, [updatesAreLocal]));
  },
});

export const steadyDeltas = labTest<Crdts>({
  id: 'C18',
  title: 'a delta spreads while further updates keep coming',
  reading: INTERVALS,
  guide: `First make C3 pass. ${OWN_PACE}`,
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 2 }, setRules);
    const isMet = (): boolean => {
      const value = shownBy(cluster, 'd2')?.data?.value;
      return Array.isArray(value) && value.includes('milk');
    };
    await expectMeanwhile(cluster, { d1: add('milk') }, isMet, 'd2 lacks the milk that d1 added');
  },
});

export const steadyPhone = labTest<Crdts>({
  id: 'D20',
  title: 'a phone hands a count off while it goes on counting',
  reading: HANDOFF,
  guide: `First make D1 pass. ${OWN_PACE}`,
  run: async (subject) => {
    const cluster = replicas(subject, CHAIN, invariants);
    const isMet = (): boolean => countAt(cluster, 'h1') > 0;
    await expectMeanwhile(cluster, { p1: count(1) }, isMet, 'h1 shows no count of p1');
  },
});

export const steadyWrites = labTest<Crdts>({
  id: 'F14',
  title: 'a write commits while further writes keep coming',
  reading: COMMITMENT,
  guide: `First make F3 pass. ${OWN_PACE}`,
  run: async (subject) => {
    const cluster = replicas(subject, { todo: 2 }, todoRules);
    const { id } = await ask(cluster, 't2', plan('call', 8));
    await expectMeanwhile(
      cluster,
      { t1: plan('shop', 9), t2: plan('cook', 10) },
      () => listedBy(cluster, 't2')?.data.committed.includes(id) === true,
      'the first write of t2 is not committed at t2',
    );
  },
});
