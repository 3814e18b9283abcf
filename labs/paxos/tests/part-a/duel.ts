// Part A: the two proposers of §2.4, whose ballots overtake each other.

import type { Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Synod } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { synodLaws } from '../synod-laws.ts';
import { CHOSEN_WITHIN_MS, propose, synod, type SynodCluster } from '../synod.ts';

const FAST_MS = 1;

/** A whole round trip passes between a promise and its Accept. A rival's Prepare has that long to come between. */
const SLOW: readonly Fault[] = ['Promised', 'Accept'].map((message) => ({
  kind: 'rule',
  atMs: 0,
  message,
  verdict: 'delay',
  byMs: ROUND_TRIP_MS / 2 - FAST_MS,
}));

/** With this head start, two proposers stay in step if both wait the same time after a refusal, from 0 to 13 ms. */
const HEAD_START_MS = 16;

/** So many refused proposals are no bad luck. */
const MANY = 100;

export async function duel(subject: Subject<Synod>): Promise<void> {
  const cluster = synod(subject, {
    invariants: synodLaws,
    network: { delayMs: FAST_MS },
    faults: SLOW,
  });
  const first = propose(cluster, 'p1', 'red');
  await cluster.runFor(HEAD_START_MS);
  const second = propose(cluster, 'p2', 'blue');
  const isOver = (): boolean => first.answered && second.answered;
  while (!isOver() && cluster.nowMs < CHOSEN_WITHIN_MS) await cluster.runFor(10 * ROUND_TRIP_MS);
  expectNoLockstep(cluster);
  await cluster.runUntil(isOver, {
    withinMs: 2 * CHOSEN_WITHIN_MS,
    what: 'two proposers that overtake each other both learn which value is chosen',
  });
}

function expectNoLockstep(cluster: SynodCluster): void {
  if (cluster.sent(({ message }) => message.kind === 'Accepted').length > 0) return;
  const proposals = cluster.sent(
    ({ node, to, message }) => node === 'p1' && to === 'a1' && message.kind === 'Accept',
  );
  const waits = new Set(
    proposals.slice(1).map(({ atMs }, at) => (atMs - (proposals[at]?.atMs ?? 0)).toFixed(3)),
  );
  // Proposers that vary their waits may still get out of step.
  if (proposals.length < MANY || waits.size > 1) return;
  const prepares = cluster.delivered(
    ({ node, message }) => node === 'a1' && message.kind === 'Prepare',
  );
  const [, rival, again] = prepares;
  cluster.expect(
    false,
    `p1 and p2 overtake each other for ever, first at #${rival?.event} and #${again?.event}. p1 has sent Accept ${proposals.length} times, every ${Number([...waits][0])} ms, and no acceptor has accepted anything`,
    again,
    'Each new Prepare reaches the acceptors just before the Accept of the other proposer. Do not begin a ballot at once, or a fixed short time after a refusal. Wait for a random time of a few round trips.',
  );
}
