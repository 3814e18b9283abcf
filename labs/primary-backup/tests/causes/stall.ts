// Explains a wait in parts A to C: which node could have moved, and what it did instead. A report lists each event that is named as `#12`.

import type { Act, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS } from '../../given.ts';
import { type LineUp, lineUpsOf, placeWithoutState, toldLineUp } from './line-up.ts';
import type { Asked, Service } from '../service-types.ts';
import { Traffic } from './traffic.ts';

type Cause = StallCause<PrimaryBackup>;

interface Finding extends Cause {
  /** The advice is better than that of any scripted test. */
  readonly isCertain?: boolean;
}

/** Explains why a command of a scripted test has no answer. The test knows its scene, so its advice stays unless the run shows better. */
export function whyUnanswered(cluster: Service, { node }: Asked): Cause | undefined {
  const found = whyClientWaits(cluster, node);
  return found?.isCertain === true ? found : found && { sentence: found.sentence, at: found.at };
}

/** Explains the first command of a long or random run that has no answer. */
export function firstUnanswered(cluster: Service): Cause | undefined {
  const open = cluster.operations.find(({ answered }) => !answered);
  return open && whyClientWaits(cluster, open.node);
}

/** Explains why the view or chain that a test waits for has not begun. */
export function whyNoChange(cluster: Service): Cause | undefined {
  const latest = lineUpsOf(cluster).at(-1);
  // The harness names a node that has lost its timer, if the test gives no cause.
  if (latest === undefined || cluster.nodes.some((node) => hasLostItsTimer(cluster, node)))
    return undefined;
  const ping = new Traffic(cluster).arrivals(latest.servers[0] ?? '', latest.act.node).at(-1);
  const { sentence, at } = goneServer(cluster, latest) ?? {
    sentence: `${toldBeginning(latest)}, and no other since`,
    at: lastOf(latest.act, ping),
  };
  return { sentence, at };
}

/** Whether a running node has had a timer, and has none now. A client needs none while it is idle. */
function hasLostItsTimer(cluster: Service, node: NodeId): boolean {
  return (
    !isClient(node) &&
    cluster.isUp(node) &&
    cluster.acts.some((act) => act.kind === 'timer' && act.node === node) &&
    !cluster.pending().some((event) => event.kind === 'timer' && event.node === node)
  );
}

function isClient(node: NodeId): boolean {
  return node.startsWith('c');
}

/** Follows the oldest open command of a client through the latest view or chain. */
function whyClientWaits(cluster: Service, client: NodeId): Finding | undefined {
  const latest = lineUpsOf(cluster).at(-1);
  const asked = cluster.operations.find(({ node, answered }) => node === client && !answered);
  const traffic = new Traffic(cluster);
  // The harness knows the timers, so it has more to say of a client that has stopped sending.
  const isTrying = traffic.isRecent(cluster.sent(({ node }) => node === client).at(-1));
  if (latest === undefined || asked === undefined || !isTrying) return undefined;
  const isRead = latest.kind === 'chain' && asked.request.kind === 'get';
  const way = isRead ? latest.servers.slice(-1) : latest.servers;
  const found =
    goneServer(cluster, latest) ??
    (traffic.isRecent(latest.act) ? undefined : breakOnTheWay(cluster, latest, client, way));
  return found && withLongerNumber(cluster, found);
}

/** Finds a server that has crashed or is unheard, and still has its part. */
function goneServer(cluster: Service, latest: LineUp): Finding | undefined {
  const { act, kind, servers } = latest;
  const [first = '', second] = servers;
  const [gone] = servers.flatMap((server) => lossOf(cluster, server, latest) ?? []);
  if (gone === undefined) return undefined;
  const stays = `${gone.words}, and ${act.node} still keeps ${toldLineUp(latest)}`;
  const traffic = new Traffic(cluster);
  if (cluster.isUp(gone.server) && !traffic.isRecent(traffic.lastSent(gone.server, act.node))) {
    return {
      sentence: `${stays}. ${traffic.toldSilence(gone.server, act.node)}`,
      at: lastOf(gone.act, traffic.lastSent(gone.server, act.node)),
      advice: 'A server pings every PING_EVERY_MS, whatever its part is.',
    };
  }
  if (second === undefined) {
    const advice = `No other server has the state, so none may take over. Find out why ${first} was alone: an idle server gets a part as soon as it may.`;
    return { sentence: stays, at: gone.act, advice };
  }
  const before = new Traffic(cluster, gone.act.atMs);
  const broken = gone.server === first ? brokenCopy(cluster, latest, before) : undefined;
  if (broken !== undefined) {
    const sentence = `${stays}. By then, ${broken.sentence}`;
    return { ...broken, sentence, at: lastOf(gone.act, broken.at) };
  }
  const speaker = kind === 'view' ? first : servers.find((server) => server !== gone.server);
  const ping = speaker && traffic.arrivals(speaker, act.node).at(-1);
  const advice = {
    view:
      gone.server === first
        ? `${second} may take over when ${first} has acknowledged this view and has reported the copy. Look at what the last ping of ${first} says, and at what ${act.node} keeps of its pings.`
        : `A backup that is silent or has restarted loses its part as soon as the primary has acknowledged the view. Look at what the last ping of ${first} says.`,
    chain: `${act.node} takes out a server that is silent or has restarted, if another one has the state for its present place. Look at what the pings of the others say.`,
  }[kind];
  if (!ping) return { sentence: stays, at: gone.act, advice };
  return {
    sentence: `${stays}. The last message of ${speaker} to ${act.node} arrived at #${ping.event}`,
    at: lastOf(gone.act, ping),
    advice,
  };
}

