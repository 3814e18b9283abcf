// Explains a stall of a log: how far the awaited command has come, or which replica is behind.

import type { Finding, OutputAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { majority, replicasOf } from '../../given.ts';
import { type Asked, type LogCluster, told } from '../log-cluster.ts';
import { crashBetween } from './restarts.ts';
import { membersOf } from './slot-members.ts';
import { valueText } from '../vote-count.ts';

type Cause = Finding<ReplicatedLog>;

/** A client that still tries has sent something in this time. */
const RECENT_MS = 1000;

const COUNT_VOTES =
  "That is a majority. Check that each replica answers the leader, also when it is asked again, and that the leader counts these answers and its own vote. Then it says output('chosen', …). A new leader proposes the slot again.";

const KEEP_SLOTS =
  'Send a replica the chosen slots that it lacks. Keep each slot until every replica has applied it, also a replica that you have never heard from.';

/** Parts B and D. Follows the command that the test waits for from the leader to its answer. */
export function whereItStops(cluster: LogCluster, violation: Violation): Cause | undefined {
  const asked = awaitedIn(cluster, violation);
  if (asked === undefined) return undefined;
  const tries = cluster.sent(
    ({ node, atMs }) => node === asked.node && atMs > cluster.nowMs - RECENT_MS,
  );
  // The harness knows the timers, so it has more to say of a client that has stopped sending.
  if (tries.length === 0) return undefined;
  const said = cluster
    .outputs()
    .filter(({ atMs }) => atMs >= asked.invokedAtMs)
    .filter(({ data }) => valueText(data.command) === told(asked.request));
  const [applied, chosen] = (['applied', 'chosen'] as const).map((kind) =>
    said.find(({ output }) => output === kind),
  );
  if (applied !== undefined && asked.request.kind === 'members')
    return unansweredChange(cluster, applied);
  if (applied !== undefined) {
    return {
      sentence: `${applied.node} applied that command at ${Math.round(applied.atMs)} ms, and ${asked.node} still sends to ${namesOf(tries.map(({ to }) => to))}`,
      advice: `The leader answers when it applies a command. It answers a later copy with the result that it remembers, also if another leader chose the command. If the events show such an answer, check why ${asked.node} does not take it.`,
    };
  }
  if (chosen !== undefined) return notApplied(cluster, chosen.data.slot);
  const accepted = said.findLast(({ output }) => output === 'accepted');
  if (accepted === undefined) {
    const isSearching = new Set(tries.map(({ to }) => to)).size > 1;
    return silentReplicas(cluster) ?? (isSearching ? notProposed(cluster, asked) : undefined);
  }
  const { slot } = accepted.data;
  const voters = new Set(said.filter(({ data }) => data.slot === slot).map(({ node }) => node));
  const rival = cluster.outputs('chosen').find(({ data }) => data.slot === slot);
  if (rival !== undefined) {
    const sentence = `${namesOf([...voters])} accepted that command for slot ${slot}, where ${valueText(rival.data.command)} is chosen. No replica has accepted it since`;
    const advice =
      'The command needs another slot. A replaced leader has to find out and stop: refuse its messages, name your promise, and do not take them for a sign of your leader. The next leader proposes the command when the client asks again, unless it has been applied.';
    const behind = lacking(cluster, [...voters], slot);
    if (behind === undefined) return { sentence, advice };
    return {
      sentence: `${sentence}. ${behind}`,
      advice: `${advice} If no majority has the log: ${KEEP_SLOTS}`,
    };
  }
  const orphaned = withoutSuccessor(cluster, [...voters], slot);
  if (orphaned !== undefined) return orphaned;
  const members = membersOf(cluster, slot);
  const sentence = `${namesOf([...voters])} accepted that command for slot ${slot}, and no replica has output 'chosen' for that slot`;
  return {
    sentence,
    advice:
      members.filter((member) => voters.has(member)).length < majority(members.length)
        ? `That is no majority of ${members.join(' ')}. The leader asks all replicas to accept, and asks again until they answer. A replica accepts each ballot that is not below its promise, and refuses the others, so that a replaced leader stops. A new leader proposes the slot again.`
        : COUNT_VOTES,
  };
}

/** All replicas that accepted the command are down, and the others have accepted nothing since. */
function withoutSuccessor(
  cluster: LogCluster,
  voters: readonly NodeId[],
  slot: number,
): Cause | undefined {
  const crash = cluster.acts.findLast(
    ({ kind, node }) => kind === 'crashed' && voters.includes(node),
  );
  if (crash === undefined || voters.some((voter) => cluster.isUp(voter))) return undefined;
  if (cluster.outputs('accepted').some(({ event }) => event > crash.event)) return undefined;
  return {
    sentence: `${namesOf(voters)} accepted that command for slot ${slot}. ${crash.node} crashed at #${crash.event}, and no replica has output 'accepted' since`,
    advice:
      'Another replica has to lead. Check that each begins a ballot after its time-out, tries again if that fails, and leads with the promises of a majority, its own among them. If one leads, check that it proposes the open slots, and that the client gets to it.',
  };
}

function unansweredChange(cluster: LogCluster, applied: OutputAct<ReplicatedLog>): Cause {
  const sentence = `${applied.node} applied that change at ${Math.round(applied.atMs)} ms. ${stateOfMembers(cluster)}`;
  const advice =
    'Some replica has to lead, with the promises of a majority of the present members. It answers each copy of a change once a majority of the present members has the log up to the latest change. Check what both counts are compared with, and that the members say how far they are.';
  const behind = lacking(cluster, membersOf(cluster, Infinity), applied.data.slot);
  if (behind === undefined) return { sentence, at: applied, advice };
  return { sentence: `${sentence}. ${behind}`, at: applied, advice: `${KEEP_SLOTS} ${advice}` };
}

/** Names those of the running replicas that have not come as far as a slot. */
function lacking(
  cluster: LogCluster,
  replicas: readonly NodeId[],
  slot: number,
): string | undefined {
  const applied = cluster.outputs('applied').filter(({ data }) => data.slot >= slot);
  const behind = replicas.filter(
    (one) => cluster.isUp(one) && applied.every(({ node }) => node !== one),
  );
  if (applied.length === 0 || behind.length === 0) return undefined;
  return `${namesOf(behind)} ${behind.length === 1 ? 'has' : 'have'} applied neither slot ${slot} nor a later one`;
}

function stateOfMembers(cluster: LogCluster): string {
  const members = membersOf(cluster, Infinity);
  const down = members.filter((member) => !cluster.isUp(member));
  return `The present members are ${members.join(' ')}${down.length === 0 ? '' : ` (down: ${down.join(' ')})`}`;
}

function notApplied(cluster: LogCluster, slot: number): Cause {
  const slots = cluster.outputs().map(({ data }) => data.slot);
  const chosen = new Set(cluster.outputs('chosen').map(({ data }) => data.slot));
  const first = slots.reduce((one, other) => Math.min(one, other));
  const hole = [...new Set([first, ...[...chosen].map((one) => one + 1)])]
    .toSorted((one, other) => one - other)
    .find((one) => one < slot && !chosen.has(one));
  if (hole !== undefined) return openHole(cluster, slot, hole);
  return {
    sentence: `That command is chosen for slot ${slot}, and no replica has output 'applied' for it`,
    advice:
      'Whenever a slot is chosen, apply all chosen slots that follow the last applied one, and go past a no-op. The leader has to know all earlier slots. Leave a command out as a copy only if its client has had that number applied.',
  };
}

/** Says how far the latest proposal has come for an open slot before that of the command. */
function openHole(cluster: LogCluster, slot: number, hole: number): Cause {
  const open = `That command is chosen for slot ${slot}, and no replica has output 'chosen' for slot ${hole}`;
  const advice = `Nobody can apply slot ${slot} before slot ${hole}. A leader leaves out no slot, and repeats each proposal until it is chosen. A new leader proposes for each open slot the value that the promises name, or a command that does nothing.`;
  const votes = cluster
    .outputs('accepted')
    .filter(({ node, data }) => data.slot === hole && cluster.isUp(node));
  const last = votes.at(-1);
  if (last === undefined)
    return {
      sentence: `${open}. No running replica has output 'accepted' for slot ${hole}`,
      advice,
    };
  const value = valueText(last.data.command);
  const voters = votes
    .filter(({ data }) => valueText(data.command) === value)
    .map(({ node }) => node);
  const accepted = `${namesOf(voters)} accepted ${value} for slot ${hole}`;
  const members = membersOf(cluster, hole);
  return members.filter((member) => voters.includes(member)).length < majority(members.length)
    ? { sentence: `${open}. Of the running replicas, only ${accepted}`, advice }
    : { sentence: `${open}. ${accepted}`, advice: `${COUNT_VOTES} ${advice}` };
}

/** A replica got the command from its client and sent it to several others, so it is no redirection. */
function proposedInVain(
  cluster: LogCluster,
  { node, request, invokedAtMs }: Asked,
): Cause | undefined {
  const text = JSON.stringify(request);
  for (const at of cluster.delivered(({ from, atMs }) => from === node && atMs >= invokedAtMs)) {
    const copies = cluster.sent(
      ({ event, message }) => event === at.event && JSON.stringify(message).includes(text),
    );
    if (new Set(copies.map(({ to }) => to)).size < 2) continue;
    // A fault may keep the command from the others. And an old leader is refused by right, so it has to try again and again.
    if (cluster.faults.length > 0 && !keepsArriving(cluster, at.node, text)) return undefined;
    return {
      sentence: `${at.node} sent that command to other replicas at #${at.event}, and none has output 'accepted' for it`,
      at,
      advice:
        'Look at the slot and the ballot of that request. Each command needs a new slot, behind all that are used or applied. A replica accepts it unless it has promised a higher ballot.',
    };
  }
  return undefined;
}

/** An old leader hears of a higher ballot long before that. */
const MANY_ARRIVALS = 20;

function keepsArriving(cluster: LogCluster, sender: NodeId, text: string): boolean {
  const arrivals = cluster.delivered(
    ({ from, message }) => from === sender && JSON.stringify(message).includes(text),
  );
  return arrivals.length >= MANY_ARRIVALS;
}

function notProposed(cluster: LogCluster, asked: Asked): Cause | undefined {
  const { node } = asked;
  // Code that shows no votes may have come further.
  if (cluster.outputs('accepted').length === 0) return undefined;
  const sent = proposedInVain(cluster, asked);
  if (sent !== undefined) return sent;
  return {
    sentence: `No replica has output 'accepted' for that command${cluster.nodesOf('replica').length > 0 ? '' : `. ${stateOfMembers(cluster)}`}`,
    advice: `No leader proposes it. If no replica leads, check that each begins a ballot after its time-out, above all that it has promised or heard of, and leads with a majority of promises. If one leads, check that ${node} gets to it, and that it does not take the command for a copy.`,
  };
}

/** Finds a phase 1 that gets no answer at all. */
function silentReplicas(cluster: LogCluster): Cause | undefined {
  const replicas = new Set(replicasOf(cluster.nodes));
  const heard = cluster.delivered(({ node, from }) => replicas.has(node) && replicas.has(from));
  const events = new Set(heard.map(({ event }) => event));
  const [first] = heard;
  if (first === undefined || cluster.sent(({ event }) => events.has(event)).length > 0)
    return undefined;
  return {
    sentence: `The replicas have got ${heard.length} messages from each other, the first at #${first.event}, and have replied to none`,
    at: first,
    advice:
      'In Replica.onMessage, answer a request for a promise: promise each ballot that is not below your last promise, and name what you have accepted.',
  };
}

/** Parts B and E. Explains a wait for the output `applied`, or for a replica that cannot apply its own command. */
export function whoIsBehind(cluster: LogCluster, violation: Violation): Cause | undefined {
  if (violation.kind !== 'stalled') return undefined;
  const { goal } = violation;
  if (cluster.outputs('applied').length === 0 && cluster.responses().length > 0) {
    return {
      sentence: "Commands were answered, and no replica has output 'applied'",
      advice:
        "Each replica says output('applied', { slot, command, result }) for each command that it performs.",
    };
  }
  const replicas = replicasOf(cluster.nodes);
  return laggardAmong(
    cluster,
    goal.startsWith('every replica') ? replicas : replicas.filter((r) => goal.startsWith(`${r} `)),
  );
}

/** Finds a running replica that has not applied the latest slot that another one has. */
export function laggardAmong(cluster: LogCluster, replicas: readonly NodeId[]): Cause | undefined {
  const applied = cluster.outputs('applied');
  for (const replica of replicas.filter((one) => cluster.isUp(one))) {
    const last = applied
      .filter(({ node }) => node === replica)
      .reduce((most, { data }) => Math.max(most, data.slot), -Infinity);
    const missed = applied.find(({ data }) => data.slot > last);
    if (missed === undefined) continue;
    const sentence = `${missed.node} applied slot ${missed.data.slot} at ${Math.round(missed.atMs)} ms, and ${replica} has applied neither that slot nor a later one`;
    const isForgotten = applied
      .filter(({ data }) => data.slot === missed.data.slot)
      .every(({ node, event }) => crashBetween(cluster, node, event, Infinity) !== undefined);
    if (isForgotten) {
      return {
        sentence: `${sentence}. Each replica that applied it has crashed since, and none has applied it again`,
        advice: `After a restart, a replica applies the chosen slots on its disk that its store lacks, and a new leader finishes the others. It keeps them until ${replica} has applied them, and sends them when ${replica} says how far it is.`,
      };
    }
    return {
      sentence,
      advice: `Every replica has to learn each chosen value. The message that tells ${replica} may be lost, so ${replica} says again and again how far it has applied without a gap, and gets the slots after that. If the events show that it gets them, check why it does not apply them.`,
    };
  }
  return undefined;
}

/** Part E. Explains a replica that does not answer, though it has applied as much as any other. */
export function whyNoTurn(cluster: LogCluster, violation: Violation): Cause | undefined {
  const asked = awaitedIn(cluster, violation);
  if (asked === undefined) return undefined;
  const applied = cluster.outputs('applied').filter(({ node }) => node === asked.node);
  const own = applied.find(
    ({ atMs, data }) => atMs >= asked.invokedAtMs && told(data.command) === told(asked.request),
  );
  if (own !== undefined) {
    return {
      sentence: `${own.node} applied that command in slot ${own.data.slot} at #${own.event}, and did not answer`,
      at: own,
      advice:
        'Keep each request with the slot of its command, also when the command gets another slot. Respond when you apply that slot.',
    };
  }
  // Without a fault, nothing has to be revoked. Without a message, the replica has not even begun.
  const isSilent = cluster.sent(({ node }) => node === asked.node).length === 0;
  if (cluster.faults.length === 0 || isSilent) return undefined;
  const last = applied.at(-1)?.data.slot;
  return {
    sentence: `${asked.node} has applied ${last === undefined ? 'no command' : `no command after slot ${last}`}`,
    advice: `Look at the next slots of ${asked.node}. If one is open, it needs a revocation (rule 3): run both phases for every open slot, and again after each time-out. That time-out measures how long the log has stood still, so no message or request may set it anew. If the slot of the command holds a no-op, the command needs the next slot of ${asked.node} (rule 4).`,
  };
}

/** The open request that the goal of a stall names. */
function awaitedIn(cluster: LogCluster, violation: Violation): Asked | undefined {
  if (violation.kind !== 'stalled') return undefined;
  const { goal } = violation;
  return cluster.operations.find(
    ({ node, answered, request }) =>
      !answered && goal.startsWith(`${node} `) && goal.endsWith(told(request)),
  );
}

function namesOf(nodes: readonly NodeId[]): string {
  return [...new Set(nodes)].toSorted().join(', ');
}
