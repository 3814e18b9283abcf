// Tests of part B that each look for one kind of mistake, in scenes where it is likely to show (§5.3, §5.4).

import { clusterProperty, labTest, type LabTest, requests, rules, scene } from '@netsplit/harness';
import fc from 'fast-check';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, allFollowOne, askEverybody, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { whoHearsOrVotesWaits } from '../election-timers.ts';
import { safetyInvariants } from '../invariants.ts';
import { aLeaderWasReplaced, anEntryWasOverwritten, anOldAppendEntriesArrived } from '../needs.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { gone, loseLeaders, reaches } from '../steering.ts';

const lateMessages = clusterProperty<Raft>({
  id: 'B12',
  title: 'AppendEntries and their answers that are late, or come twice, undo nothing',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, AppendEntries RPC' },
  guide:
    'A late message says what was true once. A follower deletes only what conflicts, and sets its election timer anew. A leader learns ' +
    'from an answer what the answer itself says, and never that a follower has less than before.',
  violates: 'an entry that is committed is in the logs of all later leaders',
  scene: scene<Raft>({
    nodes: { server: 3 },
    network: { delayMs: [1, 20] },
    workload: requests<Raft>({
      to: 'server',
      request: fc.nat(999).map((value) => ({ kind: 'propose', command: put('x', value) })),
    }),
    operations: [4, 12],
    withinMs: 900,
    faults: [
      rules({
        messages: ['AppendEntries', 'AppendEntriesReply'],
        verdicts: ['delay', 'drop'],
        nth: 3,
        byMs: [20, 400],
        forMs: [100, 600],
      }),
      rules({ messages: ['AppendEntries'], verdicts: ['duplicate'], nth: 0, forMs: [200, 1200] }),
    ],
    maxFaults: 12,
  }),
  invariants: [...safetyInvariants, whoHearsOrVotesWaits],
  prepare: askEverybody,
  liveness: allFollowOne,
  check: async (cluster) => {
    await agreeOn(cluster, put('x', 'the last value'));
  },
  needs: [anOldAppendEntriesArrived],
});

const leadersThatAreCutOff = clusterProperty<Raft>({
  id: 'B13',
  title: 'leaders that are cut off just after they took a command never make the others disagree',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4' },
  guide:
    'This scene looks for Figures 7 and 8 by itself. Which entry was taken for committed, in which term was it made, and which term ' +
    'was it when it was counted?',
  violates: 'an entry that is committed is in the logs of all later leaders',
  scene: scene<Raft>({
    nodes: { server: 5 },
    network: { delayMs: [1, 10] },
    workload: reaches,
    operations: [4, 7],
    withinMs: 1,
    faults: [],
  }),
  invariants: safetyInvariants,
  check: (cluster, sceneCase) =>
    loseLeaders(cluster, sceneCase, {
      lose: (_, leader, reached) => {
        const cut = gone(cluster, leader, reached);
        cluster.partition(except(cluster, ...cut), ...cut.map((server) => [server]));
      },
      findAgain: () => {
        cluster.heal();
      },
    }),
  needs: [aLeaderWasReplaced, anEntryWasOverwritten],
});

const whoRefusesHearsItsLeader = labTest<Raft>({
  id: 'B15',
  title:
    'a follower that lacks entries, and refuses what comes after them, hears its leader all the same',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'Any AppendEntries of the leader of your term sets the election timer anew, whatever you answer. So set it before you look at ' +
    'prevLogIndex.',
  run: async (subject) => {
    const invariants = [...safetyInvariants, whoHearsOrVotesWaits];
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = '', other = ''] = except(cluster, leader);
    await cluster.runFor(2 * HEARTBEAT_MS);
    // One AppendEntries with an entry is lost. The follower's refusals are lost, too, so the leader does not learn that
    // the entry is missing.
    const path = { message: 'AppendEntries', from: leader, to: follower } as const;
    cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...path, nth: 1, verdict: 'drop' });
    cluster.cutOneWay(follower, leader);
    await agreeOn(cluster, put('x', 2), { by: [leader, other] });
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    cluster.heal();
    await agreeOn(cluster, put('x', 3));
    await refuseForAConflict(raftCluster(subject, { servers: 5, invariants }));
  },
});

/** The follower has an entry of another term at prevLogIndex, and its refusals are lost. */
async function refuseForAConflict(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  cutOff(cluster, old);
  for (let count = 0; count < 10; count++) propose(cluster, old, put('lost', count));
  const second = await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
  // The third leader begins among the lost entries.
  cutOff(cluster, second);
  await agreeOn(cluster, put('x', 3), { by: except(cluster, old, second) });
  cluster.heal();
  cutOff(cluster, second);
  lose(cluster, { from: old });
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
}

export const logProperties: readonly LabTest[] = [
  lateMessages,
  leadersThatAreCutOff,
  whoRefusesHearsItsLeader,
];
