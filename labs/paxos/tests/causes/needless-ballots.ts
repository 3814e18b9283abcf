// Part B: replicas begin ballots that they do not need, or that lead nowhere. A ballot shows as a message to all at a timer.

import type { Explainer, SentAct } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MIN_MS } from '../../given.ts';
import { except, type LogCluster } from '../log-cluster.ts';
import type { Part } from './contents.ts';

type Sent = SentAct<ReplicatedLog>;

/** The last message of each event in which a replica turned to all others, although nothing had arrived. */
function callsAtTimers(cluster: LogCluster): readonly Sent[] {
  const arrivals = new Set(cluster.delivered().map(({ event }) => event));
  const replicas = cluster.nodesOf('replica');
  const events = new Map<number, Sent[]>();
  for (const act of cluster.sent(({ node }) => replicas.includes(node))) {
    if (!arrivals.has(act.event)) events.set(act.event, [...(events.get(act.event) ?? []), act]);
  }
  return [...events.values()].flatMap((sent) =>
    except(cluster, sent[0]?.node ?? '').every((other) => sent.some(({ to }) => to === other))
      ? sent.slice(-1)
      : [],
  );
}

function shapeOf({ message }: Sent): string {
  const part = (message ?? {}) as Part;
  return JSON.stringify([part.kind, part.type, Object.keys(part)]);
}

/** In a run without faults, a follower begins a ballot soon after it has heard the leader. */
export const impatientFollower: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  // The leader is the first to apply a slot.
  const [first] = cluster.outputs('applied');
  if (kind !== 'expectation' || first === undefined || cluster.faults.length > 0) return undefined;
  const calls = callsAtTimers(cluster);
  const prepare = calls.find(({ node }) => node === first.node);
  if (prepare === undefined) return undefined;
  const at = calls.find((act) => act.event > first.event && shapeOf(act) === shapeOf(prepare));
  if (at === undefined || at.node === first.node) return undefined;
  // A design may let all replicas report at a timer. Then that message is no ballot, and it comes before the first time-out.
  if (prepare.atMs < LEADER_TIMEOUT_MIN_MS) return undefined;
  const heard = cluster
    .delivered(
      ({ node, from, event }) => node === at.node && from === first.node && event < at.event,
    )
    .at(-1);
  if (heard === undefined || at.atMs - heard.atMs >= LEADER_TIMEOUT_MIN_MS) return undefined;
  return {
    sentence: `Nothing had failed when ${at.node} began a ballot at #${at.event}, only ${Math.round(at.atMs - heard.atMs)} ms after a message of the leader ${first.node} (#${heard.event})`,
    at,
    advice:
      'A follower begins its wait for a leader anew at each heartbeat and each proposal, unless the ballot is below its promise. That wait lasts at least LEADER_TIMEOUT_MIN_MS.',
  };
};

/** With fewer ballots, a majority may only have had bad luck. */
const MANY_BALLOTS = 10;

/** After the last restart, the replicas ask each other again and again, and none accepts a command. */
export const neverLeads: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const start = cluster.acts.findLast((act) => act.kind === 'started');
  if (kind !== 'stalled' || start === undefined || cluster.outputs().length > 0) return undefined;
  const calls = callsAtTimers(cluster);
  const [prepare] = calls;
  if (prepare === undefined || prepare.event > start.event) return undefined;
  const recent = calls.filter(({ event }) => event > start.event);
  const at = recent.at(-1);
  // Another kind of message may be the heartbeat of a leader.
  if (recent.some((act) => shapeOf(act) !== shapeOf(prepare))) return undefined;
  if (at === undefined || recent.length < MANY_BALLOTS) return undefined;
  return {
    sentence: `Since the restart at #${start.event}, the replicas have asked for promises ${recent.length} times, and none has come to lead. ${prepare.node} had begun ballots alone before that`,
    at,
    advice:
      'Compare the latest ballots with the promises of the replicas. A new ballot is above your own saved promise, also after a restart, and above each ballot that you have heard of. Add to the highest of them. If you multiply it, the number loses its last digits and ends as Infinity.',
  };
};
