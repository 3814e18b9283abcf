// Parts A, C, D and F: a partition outlasts the patience of a node that gives up or slows down.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, SETTLE_MS } from '../../given.ts';
import { runWithAlternateLoss } from '../alternate-loss.ts';
import { CHAIN, invariants, runToMessage } from '../handoff-rules.ts';
import { labelOf } from '../labels.ts';
import { expectLostDeltaToArrive } from '../part-c/broken-buffer.ts';
import { expectEveryDeltaToArrive } from '../part-c/long-buffer.ts';
import { CONVERGENCE, HANDOFF, INTERVALS, LABELS } from '../readings.ts';
import { ask, expectSettled, fail, replicas, type Replicas, settle, shownBy } from '../replicas.ts';
import { updatesAreLocal, wrongCount, wrongSet } from '../rules.ts';
import { setRules } from '../set-replicas.ts';
import { add, count, told } from '../specifications.ts';
import { plan, todoRules } from '../todo-rules.ts';

/** More than a minute. By then, even a pause that grows by GOSSIP_MS in each round is longer than SETTLE_MS. */
const LONG_MS = 64_000;
/** More than the usual limits of a buffer or a message: 64, 100 and 128. */
const MANY_ADDS = 140;
const KEEP_SENDING =
  'A partition may last for any time, so never give up on a peer, and keep the pause between two rounds short.';

/** Heals just after a lost message of the node, so that a whole pause passes before its next one. */
async function healAfterRound(cluster: Replicas, node: NodeId): Promise<void> {
  const [since, endMs] = [cluster.eventCount, cluster.nowMs + 2 * SETTLE_MS];
  const hasSent = (): boolean =>
    (cluster.acts.findLast((act) => act.kind === 'sent' && act.node === node)?.event ?? 0) > since;
  while (!hasSent() && cluster.nowMs < endMs) await cluster.runFor(GOSSIP_MS / 2);
  await cluster.runFor(GOSSIP_MS / 2);
  cluster.heal();
}

/** Among three replicas, two fixed neighbours are all peers. So this needs four. */
async function expectOneLinkToDo(cluster: Replicas, peer: NodeId): Promise<void> {
  cluster.partition(
    ['c1', peer],
    cluster.nodes.filter((node) => node !== 'c1' && node !== peer),
  );
  await ask(cluster, 'c1', count(5));
  await cluster.runFor(SETTLE_MS);
  const at = shownBy(cluster, peer);
  if (at?.data?.value !== 5)
    fail(cluster, {
      sentence: `${peer} shows ${told(at?.data?.value)} instead of 5: c1 counted 5, and of its three peers it can reach only ${peer}`,
      at,
      advice:
        'Send the state to every peer, not only to fixed neighbours. Any link may be the only one that works.',
    });
}

export const countersApart = labTest<Crdts>({
  id: 'A14',
  title: 'counters agree soon after a long partition, and over any single link',
  reading: CONVERGENCE,
  guide: `First make A8 pass. ${KEEP_SENDING}`,
  run: async (subject) => {
    const cluster = replicas(subject, { counter: 2 }, [updatesAreLocal]);
    cluster.partition(['c1'], ['c2']);
    await ask(cluster, 'c1', count(5));
    await cluster.runFor(LONG_MS);
    await healAfterRound(cluster, 'c1');
    await settle(cluster, wrongCount);
    for (const peer of ['c2', 'c3', 'c4'])
      await expectOneLinkToDo(replicas(subject, { counter: 4 }, [updatesAreLocal]), peer);
  },
});

export const deltasApart = labTest<Crdts>({
  id: 'C16',
  title: 'all deltas of a long partition arrive',
  reading: INTERVALS,
  guide: `First make C3 pass. A message must contain every delta that its number stands for, and one delta in each round is too slow. If you limit the buffer, send the whole state to a peer that lacks a dropped delta. ${KEEP_SENDING}`,
  run: async (subject) => {
    const cluster = replicas(subject, { delta: 2 }, setRules);
    cluster.partition(['d1'], ['d2']);
    await ask(cluster, 'd1', add('milk'));
    await cluster.runFor(LONG_MS);
    await healAfterRound(cluster, 'd1');
    await expectSettled(
      cluster,
      ['milk'],
      `d1 added it, and was cut off for more than ${LONG_MS} ms`,
    );
    cluster.partition(['d1'], ['d2']);
    for (let item = 1; item <= MANY_ADDS; item++) await ask(cluster, 'd1', add(`item${item}`));
    cluster.heal();
    await runWithAlternateLoss(cluster, 'd1', 'd2');
    await settle(cluster, wrongSet);
    await expectEveryDeltaToArrive(replicas(subject, { delta: 3 }, [updatesAreLocal]));
    await expectLostDeltaToArrive(replicas(subject, { delta: 2 }, [updatesAreLocal]));
  },
});

export const phoneApart = labTest<Crdts>({
  id: 'D16',
  title: 'a phone hands its count off after a long partition',
  reading: HANDOFF,
  guide: `First make D1 pass. ${KEEP_SENDING} A slot never expires: only a token or the source clock ends it. Nor does a token: only a state of its destination ends it.`,
  run: async (subject) => {
    const cluster = replicas(subject, CHAIN, invariants);
    await ask(cluster, 'p1', count(1));
    // The phone has made its token by now, and sends it in its next round.
    await runToMessage(cluster, 'p1', 2);
    cluster.partition(['p1'], ['g1'], ['h1']);
    await cluster.runFor(LONG_MS);
    cluster.heal();
    await settle(cluster, wrongCount);
  },
});

export const devicesApart = labTest<Crdts>({
  id: 'F11',
  title: 'a request with a label waits through a long partition',
  reading: LABELS,
  guide: `First make F5 pass. A request waits for the writes of its label without a time limit. ${KEEP_SENDING}`,
  run: async (subject) => {
    const cluster = replicas(subject, { todo: 2 }, todoRules);
    cluster.partition(['t1'], ['t2']);
    const after = await labelOf(cluster, 't1', plan('shop', 9));
    const read = cluster.request('t2', { kind: 'read', after });
    await cluster.runFor(LONG_MS);
    cluster.expect(
      !read.answered,
      't2 answered without the write that plans shop, although the label of the request stands for that write',
      read,
    );
    cluster.heal();
    await cluster.runUntil(() => read.answered, {
      withinMs: SETTLE_MS,
      what: 't2 gets the write of the label, and answers',
    });
  },
});
