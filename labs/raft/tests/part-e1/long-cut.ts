// Scenes of part E1 in which no pre-vote of a server is answered.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** This outlasts a limit of one minute. */
const ALONE_MS = 65_000;

export const aLongCut = labTest<Raft>({
  id: 'E1.16',
  title: 'a server that is alone for a minute keeps its term',
  reading: { work: 'ongaro-2014', section: '§9.6' },
  guide:
    'Begin an election only when a majority has granted your pre-vote, however many rounds have failed. A later term would depose the leader when you reach it again.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants, maxEvents: 400_000 });
    const [alone = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
    // The server cannot tell these crashes from a cut, and they save events.
    for (const server of except(cluster, alone)) cluster.crash(server);
    const sinceMs = cluster.nowMs;
    await cluster.runFor(ALONE_MS);
    const [call] = cluster.sent(
      ({ message, atMs }) => atMs > sinceMs && message.kind === 'RequestVote' && !message.preVote,
    );
    cluster.expect(
      call === undefined,
      `${alone} began an election after it had heard no other server for ${Math.round((call?.atMs ?? 0) - sinceMs)} ms: no majority had granted its pre-vote`,
      call,
    );
    await leaveALeaderAlone(raftCluster(subject, { invariants: contractInvariants }));
  },
});

/** This server has had the votes of a majority before. */
async function leaveALeaderAlone(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  for (const server of except(cluster, leader)) cluster.crash(server);
  const since = cluster.eventCount;
  await cluster.runFor(5 * ELECTION_TIMEOUT_MAX_MS);
  const [call] = cluster.sent(
    ({ message, event }) => event > since && message.kind === 'RequestVote' && !message.preVote,
  );
  cluster.expect(
    call === undefined,
    `${leader} lost its majority, stepped down, and began an election, though nobody had granted it a pre-vote for that term`,
    call,
    'A former leader asks for pre-votes like every server. Count them anew: the votes of an earlier election do not count.',
  );
}
