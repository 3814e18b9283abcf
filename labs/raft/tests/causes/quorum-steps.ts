// Finds a leader that is wrong about its majority (CheckQuorum, part E1).

import type { NodeId } from '@netsplit/simulator';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS, majority } from '../../given.ts';
import { Chronicle, type Reign } from '../chronicle.ts';
import { type RaftCluster, serversOf } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn, type StepCheck, type WrongStep } from './steps.ts';

/** A leader that looks once in an election timeout has noticed after two of them. The third is slack. */
const NOTICED_WITHIN_MS = 3 * ELECTION_TIMEOUT_MAX_MS;

/** A leader, and the servers whose replies have reached it in a span of time. */
function heardBy(cluster: RaftCluster, leader: NodeId, fromMs: number, toMs: number): NodeId[] {
  const replies = gotIn(actsOf(cluster, leader), 'AppendEntriesReply').filter(
    ({ atMs }) => atMs >= fromMs && atMs <= toMs,
  );
  return [...new Set([leader, ...replies.map(({ from }) => from)])];
}

/** The first leader ends its heartbeats, although a majority answers and no message has a later term. */
export function needlessStepDown(cluster: RaftCluster): StepCheck {
  const [reign] = Chronicle.of(cluster).reigns;
  if (reign === undefined) return () => undefined;
  const { leader, term } = reign;
  const own = actsOf(cluster, leader, reign.election.event);
  const at = sentIn(own, 'AppendEntries').findLast(({ message }) => message.term === term);
  if (at === undefined) return () => undefined;
  const dueMs = at.atMs + 2 * HEARTBEAT_MS;
  const heard = heardBy(cluster, leader, at.atMs - HEARTBEAT_MS, at.atMs);
  const isExcused =
    heard.length < majority(serversOf(cluster).length) ||
    cluster.faults.some((fault) => 'node' in fault && fault.node === leader) ||
    own.acts.some(
      (act) =>
        act.atMs <= dueMs &&
        (act.kind === 'crashed' ||
          (act.kind === 'delivered' && 'term' in act.message && act.message.term > term)),
    );
  return ({ atMs }) =>
    isExcused || atMs <= dueMs
      ? undefined
      : {
          sentence: `${leader} sent its last heartbeat of term ${term}, although ${heard.slice(1).join(' and ')} had just replied, and no message had a later term`,
          at,
          advice:
            'Note each follower that replies. A leader steps down only if these followers and the leader itself are no majority, after a whole election timeout. Until then it sends heartbeats.',
        };
}

/** A leader that still sends heartbeats, long after the last replies of a majority. */
export function missingStepDown(cluster: RaftCluster): WrongStep | undefined {
  return Chronicle.of(cluster)
    .reigns.map((reign) => outlived(cluster, reign))
    .findLast((found) => found !== undefined);
}

function outlived(cluster: RaftCluster, { leader, term, election }: Reign): WrongStep | undefined {
  const { members } = Chronicle.of(cluster);
  const fromMs = cluster.nowMs - NOTICED_WITHIN_MS;
  const at = sentIn(actsOf(cluster, leader), 'AppendEntries').at(-1);
  if (election.atMs > fromMs || at?.message.term !== term) return undefined;
  if (at.atMs < cluster.nowMs - 2 * HEARTBEAT_MS) return undefined;
  const heard = heardBy(cluster, leader, fromMs, Infinity).filter((one) => members.includes(one));
  if (heard.length >= majority(members.length)) return undefined;
  const others = heard.filter((one) => one !== leader);
  return {
    sentence: `${leader} still sends heartbeats. Of the members ${members.join(', ')}, ${others.length === 0 ? 'none' : `only ${others.join(' and ')}`} has replied in the last ${NOTICED_WITHIN_MS} ms`,
    at,
    advice:
      'Once in every election timeout, a leader counts the present members that have replied since its last check. Without a majority it steps down. Otherwise it clears its notes of the replies, and sets the timer again.',
  };
}