interface Loss {
  readonly server: NodeId;
  readonly act: Act<PrimaryBackup>;
  readonly words: string;
}

/** The reason for which a server should have lost its part long ago, if there is one. */
function lossOf(cluster: Service, server: NodeId, { act }: LineUp): Loss | undefined {
  const crash = cluster.acts.find(
    ({ kind, node, event }) => kind === 'crashed' && node === server && event > act.event,
  );
  const heard = new Traffic(cluster).arrivals(server, act.node).at(-1);
  const last = crash ?? heard;
  if (last === undefined || last.atMs > cluster.nowMs - 2 * DEAD_AFTER_MS) return undefined;
  const words =
    crash === undefined
      ? `${server} has not been heard since #${last.event}`
      : `${server} crashed at #${last.event}${cluster.isUp(server) ? ' and came back with nothing' : ''}`;
  return { server, act: last, words };
}

/** Finds the reason why the first server never learnt that the second has the state. */
function brokenCopy(cluster: Service, latest: LineUp, traffic: Traffic): Finding | undefined {
  const [first = '', second] = latest.servers;
  // Part A has no clients, and its servers copy nothing.
  if (second === undefined || !cluster.nodes.some(isClient)) return undefined;
  return missingCopy(cluster, first, second, traffic) ?? silentFollower(first, second, traffic);
}

/** Finds the first step from a client through these servers and back that does not happen any more. */
function breakOnTheWay(
  cluster: Service,
  latest: LineUp,
  client: NodeId,
  way: readonly NodeId[],
): Finding | undefined {
  const traffic = new Traffic(cluster);
  const [first = ''] = way;
  const lineUp = toldBeginning(latest);
  if (!traffic.isRecent(traffic.lastSent(client, first))) {
    const decider = latest.act.node;
    const question = traffic.arrivals(client, decider).at(-1);
    if (traffic.isRecent(question) && !traffic.isRecent(traffic.lastSent(decider, client))) {
      return {
        sentence: `${decider} gets messages of ${client}, but ${traffic.toldSilence(decider, client)}`,
        at: question,
        advice: `Let ${decider} answer each question of a client with the present ${latest.kind}.`,
        isCertain: true,
      };
    }
    const hasTried = (traffic.lastSent(client, first)?.event ?? 0) > latest.act.event;
    const again = `When no answer comes, let ${client} send its command again, also if the ${latest.kind} is still the same: the command or its answer may be lost.`;
    const ask = `When no answer comes, let ${client} ask ${decider} for the ${latest.kind} again, and take any that has a higher number.`;
    return {
      sentence: `${lineUp}, but ${traffic.toldSilence(client, first)}`,
      at: cluster.sent(({ node }) => node === client).at(-1),
      advice: `${hasTried && traffic.isRecent(question) ? again : ask} This command has to go to ${first}.`,
      isCertain: true,
    };
  }
  const command = traffic.arrivals(client, first).at(-1);
  if (command === undefined || !traffic.isRecent(command)) return undefined;
  const answerer = (latest.kind === 'view' ? first : way.at(-1)) ?? '';
  const answer = traffic.arrivals(answerer, client).at(-1);
  if (answer !== undefined && traffic.isRecent(answer)) {
    return {
      sentence: `${answerer} still sends to ${client} (#${answer.event}), and ${client} does not take that as its answer`,
      at: answer,
      advice: `Look at that message. If it is a refusal, find out why ${answerer} does not serve in ${latest.kind} ${latest.number}. If it is an answer, compare its number with the one that ${client} waits for.`,
    };
  }
  const links = latest.servers.slice(1).map((to, at) => [latest.servers[at] ?? '', to] as const);
  const onWay = links.filter(([from]) => way.includes(from));
  const [found] = [
    ...links.map(([from, to]) => missingCopy(cluster, from, to, traffic)),
    ...onWay.map(([from, to]) => silentLeader(from, to, traffic)),
    // A server may wait with its confirmation for those behind it.
    ...onWay.toReversed().map(([from, to]) => silentFollower(from, to, traffic)),
  ].filter((finding) => finding !== undefined);
  const { sentence, at, advice } = found ?? silentAnswerer(answerer, client, latest, traffic);
  return {
    sentence: `${lineUp}, and ${first} gets the messages of ${client}. But ${sentence}`,
    at: lastOf(command, at),
    advice,
  };
}

