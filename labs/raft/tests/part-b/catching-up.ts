// Scenes of part B in which a follower has to catch up (§5.3).

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS, leaderOf, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { replicate } from '../entries.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

const underLoad = labTest<Raft>({
  id: 'B18',
  title: 'a follower that missed an entry catches up while new commands keep coming',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'When a refusal arrives, the leader may have sent later entries already. It must go back all the same, and send the missing entry again.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      network: { delayMs: 10 },
      invariants: contractInvariants,
    });
    const leader = await agreeOn(cluster, put('x', 'first'));
    const [follower = '', other = ''] = except(cluster, leader);
    const missed = put('x', 'missed');
    lose(cluster, { to: follower });
    await replicate(cluster, leader, missed, [other]);
    cluster.heal();
    const hasIt = (): boolean => Chronicle.of(cluster).appliersOf(missed).has(follower);
    for (let number = 0; number < 80 && !hasIt(); number++) {
      propose(cluster, latestLeader(cluster) ?? leader, put('x', number));
      await cluster.runFor(15);
    }
    cluster.expect(
      hasIt(),
      `${follower} missed ${told(missed)}. For more than a second, commands kept coming and nothing was lost, and it has still not applied that entry`,
      cluster.delivered(({ from }) => from === follower).at(-1),
    );
    for (const { event, message: request } of cluster.delivered()) {
      if (request.kind !== 'AppendEntries') continue;
      const end = request.prevLogIndex + request.entries.length;
      const reply = cluster.sent((act) => act.event === event).at(-1);
      if (reply?.message.kind !== 'AppendEntriesReply' || !reply.message.success) continue;
      cluster.expect(
        reply.message.matchIndex >= end,
        `${reply.node} accepted entries up to index ${end}, and replied with matchIndex ${reply.message.matchIndex}`,
        reply,
        'matchIndex is prevLogIndex plus the number of entries in the message.',
      );
    }
  },
});

const anUnknownTerm = labTest<Raft>({
  id: 'B19',
  title: 'a leader skips the conflicting entries of a term that its own log does not have',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3, its last paragraphs' },
  guide:
    'A refusal names the first index of the conflicting term in conflictIndex. If the leader has no entry of that term, it goes back to that index.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await cluster.runUntil(() => latestLeader(cluster) !== undefined, {
      withinMs: LEADER_WITHIN_MS,
      what: 'a server is elected',
    });
    const old = latestLeader(cluster) ?? '';
    const rest = except(cluster, old);
    cutOff(cluster, old);
    for (let number = 0; number < 30; number++) propose(cluster, old, put('x', `lost ${number}`));
    const next = await leaderOf(cluster, { among: rest });
    for (let number = 0; number < 30; number++) propose(cluster, next, put('x', number));
    const last = await agreeOn(cluster, put('x', 'kept'), { by: rest });
    // The third server is elected, and first tries the end of its own log.
    cluster.heal();
    cutOff(cluster, last);
    await agreeOn(cluster, put('x', 'the end'), { by: except(cluster, last) });
    const refusals = cluster.sent(
      ({ node, message }) =>
        node === old && message.kind === 'AppendEntriesReply' && !message.success,
    );
    cluster.expect(
      refusals.length <= 20,
      `${old} had thirty entries of a term that the leader's log lacks, and refused AppendEntries ${refusals.length} times until they agreed`,
      refusals[20],
    );
  },
});

export const catchingUp: readonly LabTest[] = [underLoad, anUnknownTerm];
