// Parts B and E, while they are half written: follows the first command to the step at which it stops. Such code shows no
// votes yet. The format of its messages is unknown, so this file only looks for the key and the value of the command in them.

import type { DeliveredAct, Explainer, Finding, SentAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, majority, replicasOf } from '../../given.ts';
import { type Asked, type LogCluster, told } from '../log-cluster.ts';

type Cause = Finding<ReplicatedLog>;
type Sent = SentAct<ReplicatedLog>;
type Delivered = DeliveredAct<ReplicatedLog>;

/** Replicas without a leader begin several ballots in this time. */
const RECENT_MS = 10 * LEADER_TIMEOUT_MAX_MS;

const APPLY =
  "Whenever a slot gets its value, apply all chosen slots that follow the last applied one, and say output('applied', …).";

export const firstCommand: Explainer<ReplicatedLog> = (cluster, violation) => {
  const asked = firstAwaited(cluster, violation);
  if (asked === undefined) return undefined;
  const copies = betweenReplicas(cluster).filter(({ message }) => carries(message, asked));
  if (copies.length > 0) return inPhaseTwo(cluster, asked, copies);
  if (cluster.nodesOf('client').includes(asked.node))
    return askedTooEarly(cluster, asked) ?? beforePhaseTwo(cluster, asked);
  const request = cluster.acts.find((act) => act.kind === 'requested' && act.id === asked.id);
  return (
    request && {
      sentence: `No message of ${asked.node} contains that command`,
      at: request,
      advice:
        'In RotatingReplica.onRequest, take your next own slot, and ask all replicas to accept the command for it in ballot 0 (rule 1).',
    }
  );
};

/** The request that a stall names, if several replicas are up and none has had any output. */
function firstAwaited(cluster: LogCluster, violation: Violation): Asked | undefined {
  if (violation.kind !== 'stalled' || replicasOf(cluster.nodes).length < 3) return undefined;
  if (cluster.acts.some(({ kind }) => ['output', 'responded', 'crashed'].includes(kind)))
    return undefined;
  const { goal } = violation;
  return cluster.operations.find(
    ({ node, request }) => goal.startsWith(`${node} `) && goal.endsWith(told(request)),
  );
}

function askedTooEarly(cluster: LogCluster, { node }: Asked): Cause | undefined {
  const last = cluster.delivered(({ from }) => from === node).at(-1);
  const [first] = betweenReplicas(cluster);
  if (last === undefined || first === undefined || first.event <= last.event) return undefined;
  if (cluster.sent((act) => act.node === node && act.event > last.event).length > 0)
    return undefined;
  return {
    sentence: `The last message of ${node} reached ${last.node} at #${last.event}, before any replica had asked for promises`,
    at: last,
    advice:
      'No replica led at that time. Let the client set a timer whenever it sends. When it fires, send the same command to the next replica (step 4).',
  };
}

/** The client has tried a majority. Either no replica leads, or the leader does not propose. */
function beforePhaseTwo(cluster: LogCluster, asked: Asked): Cause | undefined {
  const requests = cluster.delivered(
    ({ from, message }) => from === asked.node && carries(message, asked),
  );
  const reached = nodesOf(requests);
  if (reached.length < majority(replicasOf(cluster.nodes).length)) return undefined;
  const arrivals = new Set(cluster.delivered().map(({ event }) => event));
  const byTimers = toSeveral(betweenReplicas(cluster)).filter(
    ({ node, event }) => reached.includes(node) && !arrivals.has(event),
  );
  const recent = byTimers.filter(({ atMs }) => atMs > cluster.nowMs - RECENT_MS);
  const callers = nodesOf(recent);
  const unsent = 'No message between the replicas contains that command';
  const request = requests.findLast(({ node }) => node === callers[0]);
  // The heartbeats of an idle leader repeat themselves. The calls of a candidate change with its ballot.
  const isSteady = new Set(recent.map(({ message }) => wordsOf(message).join())).size === 1;
  if (callers.length === 1 && isSteady && request !== undefined) {
    return {
      sentence: `${unsent}. In the end only ${request.node} calls the others at a timer, and it got the command at #${request.event}`,
      at: request,
      advice: `If ${request.node} leads, let it ask all replicas to accept the command for its next slot (step 2). If it still asks for promises, count them, its own too, and lead with a majority (step 1).`,
    };
  }
  for (const call of byTimers) {
    const last = majorityOf(
      cluster,
      repliesTo(
        cluster,
        byTimers.filter(({ event }) => event === call.event),
      ),
    );
    if (last === undefined) continue;
    const rivals =
      callers.length > 1
        ? `, and in the end ${callers.length} replicas still call the others at a timer`
        : '';
    return {
      sentence: `${unsent}. ${call.node} called the others at #${call.event}. At #${last.event} it had replies that make a majority with itself${rivals}`,
      at: last,
      advice:
        'Count the promises for your ballot, your own too. Compare with the number of replicas: this.peers has the clients too. With a majority you lead: cancel your wait for a leader, and send a heartbeat every HEARTBEAT_MS, at which the others begin their wait anew (step 1). Then ask all replicas to accept each command that you get (step 2).',
    };
  }
  return undefined;
}

