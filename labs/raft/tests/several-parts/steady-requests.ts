// Scenes of parts B, E1, E3 and F2: a timer has to fire while requests keep coming.

import { answeredUnderLoad, labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft, Request } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { noElection } from '../causes/election-causes.ts';
import { endlessPatience } from '../causes/pre-vote-steps.ts';
import { missingStepDown } from '../causes/quorum-steps.ts';
import { agreeOn, latestLeader, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const EVERY_MS = HEARTBEAT_MS;

const proposal = (count: number): Request => ({ kind: 'propose', command: put('y', count) });

/** The requests go on for longer than a scene waits for an election. */
function keepAsking(
  cluster: RaftCluster,
  server: NodeId,
  request: (count: number) => Request,
): void {
  for (let count = 1; count * EVERY_MS <= LEADER_WITHIN_MS; count++)
    cluster.request(server, request(count), { atMs: cluster.nowMs + count * EVERY_MS });
}

export const busyFollowers = labTest<Raft>({
  id: 'B40',
  title: 'followers elect a leader while requests keep coming',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'First make A3 pass. A request is no sign of a leader, so it must not set the election timer anew.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const rest = except(cluster, old);
    cutOff(cluster, old);
    for (const server of rest) keepAsking(cluster, server, proposal);
    const since = cluster.eventCount;
    await cluster.runUntil(() => latestLeader(cluster) !== old, {
      withinMs: LEADER_WITHIN_MS,
      what: `with ${old} cut off, one of the others is elected. Each of them gets a command every ${EVERY_MS} ms`,
      cause: () => {
        const at = cluster.acts.find(({ kind, event }) => kind === 'requested' && event > since);
        const hasStood = cluster
          .sent(({ node, event }) => rest.includes(node) && event > since)
          .some(({ message }) => message.kind === 'RequestVote');
        if (hasStood || at === undefined) return noElection(cluster, rest);
        return { sentence: `Neither ${rest.join(' nor ')} has asked for votes`, at };
      },
    });
  },
});

/** @param name what the leader is asked for, as a sentence names it */
async function deposeABusyLeader(
  cluster: RaftCluster,
  name: string,
  request: (count: number) => Request,
): Promise<void> {
  const deaf = await agreeOn(cluster, put('x', 1));
  const rest = except(cluster, deaf);
  for (const server of rest) cluster.cutOneWay(server, deaf);
  keepAsking(cluster, deaf, request);
  await cluster.runUntil(() => latestLeader(cluster) !== deaf, {
    withinMs: LEADER_WITHIN_MS,
    what: `${deaf}, which hears nobody and gets ${name} every ${EVERY_MS} ms, steps down, and another server is elected`,
    cause: () => {
      const step = missingStepDown(cluster);
      // The advice of that step is for a leader without CheckQuorum.
      if (step !== undefined) return { sentence: step.sentence, at: step.at };
      return endlessPatience(cluster) ?? noElection(cluster, rest);
    },
  });
}

export const aBusyLeader = labTest<Raft>({
  id: 'E1.18',
  title: 'a leader that hears nobody steps down while commands keep coming',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'First make E1.3 pass. A command, or the AppendEntries that it causes, must not put off the next check of the majority.',
  run: (subject) => deposeABusyLeader(raftCluster(subject, { invariants }), 'a command', proposal),
});

export const aBusyTransfer = labTest<Raft>({
  id: 'E3.16',
  title: 'a leader gives a transfer up while commands keep coming',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'First make E3.6 pass. Set the timer of a transfer once, when its request arrives. A command that you turn away must not set it anew.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [to = ''] = except(cluster, leader);
    lose(cluster, { message: 'TimeoutNow' });
    await answeredUnderLoad(cluster, cluster.request(leader, { kind: 'transfer-leadership', to }), {
      request: proposal,
      everyMs: EVERY_MS,
      withinMs: 4 * ELECTION_TIMEOUT_MAX_MS,
      situation: `That request is a transfer to ${to}, and every TimeoutNow is lost`,
    });
  },
});

export const aLeaderBusyWithReads = labTest<Raft>({
  id: 'F2.33',
  title: 'a leader that hears nobody steps down while reads keep coming',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'First make E1.3 pass. A read, or the round of heartbeats that it begins, must not put off the next check of the majority.',
  run: (subject) =>
    deposeABusyLeader(raftCluster(subject, { invariants }), 'a read', () => ({
      kind: 'read',
      key: 'x',
      by: 'index',
    })),
});
