// Part F: a proposer begins ballots whenever its leader is silent for a moment, and does not learn from that.

import type { Cluster, Explainer, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { DelayedSynod } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ballotsOf } from './patient-stalls.ts';

/** Ballots that begin regardless of the leader hardly fall into that many silences, and into no other time. */
const MANY_SILENCES = 15;

const GROW =
  'Let the time-out for a proposer grow by at least 10 ms at each Alive that ends its suspicion. Nothing may set it back, and it has no upper limit.';

/** A ballot, and the last Alive of another proposer that came before it. */
interface Silence {
  readonly ballot: SentAct<DelayedSynod>;
  readonly alive: number;
  readonly forMs: number;
}

export const shortPatience: Explainer<DelayedSynod> = (cluster, { kind, event }) => {
  const [late] = cluster.sent((act) => act.event === event && act.message.kind === 'Prepare');
  if (kind !== 'expectation' || late === undefined) return undefined;
  const proposers = cluster.nodesOf('patient-proposer');
  // The code decides which proposer leads, so each is tried as the follower of each other one.
  for (const follower of proposers) {
    for (const leader of proposers.filter((one) => one !== follower)) {
      const silences = silencesAtBallots(cluster, follower, leader);
      const count = new Set(silences.map(({ alive }) => alive)).size;
      const last = silences.at(-1);
      if (last === undefined || last.ballot.event < late.event || count < MANY_SILENCES) continue;
      if (silences.some(({ forMs }) => forMs < HEARTBEAT_MS)) continue;
      return {
        sentence: `${follower} began a ballot at #${last.ballot.event}, ${Math.round(last.forMs)} ms after the last Alive of ${leader} (#${last.alive}). It has begun ballots in ${count} silences of ${leader}, which was up all the time`,
        at: last.ballot,
        advice: `After all these mistakes, the time-out of ${follower} is still too short. ${GROW}`,
      };
    }
  }
  return {
    advice: `The run does not show which of two mistakes this is. Either a proposer begins ballots though it trusts the leader: ask before each ballot whether you lead. Or it suspects the leader too soon. ${GROW}`,
  };
};

function silencesAtBallots(
  cluster: Cluster<DelayedSynod>,
  follower: NodeId,
  leader: NodeId,
): readonly Silence[] {
  const heard = cluster.delivered(
    ({ node, from, message }) => node === follower && from === leader && message.kind === 'Alive',
  );
  return ballotsOf(cluster, follower).flatMap((ballot) => {
    const alive = heard.findLast(({ event }) => event < ballot.event);
    return alive ? [{ ballot, alive: alive.event, forMs: ballot.atMs - alive.atMs }] : [];
  });
}