function missingCopy(
  cluster: Service,
  from: NodeId,
  to: NodeId,
  traffic: Traffic,
): Finding | undefined {
  const place = placeWithoutState(cluster, to);
  if (place === undefined) return undefined;
  // The primary sends the state unasked, and a server of a chain asks for it.
  const [one, other] = place.kind === 'view' ? [from, to] : [to, from];
  const isSending = (a: NodeId, b: NodeId): boolean => {
    const last = traffic.lastSent(a, b);
    return traffic.isRecent(last) && (last?.event ?? 0) > place.act.event;
  };
  const state = traffic.arrivals(from, to, place.act.event).at(-1);
  const missing =
    place.kind === 'view'
      ? `${to} ${traffic.has} not output 'copied' in view ${place.number}`
      : `${to} ${traffic.has} not output 'joined' since it got its place in chain ${place.number}`;
  if (isSending(one, other) && isSending(from, to) && state !== undefined) {
    return {
      sentence: `${missing}, although it ${traffic.has} heard from ${from} (#${state.event})`,
      at: state,
      advice: `Check that ${from} sends the state until ${to} has it, and that both know the present ${place.kind}. A server takes the state anew for each part that it gets.`,
    };
  }
  const silent = isSending(one, other) ? ([other, one] as const) : ([one, other] as const);
  return {
    sentence: `${missing}, and ${traffic.toldSilence(...silent)}`,
    at: traffic.lastSent(...silent),
    advice: `Check that both know the present ${place.kind}. The state, and a request for it, may be lost: send them again until ${to} has the state.`,
  };
}

function silentLeader(from: NodeId, to: NodeId, traffic: Traffic): Finding | undefined {
  const last = traffic.lastSent(from, to);
  if (traffic.isRecent(last)) return undefined;
  return {
    sentence: traffic.toldSilence(from, to),
    at: last,
    advice: `If ${from} waits for ${to}, it has to send again until ${to} has confirmed: any message may be lost. If it waits for nothing, check that it knows its part, that it begins the next command that waits, and that a repeated command gets an answer, too.`,
  };
}

/** A server counts as ignored after so many messages. Fewer may be on their way to one confirmation. */
const OFTEN = 4;

function silentFollower(from: NodeId, to: NodeId, traffic: Traffic): Finding | undefined {
  const reply = traffic.lastSent(to, from);
  const unanswered = traffic.arrivals(from, to, reply?.event);
  const last = unanswered.at(-1);
  if (traffic.isRecent(reply) || unanswered.length < OFTEN || !traffic.isRecent(last))
    return undefined;
  return {
    sentence: `${traffic.toldSilence(to, from)}. It ${traffic.has} got ${unanswered.length} more messages from ${from}, the last at #${last?.event}`,
    at: last,
    advice: `A confirmation may be lost, so ${to} has to confirm again what it has already: the state as well as a command. If ${to} drops these messages, it may lack an earlier one that ${from} does not send again.`,
  };
}

function silentAnswerer(server: NodeId, client: NodeId, latest: LineUp, traffic: Traffic): Finding {
  const neighbour = latest.servers.at(latest.kind === 'view' ? 1 : -2);
  const heard = neighbour === undefined ? undefined : traffic.arrivals(neighbour, server).at(-1);
  const silence = traffic.toldSilence(server, client);
  const knows = `Check that ${server} knows ${latest.kind} ${latest.number}`;
  if (heard !== undefined && traffic.isRecent(heard)) {
    return {
      sentence: `${silence}, although it hears from ${neighbour} (#${heard.event})`,
      at: heard,
      advice: `${knows}. Then follow #${heard.event} through its code: does it wait for a number that nobody will send, or does it drop a command that it has seen before?`,
    };
  }
  return {
    sentence: silence,
    at: undefined,
    advice: `${knows}, and that it finishes the commands that waited when that ${latest.kind} began. A repeated command needs an answer, too.`,
  };
}

/** Adds advice if the numbers of views or chains have got another digit, and no client was answered since. */
function withLongerNumber(cluster: Service, found: Finding): Finding {
  const longer = lineUpsOf(cluster)
    .slice(1)
    .findLast(({ number }) => /^10+$/.test(`${number}`));
  const answer = cluster.responses().at(-1);
  if (longer === undefined || (answer?.atMs ?? 0) > longer.act.atMs + DEAD_AFTER_MS) return found;
  const { kind, number } = longer;
  return {
    ...found,
    advice: `${found.advice} The stall came with ${kind} ${number} or earlier, so also check that you compare numbers as numbers: as text, '${number}' comes before '${number - 1}'.`,
  };
}

function toldBeginning(lineUp: LineUp): string {
  return `${lineUp.act.node} began ${toldLineUp(lineUp)} at #${lineUp.act.event}`;
}

/** The later of two acts. A report ends with it, and shows no event after it. */
function lastOf(one: Act<PrimaryBackup>, other: Cause['at']): Act<PrimaryBackup> {
  return other !== undefined && 'event' in other && other.event > one.event ? other : one;
}
