// Scenes of part F2 in which a leader's store lacks a write that another leader has applied.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { get, put } from '../commands.ts';
import { msUntil } from '../held-requests.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { EACH_TERM_COMMITS_ANEW, formerLeader } from '../reigns.ts';

/** Short, so that an election and a write fit into a lease. */
const DELAY_MS = 1;

/** Longer than a leader needs to give up two transfers. */
const LATE_MS = 3 * ELECTION_TIMEOUT_MAX_MS;
/** This outlasts a limit of 30 seconds. */
const VERY_LATE_MS = 35_000;

/** Long enough for a client to try each of three servers. */
const SEARCH_MS = 5 * ELECTION_TIMEOUT_MAX_MS;

/** How late TimeoutNow is, and whether the leader is asked for another transfer meanwhile. */
const TRANSFERS = [
  { lateMs: VERY_LATE_MS, triesAnother: false },
  { lateMs: LATE_MS, triesAnother: true },
  // The old leader still waits for this transfer when the reads arrive.
  { lateMs: 1, triesAnother: false },
] as const;

const NO_LEASE_FOR_CLIENTS =
  "A ClientRead follows the same rules as the request 'read'. From the moment at which you send TimeoutNow, neither gets a lease: not while the transfer is under way, and not after you have given it up.";

/** Reads by lease at a leader that does not know of x ← new: first by a request, then through a client. */
async function expectNoOldValue(cluster: RaftCluster, old: NodeId, story: string): Promise<void> {
  const read = { kind: 'read', key: 'x', by: 'lease' } as const;
  const began = cluster.eventCount;
  const direct = cluster.request(old, read);
  const ofClient = cluster.request('c1', read);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.expect(
    direct.response?.kind !== 'applied' || direct.response.result === 'new',
    `${story}, ${old} answered a read by lease with ${JSON.stringify(direct.response)}`,
    direct,
  );
  const [reply] = sentIn(actsOf(cluster, old, began), 'ClientReply');
  cluster.expect(
    reply === undefined || !ofClient.answered || reply.message.result === 'new',
    `${story}, ${old} answered c1's read by lease with '${reply?.message.result}'`,
    reply,
    NO_LEASE_FOR_CLIENTS,
  );
}

const aTargetCatchesUp = labTest<Raft>({
  id: 'F2.29',
  title:
    'TimeoutNow ends the lease at once, also for clients and if it waits for its target to catch up',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'Give up the lease wherever you send TimeoutNow, also in the handler of a reply, and not only when the transfer ends. Only your next election brings it back: neither a wait nor a later transfer does.',
  run: async (subject) => {
    for (const { lateMs, triesAnother } of TRANSFERS) {
      const cluster = raftCluster(subject, {
        clients: 1,
        network: { delayMs: DELAY_MS },
        invariants: contractInvariants,
        maxEvents: 400_000,
      });
      // The client finds the leader, and will ask it first.
      await getDone(cluster, 'c1', put('y', 0));
      const old = await agreeOn(cluster, put('x', 'old'));
      const [target = '', other = ''] = except(cluster, old);
      const late = { message: 'TimeoutNow', verdict: 'delay', byMs: lateMs } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...late });
      // The leader never learns that the other follower has caught up.
      lose(cluster, { from: other, to: old });
      propose(cluster, old, put('y', 1));
      cluster.request(old, { kind: 'transfer-leadership', to: target });
      const what = `${old} brings ${target} up to date, and sends TimeoutNow`;
      const order = await nextSent(cluster, old, 'TimeoutNow', what);
      if (triesAnother) {
        await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
        cluster.request(old, { kind: 'transfer-leadership', to: other });
      }
      await cluster.runFor(msUntil(cluster, order.atMs + lateMs));
      lose(cluster, { from: target, to: old });
      const next = await agreeOn(cluster, put('x', 'new'), {
        by: [target],
        among: [target, other],
      });
      const meanwhile = triesAnother
        ? `, and was later asked to hand over to ${other}`
        : `, which took ${lateMs + DELAY_MS} ms`;
      const story = `${old} sent TimeoutNow to ${target} (#${order.event})${meanwhile}. After ${next} was elected and had committed x ← new`;
      await expectNoOldValue(cluster, old, story);
    }
  },
});

const aClientAsksANewLeader = labTest<Raft>({
  id: 'F2.30',
  title: "a client's read waits for a new leader's first commit, also after a snapshot",
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Every read waits until termAt(log, commitIndex) is currentTerm: a ClientRead too, and also when the snapshot has the entry at commitIndex.',
  run: async (subject) => {
    for (const past of ['none', 'a snapshot', 'a term as leader']) {
      const isCompacted = past === 'a snapshot';
      const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
      const former = past === 'a term as leader' ? await formerLeader(cluster) : '';
      const old = await agreeOn(cluster, put('x', 1));
      const [behind = ''] = except(cluster, old, former);
      const [next = ''] = except(cluster, old, behind);
      cutOff(cluster, behind);
      await agreeOn(cluster, put('x', 2), { by: [old] });
      // The next leader does not learn that x ← 2 is committed.
      cutOff(cluster, old);
      cluster.crash(old);
      await cluster.runFor(10);
      if (isCompacted) await ask(cluster, next, { kind: 'take-snapshot' });
      cluster.heal();
      // The read arrives right after the election. A refusal confirms its round before anything is committed.
      const noElection = { message: 'RequestVote', verdict: 'drop', forMs: SEARCH_MS } as const;
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...noElection });
      for (const server of [behind, next]) holdLink(cluster, 'c1', server);
      const asked = cluster.request('c1', { kind: 'read', key: 'x', by: 'index' });
      await cluster.runFor(SEARCH_MS);
      await nextSent(cluster, next, 'AppendEntries', `${next} is elected, and sends AppendEntries`);
      cluster.heal();
      const result = await doneWith(cluster, asked, get('x'));
      const [reply] = cluster.sent(({ message }) => message.kind === 'ClientReply');
      cluster.expect(
        result === '2',
        `${old} applied x ← 2 and crashed. Then ${next} ${isCompacted ? 'took a snapshot and ' : ''}was elected, and c1 read '${result}'`,
        reply ?? asked,
        next === former ? EACH_TERM_COMMITS_ANEW : undefined,
      );
    }
  },
});

export const staleStores: readonly LabTest[] = [aTargetCatchesUp, aClientAsksANewLeader];
