// A scene of part E1: no pre-vote of a server is answered for over a minute.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';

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
  },
});
