// Part B: a replaced leader repeats its proposals for ever, until the run reaches its limit of events.

import type { SentAct, StopExplainer } from '@netsplit/harness';
import type { ReplicatedLog, SlotValue } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';

type Sent = SentAct<ReplicatedLog>;

/** The loop is among the last messages of the run. */
const LAST_MESSAGES = 500;

/** It reads no votes, because a student may not show them yet. */
export const replacedLeaderGoesOn: StopExplainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'runaway') return undefined;
  const replicas = cluster.nodesOf('replica');
  const sent = cluster.sent(({ node, to }) => replicas.includes(node) && replicas.includes(to));
  const recent = sent.slice(-LAST_MESSAGES);
  const applied = cluster
    .outputs('applied')
    .find(({ data }) => recent.some((act) => carries(act, data)));
  if (applied === undefined || cluster.nowMs - applied.atMs < LEADER_TIMEOUT_MAX_MS)
    return undefined;
  const [old, ...others] = new Set(
    recent.filter((act) => carries(act, applied.data)).map(({ node }) => node),
  );
  if (others.length > 0) return undefined;
  const early = sent.filter((act) => act.event <= applied.event && carries(act, applied.data));
  // A replica that passes a request on sends it to one other replica.
  const proposals = early.filter((one) =>
    early.some(({ event, to }) => event === one.event && to !== one.to && to !== one.node),
  );
  const proposal = proposals.find(({ node }) => node === old);
  const rival = proposals.find(({ node }) => node !== old && node === applied.node);
  if (proposal === undefined || rival === undefined || !answersTheClients(cluster, rival))
    return undefined;
  const requests = new Set(
    cluster.delivered(({ sentBy }) => sentBy === proposal.event).map(({ event }) => event),
  );
  const [at] = cluster.delivered(({ node, sentBy }) => node === old && requests.has(sentBy));
  const heard =
    at === undefined ? '' : `. The first answer to it came from ${at.from} (#${at.event})`;
  return {
    sentence: `${old} proposed ${valueText(applied.data.command)} at #${proposal.event}. ${rival.node} leads instead, and has applied that command (#${applied.event}). ${old} still repeats its proposal ${Math.round(cluster.nowMs - applied.atMs)} ms later${heard}`,
    at: at ?? proposal,
    advice:
      'A leader that learns of a higher ballot, from a refusal or from any other message, is replaced (step 5). It drops its open proposals, stops its heartbeats, and waits for a leader again.',
  };
};

function carries({ message }: Sent, value: SlotValue): boolean {
  return partsAround(message, value).length > 0;
}

/** Whether the clients have got all their answers since then from this replica. */
function answersTheClients(cluster: LogCluster, { node, event }: Sent): boolean {
  const answered = new Set(cluster.responses().map((act) => act.event));
  const replies = cluster.delivered((act) => act.sentBy > event && answered.has(act.event));
  return replies.length > 0 && replies.every(({ from }) => from === node);
}
