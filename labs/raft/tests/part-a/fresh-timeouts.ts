// A scene of part A: a server stands for election again and again, each time after a different wait.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS } from '../../given.ts';
import { shortTimeout } from '../causes/timeout-ranges.ts';
import { electionInvariants } from '../invariants.ts';
import { nextSent } from '../next-message.ts';
import { raftCluster, scatter } from '../raft-cluster.ts';

/** So many draws are not all the same by chance, even if a server counts coarse ticks. */
const TIMEOUTS = 20;

export const freshTimeouts = labTest<Raft>({
  id: 'A20',
  title: 'a server draws a new timeout for each election, waits for it, and never gives up',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.2' },
  guide:
    'Draw a random time whenever you set the election timer, not once in onStart. Two servers that have drawn nearly the same time would split the vote again and again.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: electionInvariants });
    scatter(cluster);
    await nextSent(cluster, 's1', 'RequestVote', 's1, which hears nobody, asks for votes');
    await cluster.runFor(TIMEOUTS * ELECTION_TIMEOUT_MAX_MS);
    const requests = cluster.sent(
      ({ node, to, message }) => node === 's1' && to === 's2' && message.kind === 'RequestVote',
    );
    const waitsMs = requests.slice(1).map(({ atMs }, at) => atMs - (requests[at]?.atMs ?? 0));
    const last = cluster.sent(({ node }) => node === 's1').at(-1);
    const silenceMs = cluster.nowMs - (last?.atMs ?? 0);
    cluster.expect(
      silenceMs <= 2 * ELECTION_TIMEOUT_MAX_MS,
      `s1 hears no leader, and has not asked for votes in the last ${Math.round(silenceMs)} ms`,
      last,
      'A candidate sets its election timer again with each election, to at most ELECTION_TIMEOUT_MAX_MS, however many have failed. The network may heal at any time.',
    );
    const short = shortTimeout(cluster);
    if (short !== undefined) cluster.expect(false, short.sentence, short.at, short.advice);
    // A few waits may be equal by chance.
    if (waitsMs.length < TIMEOUTS / 2) return;
    const longestMs = Math.max(...waitsMs);
    // A candidate may repeat its request at a fixed interval. That hides its timeouts.
    if (longestMs < ELECTION_TIMEOUT_MIN_MS) return;
    cluster.expect(
      longestMs - Math.min(...waitsMs) >= 1,
      `s1 asked for votes ${requests.length} times, and waited ${Math.round(longestMs)} ms each time`,
      requests.at(-1),
    );
  },
});
