// Part D: one replica goes on sending heartbeats and proposes nothing, and no other begins a ballot.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, replicasOf } from '../../given.ts';

/** Each replica has had several time-outs in this time. */
const QUIET_MS = 10 * LEADER_TIMEOUT_MAX_MS;

export const idleLeader: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const recent = cluster.acts.filter(({ atMs }) => atMs > cluster.nowMs - QUIET_MS);
  // A new ballot and a vote are both saved.
  if (kind !== 'stalled' || recent.some((act) => act.kind === 'wrote')) return undefined;
  const replicas = replicasOf(cluster.nodes);
  const arrivals = recent.filter((act) => act.kind === 'delivered');
  const replies = new Set(arrivals.map(({ event }) => event));
  const beats = recent.filter(
    (act) => act.kind === 'sent' && replicas.includes(act.to) && !replies.has(act.event),
  );
  const [sender, ...others] = new Set(
    beats.map(({ node }) => node).filter((node) => replicas.includes(node)),
  );
  if (sender === undefined || others.length > 0) return undefined;
  const open = cluster.operations.filter(({ answered }) => !answered);
  const applied = new Set(
    cluster.outputs('applied').map(({ data }) => JSON.stringify(data.command)),
  );
  // A command that is applied needs an answer, and no proposal.
  if (open.some(({ request }) => applied.has(JSON.stringify(request)))) return undefined;
  const asked = arrivals.findLast(
    ({ node, from }) => node === sender && open.some((one) => one.node === from),
  );
  if (asked === undefined) return undefined;
  const count = new Set(beats.filter(({ node }) => node === sender).map(({ event }) => event)).size;
  return {
    sentence: `In the last ${QUIET_MS} ms no replica saved a promise or a vote. ${sender} sent messages to the other replicas at ${count} timers, and got the request of ${asked.from} at #${asked.event}`,
    at: asked,
    advice: `The others seem to wait for ${sender}. If it leads, it has to propose the command. If it does not, it has to stop its heartbeats, and begin a ballot after its time-out. Only a message of the present leader begins the wait for a leader anew: neither your own heartbeat nor one of a lower ballot.`,
  };
};
