// Scenes of part F2 in which a leader's store lacks a write that another leader has applied.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { doneWith } from '../client-scenes.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { get, put } from '../commands.ts';
import { msUntil } from '../held-requests.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

/** Longer than a leader needs to give up two transfers. */
const LATE_MS = 3 * ELECTION_TIMEOUT_MAX_MS;
/** This outlasts a limit of 30 seconds. */
const VERY_LATE_MS = 35_000;

/** Long enough for a client to try each of three servers. */
const SEARCH_MS = 5 * ELECTION_TIMEOUT_MAX_MS;

const aTargetCatchesUp = labTest<Raft>({
  id: 'F2.29',
  title: 'a TimeoutNow that waits for its target to catch up ends the lease, too',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'Give up the lease wherever you send TimeoutNow, also in the handler of a reply. Only your next election brings it back: neither a wait nor a later transfer does.',
  run: async (subject) => {
    for (const triesAnother of [false, true]) {
      const lateMs = triesAnother ? LATE_MS : VERY_LATE_MS;
      const network = { delayMs: 1 };
      const cluster = raftCluster(subject, {
        network,
        invariants: contractInvariants,
        maxEvents: 400_000,
      });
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
      await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
      if (triesAnother) cluster.request(old, { kind: 'transfer-leadership', to: other });
      await cluster.runFor(msUntil(cluster, order.atMs + lateMs));
      lose(cluster, { to: old });
      const next = await agreeOn(cluster, put('x', 'new'), {
        by: [target],
        among: [target, other],
      });
      const read = cluster.request(old, { kind: 'read', key: 'x', by: 'lease' });
      await cluster.runFor(HEARTBEAT_MS);
      const meanwhile = triesAnother
        ? `, and was later asked to hand over to ${other}`
        : `, which took ${lateMs} ms`;
      cluster.expect(
        read.response?.kind !== 'applied' || read.response.result === 'new',
        `${old} sent TimeoutNow to ${target} (#${order.event})${meanwhile}. After ${next} was elected and had committed x ← new, ${old} answered a read by lease with ${JSON.stringify(read.response)}`,
        read,
      );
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
    for (const isCompacted of [false, true]) {
      const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
      const old = await agreeOn(cluster, put('x', 1));
      const [behind = '', next = ''] = except(cluster, old);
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
      );
    }
  },
});

export const staleStores: readonly LabTest[] = [aTargetCatchesUp, aClientAsksANewLeader];