function inPhaseTwo(cluster: LogCluster, asked: Asked, copies: readonly Sent[]): Cause | undefined {
  // A copy for a single replica may be a request that is passed on to the leader.
  const [proposal] = toSeveral(copies);
  if (proposal === undefined) return undefined;
  const own = copies.filter(({ event }) => event === proposal.event);
  const arrivals = arrivalsOf(cluster, own);
  const [first] = arrivals;
  if (first === undefined) return undefined;
  const sent = `${proposal.node} sent that command to other replicas at #${proposal.event}`;
  if (!sendsAt(cluster, arrivals)) {
    return {
      sentence: `${sent}. None of them sent anything when it arrived, first at #${first.event}`,
      at: first,
      advice:
        'Answer a request to accept: unless you have promised a higher ballot, keep the command for its slot, and tell the sender the slot and the ballot that you have accepted.',
    };
  }
  const replies = repliesTo(cluster, own);
  const last = majorityOf(cluster, replies);
  if (last === undefined) return undefined;
  const sentence = `${sent}. At #${last.event} it had replies that make a majority with itself`;
  const count =
    'Count the acceptances for each slot, your own too. With a majority the command is chosen: tell all replicas, and learn it yourself.';
  const isSilent = !sendsAt(cluster, replies);
  const takesTurns = cluster.nodesOf('rotating-replica').includes(asked.node);
  if (takesTurns && cluster.operations.every(({ node }) => node !== 'r1')) {
    return {
      sentence: `${sentence}. But slot 1 comes first, and its owner r1 has no command for it`,
      at: last,
      advice: `A replica that sees a command skips its unused slots before it, and tells all replicas (rule 2). Each takes these slots for chosen no-ops, and goes past them when it applies.${isSilent ? ` ${count}` : ''}`,
    };
  }
  return {
    sentence: `${sentence}. ${isSilent ? 'It sent nothing at any reply, and no' : 'No'} replica has output 'applied'`,
    at: last,
    advice: `${isSilent ? `${count} ${APPLY}` : `${APPLY} ${proposal.node} has to learn its own chosen command, too.`} If the replies are refusals, accept each ballot that is not below your promise.`,
  };
}

function carries(message: unknown, { request }: Asked): boolean {
  const words = wordsOf(message);
  return wordsOf(Object.values({ ...request, kind: '' })).every((word) => words.includes(word));
}

function wordsOf(data: unknown): string[] {
  const text = JSON.stringify(data ?? null, (_, part: unknown) =>
    part instanceof Map || part instanceof Set ? [...part] : part,
  );
  return text.match(/[a-z\d]+/gi) ?? [];
}

function betweenReplicas(cluster: LogCluster): readonly Sent[] {
  const replicas = replicasOf(cluster.nodes);
  return cluster.sent(
    ({ node, to }) => node !== to && replicas.includes(node) && replicas.includes(to),
  );
}

/** Keeps the messages of the events that sent to more than one node. */
function toSeveral(sent: readonly Sent[]): readonly Sent[] {
  const lastTo = new Map(sent.map(({ event, to }) => [event, to]));
  const events = new Set(
    sent.filter(({ event, to }) => to !== lastTo.get(event)).map(({ event }) => event),
  );
  return sent.filter(({ event }) => events.has(event));
}

function arrivalsOf(cluster: LogCluster, sent: readonly Sent[]): readonly Delivered[] {
  return cluster.delivered(({ node, sentBy }) =>
    sent.some(({ event, to }) => event === sentBy && to === node),
  );
}

/** The messages that came back to a node from the handlers that got these messages of it. */
function repliesTo(cluster: LogCluster, sent: readonly Sent[]): readonly Delivered[] {
  const events = new Set(arrivalsOf(cluster, sent).map(({ event }) => event));
  return cluster.delivered(({ node, sentBy }) => node === sent[0]?.node && events.has(sentBy));
}

/** The reply that completes a majority, with its receiver. */
function majorityOf(cluster: LogCluster, replies: readonly Delivered[]): Delivered | undefined {
  const needed = majority(replicasOf(cluster.nodes).length) - 1;
  const senders = new Set<NodeId>();
  return replies.find(({ from }) => senders.add(from).size >= needed);
}

function sendsAt(cluster: LogCluster, arrivals: readonly Delivered[]): boolean {
  return cluster.sent((act) => arrivals.some(({ event }) => event === act.event)).length > 0;
}

function nodesOf(acts: readonly { readonly node: NodeId }[]): NodeId[] {
  return [...new Set(acts.map(({ node }) => node))];
}
