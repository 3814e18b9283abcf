// Scenes of part E1 in which a leader has to step down in its own term.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { firstActAsFollower } from '../causes/evidence.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';

const NOTICED_WITHIN_MS = 5 * ELECTION_TIMEOUT_MAX_MS;

export const standsAfterCheckQuorum = labTest<Raft>({
  id: 'E1.12',
  title: 'a leader that has lost its majority stands for election again',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'Set the election timer when CheckQuorum makes you a follower. Do not wait for a message of a later term: none may come.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [near = '', far = ''] = except(cluster, old);
    scatter(cluster);
    // With this entry, the old leader refuses its vote to both others.
    const waiting = propose(cluster, old, put('x', 2));
    const untilMs = cluster.nowMs + 4 * ELECTION_TIMEOUT_MAX_MS;
    while (!waiting.answered && cluster.nowMs < untilMs) await cluster.runFor(HEARTBEAT_MS);
    const asked = propose(cluster, old, put('y', 1));
    await cluster.runFor(Math.max(1, untilMs - cluster.nowMs));
    cluster.expect(
      asked.response?.kind !== 'not-leader' || asked.response.leader !== old,
      `${old} has lost its majority and stepped down. It answers 'not-leader', and names itself as the leader`,
      asked,
      'Forget the leader whenever you step down, also if the term stays the same.',
    );
    cluster.heal();
    cutOff(cluster, far);
    const before = cluster.eventCount;
    await cluster.runUntil(() => cluster.outputs('elected').some(({ event }) => event > before), {
      withinMs: LEADER_WITHIN_MS,
      what: `${old}, which has stepped down and has a longer log than ${near}, is elected again`,
      cause: () => {
        const hasStood = cluster
          .sent(({ node, event }) => node === old && event > before)
          .some(({ message }) => message.kind === 'RequestVote');
        const at = firstActAsFollower(cluster, old);
        if (hasStood || at === undefined) return undefined;
        return { sentence: `${old} sends no heartbeats, and asks for no votes`, at };
      },
    });
    const again = await agreeOn(cluster, put('x', 3), { by: [old, near] });
    scatter(cluster);
    await expectStepDown(
      cluster,
      again,
      'was elected after an earlier loss of the majority, and has heard nobody',
      'CheckQuorum holds in every term. Start it anew after each election, with no follower heard yet.',
    );
    await hearHalf(raftCluster(subject, { servers: 4, invariants: contractInvariants }));
  },
});

async function hearHalf(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [near = ''] = except(cluster, leader);
  cutOff(cluster, leader, near);
  await expectStepDown(
    cluster,
    leader,
    `is one of four servers, and has heard only ${near}`,
    'Half of the servers are no majority. In CheckQuorum, compare the leader and the followers that it has heard with majority(…).',
  );
}

/** A leader that steps down answers its waiting command. */
async function expectStepDown(
  cluster: RaftCluster,
  leader: NodeId,
  story: string,
  advice: string,
): Promise<void> {
  const waiting = propose(cluster, leader, put('y', 2));
  const untilMs = cluster.nowMs + NOTICED_WITHIN_MS;
  while (!waiting.answered && cluster.nowMs < untilMs) await cluster.runFor(HEARTBEAT_MS);
  cluster.expect(
    waiting.answered,
    `${leader} ${story} for ${NOTICED_WITHIN_MS} ms. It has not stepped down and answered its command`,
    waiting,
    advice,
  );
}
