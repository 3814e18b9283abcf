// Explains elections that keep failing because candidates draw their timeouts from the wrong range (§5.2).

import type { Finding, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import { type Sent, sentIn, stepsOf, type WrongStep } from './steps.ts';

/** So many draws from the whole range fall into a fifth of it less than once in a billion runs. */
const DRAWS = 16;
const NARROW_MS = (ELECTION_TIMEOUT_MAX_MS - ELECTION_TIMEOUT_MIN_MS) / 5;

const DRAW =
  'Draw every election timeout, that of a candidate too, with this.random.integer(ELECTION_TIMEOUT_MIN_MS, ELECTION_TIMEOUT_MAX_MS).';

/** The time from a server's RequestVote to the next one that a timer has caused. */
interface Wait {
  readonly from: Sent<'RequestVote'>;
  readonly to: Sent<'RequestVote'>;
  readonly ms: number;
}

export function wrongTimeouts(
  cluster: RaftCluster,
  violation: Violation,
): Finding<Raft> | undefined {
  if (violation.kind !== 'stalled') return undefined;
  const isRecent = ({ atMs }: RaftAct): boolean =>
    atMs > cluster.nowMs - 2 * ELECTION_TIMEOUT_MAX_MS;
  if (!sentIn(cluster, 'RequestVote').some(isRecent)) return undefined;
  const found =
    shortTimeout(cluster) ?? (violation.advice === undefined ? narrowTimeouts(cluster) : undefined);
  const stall = `this did not happen within ${Math.round(violation.withinMs)} ms: ${violation.goal}`;
  return found && { ...found, sentence: `${stall}. ${found.sentence}`, isWhole: true };
}

/** A candidate that begins its next election too early. A server that counts ticks may be early by one of them. */
export function shortTimeout(cluster: RaftCluster): WrongStep | undefined {
  const wait = waitsOf(cluster).findLast(
    ({ from, to, ms }) =>
      !from.message.preVote &&
      to.message.term > from.message.term &&
      ms < ELECTION_TIMEOUT_MIN_MS - HEARTBEAT_MS,
  );
  if (wait === undefined) return undefined;
  const { from, to, ms } = wait;
  return {
    sentence: `${to.node} stood for term ${from.message.term} (#${from.event}), and for term ${to.message.term} only ${Math.round(ms)} ms later: ELECTION_TIMEOUT_MIN_MS is ${ELECTION_TIMEOUT_MIN_MS}`,
    at: to,
    advice: `${DRAW} A candidate with a shorter one asks again before the timers of its voters fire, so they may never stand themselves.`,
  };
}

function narrowTimeouts(cluster: RaftCluster): WrongStep | undefined {
  const waits = waitsOf(cluster);
  const at = waits.at(-1)?.to;
  const times = waits.map(({ ms }) => Math.round(ms));
  const [leastMs, mostMs] = [Math.min(...times), Math.max(...times)];
  // Shorter waits may be those of a candidate that repeats a pre-vote.
  if (at === undefined || waits.length < DRAWS || leastMs < ELECTION_TIMEOUT_MIN_MS)
    return undefined;
  if (mostMs - leastMs > NARROW_MS) return undefined;
  return {
    sentence: `Candidates timed out ${waits.length} times, always after ${leastMs} to ${mostMs} ms`,
    at,
    advice: `${DRAW} Servers whose timeouts differ by little stand at nearly the same time, and split the vote again and again.`,
  };
}

/** The waits in which nothing else may have set the timer. */
function waitsOf(cluster: RaftCluster): readonly Wait[] {
  const standing = new Map<NodeId, Sent<'RequestVote'>>();
  const terms = new Map<NodeId, number>();
  const waits: Wait[] = [];
  for (const step of stepsOf(cluster)) {
    const { node, acts } = step;
    const from = standing.get(node);
    const isReset = from !== undefined && acts.some((act) => maySetTimer(act, from));
    if (isReset) standing.delete(node);
    const [to] = sentIn(step, 'RequestVote');
    // A candidate may repeat its request within one election.
    if (to === undefined || terms.get(node) === to.message.term) continue;
    if (!to.message.preVote) terms.set(node, to.message.term);
    standing.set(node, to);
    if (from !== undefined && !isReset && acts.some(({ kind }) => kind === 'timer'))
      waits.push({ from, to, ms: to.atMs - from.atMs });
  }
  return waits.filter((wait) => !isDisturbed(cluster, wait));
}

/** Whether a fault of the server may have changed the length of a wait. */
function isDisturbed(cluster: RaftCluster, { from, to }: Wait): boolean {
  return cluster.faults.some((fault) => {
    if (!('node' in fault) || fault.node !== to.node) return false;
    return fault.kind !== 'pause' || fault.atMs + (fault.forMs ?? Infinity) >= from.atMs;
  });
}

function maySetTimer(act: RaftAct, { message: asked }: Sent<'RequestVote'>): boolean {
  if (act.kind !== 'sent' && act.kind !== 'delivered') return false;
  const { message } = act;
  if (message.kind !== 'RequestVote' && message.kind !== 'RequestVoteReply') return true;
  if (message.preVote && (message.kind === 'RequestVote' || message.voteGranted)) return false;
  if (act.kind === 'sent') return message.kind === 'RequestVoteReply' && message.voteGranted;
  return message.term > asked.term - (asked.preVote ? 1 : 0);
}
