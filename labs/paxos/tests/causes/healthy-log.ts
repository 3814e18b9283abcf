// Part B: a command goes wrong in a cluster without faults.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog, SlotValue } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { type LogCluster, told } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';

/** The events in which a replica sent a command to several nodes. */
function proposalsOf(cluster: LogCluster, vote: SlotValue): Set<number> {
  const copies = cluster.sent(({ message }) => partsAround(message, vote).length > 0);
  const lastTo = new Map(copies.map(({ event, to }) => [event, to]));
  return new Set(copies.filter(({ event, to }) => to !== lastTo.get(event)).map((x) => x.event));
}

/** One replica after the other leads, and votes for the command. None votes when it is asked to. */
export const onlyOwnVotes: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const votes = cluster.outputs('accepted');
  const [first] = votes;
  if (kind !== 'stalled' || first === undefined) return undefined;
  if (cluster.outputs().length > votes.length) return undefined;
  const proposals = proposalsOf(cluster, first.data);
  const asked = cluster.delivered(({ sentBy }) => sentBy === first.event);
  const at = asked.find(({ message }) => partsAround(message, first.data).length > 0);
  if (at === undefined || !votes.every(({ event }) => proposals.has(event))) return undefined;
  // A follower may send its vote to all replicas.
  if (votes.some((vote) => asked.some(({ event }) => event === vote.event))) return undefined;
  return {
    sentence: `Each of these votes is a replica's vote for its own proposal. ${at.node} got the proposal of ${first.node} at #${at.event}, and did not output 'accepted'`,
    at,
    advice:
      "A leader proposes in the very ballot that the others have promised. So refuse only a ballot that is lower than your promise, not an equal one. Otherwise keep the vote, say output('accepted', …), and answer the leader.",
  };
};

/** A command took effect twice, and a follower had passed it on without the name of its client. */
export const forwardedWithoutClient: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const applied = cluster.outputs('applied');
  const last = applied.findLast((act) => act.event === event);
  if (kind !== 'invariant' || last === undefined) return undefined;
  const value = valueText(last.data.command);
  const twins = applied.filter(({ data }) => valueText(data.command) === value);
  const client = cluster.operations.find(({ request }) => told(request) === value)?.node;
  if (client === undefined || twins.every(({ data }) => data.slot === last.data.slot))
    return undefined;
  const proposals = proposalsOf(cluster, last.data);
  const requests = new Set(cluster.delivered(({ from }) => from === client).map((x) => x.event));
  const [passed] = cluster.delivered(
    (act) =>
      requests.has(act.sentBy) &&
      !proposals.has(act.sentBy) &&
      proposals.has(act.event) &&
      partsAround(act.message, last.data).length > 0 &&
      !JSON.stringify(act.message).includes(client),
  );
  if (passed === undefined) return undefined;
  return {
    sentence: `${passed.from} passed that command on at #${passed.sentBy}, without the name ${client}, and ${passed.node} proposed it at #${passed.event}`,
    advice: `For ${passed.node}, that request came from ${passed.from}. Put the name of the client into a request that you pass on, and use it to tell copies and to answer. Remember the last number and result of each client, and look there before you apply.`,
  };
};

/** The replica that has answered a client's last command does not propose its next one. */
export const ignoredRequest: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'expectation') return undefined;
  const leaders = new Map<string, string | undefined>();
  // The first to apply a command is the leader that had it chosen. A follower may answer a client, too.
  const firstToApply = new Map(
    cluster
      .outputs('applied')
      .toReversed()
      .map(({ node, data }) => [told(data.command), node]),
  );
  const votes = new Map(
    cluster
      .outputs('accepted')
      .toReversed()
      .map((act) => [valueText(act.data.command), act]),
  );
  for (const { node, request, invokedAtMs } of cluster.operations) {
    const leader = leaders.get(node);
    leaders.set(node, firstToApply.get(told(request)));
    const vote = votes.get(told(request));
    if (vote === undefined || vote.atMs - invokedAtMs < HEARTBEAT_MS) continue;
    const [at] = cluster.delivered(({ from, atMs }) => from === node && atMs > invokedAtMs);
    if (at === undefined || at.node !== leader) continue;
    return {
      sentence: `${leader} had led for the previous command of ${node}. It got ${told(request)} at #${at.event}, and no replica accepted that command for ${Math.round(vote.atMs - at.atMs)} ms`,
      at,
      advice: `Check that ${leader} still leads at that event: a leader cancels its own wait for a leader, and sends a heartbeat every HEARTBEAT_MS. If it leads, it proposes each new command within 7 ms, without waiting for the slots before it. A request is a copy only if its client and its number are both the same.`,
    };
  }
  return undefined;
};

/** With fewer tries, a client may only be waiting for the first leader. */
const MANY_TRIES = 5;

/** A client repeats its first command to a single replica, which answers the other replicas and proposes nothing. */
export const asksOneReplica: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  const [asked] = cluster.operations;
  if (kind !== 'stalled' || asked === undefined || cluster.outputs().length > 0) return undefined;
  const tries = cluster.delivered(({ from }) => from === asked.node);
  const [at] = tries;
  if (at === undefined || tries.length < MANY_TRIES) return undefined;
  if (tries.some(({ node }) => node !== at.node)) return undefined;
  const calls = cluster.delivered(({ node, from }) => node === at.node && from !== asked.node);
  const events = new Set(calls.map(({ event }) => event));
  const sent = cluster.sent(({ node }) => node === at.node);
  const vote = { slot: 1, command: asked.request };
  if (sent.some(({ message }) => partsAround(message, vote).length > 0)) return undefined;
  if (!sent.some(({ event }) => events.has(event))) return undefined;
  return {
    sentence: `${asked.node} has sent ${tries.length} messages, all to ${at.node}`,
    at,
    advice: `${at.node} need not be the leader. When the timer of the client fires, send the same command to the next replica (step 4). If ${at.node} leads, let it propose the command (step 2).`,
  };
};
