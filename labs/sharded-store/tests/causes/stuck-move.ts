// Explains why a shard is not where the configurations have it. A report lists each event that is named as `#12`.

import type { Act, Cluster, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG, MASTERS, TICK_MS } from '../../given.ts';
import { firstOfChain, type Move, sendsUnasked, stopOf, unfinishedMoves } from './moves.ts';
import {
  alone,
  arrivals,
  entries,
  group,
  isRecent,
  keepsToOne,
  messages,
  type Party,
  toldSince,
} from './traffic.ts';

type Store = Cluster<ShardedStore>;

export interface Finding extends StallCause<ShardedStore> {
  /** The advice is better than that of any scripted test. */
  readonly isCertain?: boolean;
}

/** Finds the step at which the first unfinished move of a shard is stuck. Undefined if all of its moves have ended. */
export function stuckMove(cluster: Store, shard: number): Finding | undefined {
  const open = unfinishedMoves(cluster);
  const wanted = open.find((move) => move.shard === shard);
  if (wanted === undefined) return undefined;
  const move = firstOfChain(cluster, wanted, open);
  const { from, to, number } = move;
  const stop = stopOf(cluster, move);
  const state =
    from === null
      ? `Configuration ${number} gives shard ${move.shard} to ${to}, which has not output 'serves' for it with that number`
      : stop === undefined
        ? `Configuration ${number} moves shard ${move.shard} from ${from} to ${to}, and ${from} has not output 'stops' for it with that number`
        : `${stop.node} stopped serving shard ${move.shard} in configuration ${number} (#${stop.event}), and ${to} has not output 'serves' for it with that number`;
  const [next, old] = [group(cluster, to), group(cluster, from ?? to)];
  const step =
    forgetful(cluster, old) ??
    forgetful(cluster, next) ??
    (stop === undefined
      ? withoutConfiguration(cluster, old, move, 'say so with that output')
      : withoutData(cluster, old, next, move));
  const first = move === wanted ? '' : `The move of shard ${shard} waits for an earlier move. `;
  return {
    ...step,
    sentence: `${first}${state}. ${step.sentence}`,
    at: lastOf(stop, step.at) ?? move.made,
  };
}

/** Finds a group whose servers have restarted, and have not come as far by their log as they were before. */
export function forgetful(cluster: Store, { nodes }: Party): Finding | undefined {
  for (const node of nodes) {
    const start = cluster.acts.findLast((act) => act.kind === 'started' && act.node === node);
    const read = arrivals(cluster, alone(LOG), alone(node)).find(
      ({ event }) => event > (start?.event ?? 0),
    );
    if (start === undefined || read === undefined || isRecent(cluster, read) || !cluster.isUp(node))
      continue;
    const own = cluster.outputs('serves').filter((act) => act.node === node);
    const since = own.filter(({ event }) => event > start.event);
    const lost = own.find(
      ({ data }) =>
        !since.some((act) => act.data.shard === data.shard && act.data.number === data.number),
    );
    if (lost === undefined || !reachesLog(cluster, node)) continue;
    return {
      sentence: `${node} began to serve shard ${lost.data.shard} at #${lost.event}. It restarted at #${start.event} and has read its log, but has not output that again`,
      at: read,
      advice:
        'A server that restarts has only its log. Append the data of a shard and each configuration, and change the fields in onEntry, by nothing but the entry.',
      isCertain: true,
    };
  }
  return undefined;
}

function reachesLog(cluster: Store, node: NodeId): boolean {
  const drop = cluster.acts.findLast(
    (act) => act.kind === 'dropped' && act.node === node && act.from === LOG,
  );
  return (
    isRecent(cluster, arrivals(cluster, alone(node), alone(LOG)).at(-1)) && !isRecent(cluster, drop)
  );
}

/** No output shows the configuration of a group, so the advice covers both cases. `duty` is what it has to do in that of the move. */
function withoutConfiguration(cluster: Store, servers: Party, move: Move, duty: string): Finding {
  const stubborn = keepsToOne(cluster, servers, group(cluster, MASTERS));
  if (stubborn !== undefined) return { ...stubborn, isCertain: true };
  const step = fromMasters(cluster, servers);
  return {
    ...step,
    advice: `If ${servers.name} has come to configuration ${move.number}, it has to ${duty}. If it has not, follow the next configuration to its log. ${step.advice}`,
    // The group uses its log, and still has not got its first shards. No scene is about that.
    isCertain: move.from === null && entries(cluster, servers).length > 0,
  };
}

/** Follows the next configuration from a master into the log of a group. */
function fromMasters(cluster: Store, servers: Party): Finding {
  const masters = group(cluster, MASTERS);
  const heard = arrivals(cluster, masters, servers).at(-1);
  if (isRecent(cluster, heard)) return withoutEntry(cluster, servers, heard, 'configuration');
  const question = messages(cluster, servers, masters).at(-1);
  if (!isRecent(cluster, question)) {
    return {
      sentence: `${servers.name} has sent nothing to a master${toldSince(cluster, question)}`,
      at: question,
      advice:
        'A server asks the masters for the next configuration, not for the latest, also if it has no shards. If it waits for a shard instead, find out why that shard does not come.',
    };
  }
  const silence = `${servers.name} still asks the masters (#${question?.event}), and none answers`;
  return {
    sentence:
      heard === undefined
        ? silence
        : `${silence} any more. ${heard.from} last did at #${heard.event}`,
    at: question,
    advice: `Look at which configuration ${servers.name} asks for: it has to take each one in turn, and the masters have to tell any that they have made.`,
  };
}

/** Follows the data of a shard from the old group into the log of the new one. */
function withoutData(cluster: Store, old: Party, next: Party, move: Move): Finding {
  const stubborn = keepsToOne(cluster, next, old) ?? keepsToOne(cluster, old, next);
  const found = stubborn ?? uninformed(cluster, next, move) ?? notSent(cluster, old, next, move);
  return found === undefined ? notFetched(cluster, old, next, move) : { ...found, isCertain: true };
}

/** Finds a group that has stopped asking the masters before they made the configuration of a move. */
function uninformed(cluster: Store, next: Party, move: Move): Finding | undefined {
  const masters = group(cluster, MASTERS);
  const question = messages(cluster, next, masters).at(-1);
  const heard = arrivals(cluster, masters, next).at(-1);
  if (Math.max(question?.event ?? 0, heard?.sentBy ?? 0) >= move.made.event) return undefined;
  return {
    sentence: `${next.name} does not know that configuration: it has sent nothing to a master${toldSince(cluster, question)}`,
    at: question,
    advice:
      'A server that waits for no shard asks the masters for the next configuration, also if it has no shards or its group has left. Find the condition that keeps it from asking.',
  };
}

/** Follows a shard from the old group, if the run shows that this code sends shards unasked. */
function notSent(cluster: Store, old: Party, next: Party, move: Move): Finding | undefined {
  if (!sendsUnasked(cluster)) return undefined;
  const last = messages(cluster, old, next).at(-1);
  if (!isRecent(cluster, last)) {
    const sentence = `${old.name} has sent nothing to ${next.name}${toldSince(cluster, last)}`;
    return { sentence, at: last, advice: dutyToSend(old) };
  }
  return {
    sentence: `${old.name} still sends to ${next.name} (#${last?.event})`,
    at: last,
    advice: `Look whether such a message has shard ${move.shard} of configuration ${move.number}. If so, find out why ${next.name} does not take it. If not: ${dutyToSend(old)}`,
  };
}

function dutyToSend({ name }: Party): string {
  return `${name} has to keep each shard that it gave away, and to send it until the group of that move has it in its log: in later configurations, too, and while ${name} waits for a shard itself.`;
}

/** Follows the new group's request for a shard. A run may be too short to show that this code makes no such requests. */
function notFetched(cluster: Store, old: Party, next: Party, move: Move): Finding {
  const question = messages(cluster, next, old).at(-1);
  if (!isRecent(cluster, question)) {
    const silence = `${next.name} has sent nothing to ${old.name}${toldSince(cluster, question)}`;
    const unasked = `If your groups send shards unasked: ${dutyToSend(old)}`;
    const wrong = asksAThirdGroup(cluster, move);
    if (wrong !== undefined) return { ...wrong, sentence: `${silence}. ${wrong.sentence}` };
    const hasAsked = (question?.event ?? 0) > move.made.event;
    const asksMasters = isRecent(cluster, messages(cluster, next, group(cluster, MASTERS)).at(-1));
    if (hasAsked || !asksMasters) {
      return {
        sentence: silence,
        at: question,
        advice: `Once ${next.name} has come to configuration ${move.number}, it asks ${old.name} for the shard until the data come out of its log. Any message or entry may be lost. ${unasked}`,
      };
    }
    const step = withoutConfiguration(cluster, next, move, `ask ${old.name} for the shard`);
    const advice = step.isCertain === true ? step.advice : `${step.advice} ${unasked}`;
    return { ...step, sentence: `${silence}. ${step.sentence}`, ...(advice && { advice }) };
  }
  const heard = arrivals(cluster, old, next).at(-1);
  if (isRecent(cluster, heard)) return withoutEntry(cluster, next, heard, 'data');
  const silence = `${next.name} still sends to ${old.name}, and nothing comes back`;
  const keep = `${old.name} has to keep the data until they are in the log of ${next.name}, and to send them each time that it is asked.`;
  // An entry that follows from a message of the new group may be the one that deleted the data.
  const causes = new Set(arrivals(cluster, next, old).map(({ event }) => event));
  const suspects = entries(cluster, old).filter(({ event }) => causes.has(event));
  // Of the entries from before this move, the first that has reached the log during the move counts, too.
  const stored = arrivals(cluster, old, alone(LOG)).find(
    ({ event, sentBy }) => event > move.made.event && suspects.some((act) => act.event === sentBy),
  );
  const entry = suspects.findLast(
    ({ event }) => event > move.made.event || event === stored?.sentBy,
  );
  if (entry === undefined)
    return {
      sentence: `${silence}. Its last try was at #${question?.event}`,
      at: question,
      advice: keep,
    };
  const late =
    entry.event > move.made.event
      ? undefined
      : arrivals(cluster, alone(LOG), old).find(({ sentBy }) => sentBy === stored?.event);
  const delay = late === undefined ? '' : `. It came out of the log only at #${late.event}`;
  return {
    sentence: `${silence}. At #${entry.event}, ${entry.node} appended an entry on a message of ${next.name}${delay}`,
    at: late ?? entry,
    advice: `${keep} If the entry of #${entry.event} deleted them, look at which shard and which move were confirmed, and whether ${next.name} had that shard by then.`,
  };
}

/** Finds a new group that keeps sending to a former owner of the shard, although no open move concerns these two. */
function asksAThirdGroup(cluster: Store, { shard, number, from, to }: Move): Finding | undefined {
  const open = unfinishedMoves(cluster);
  const formerOwners = cluster
    .outputs('stops')
    .flatMap(({ node, data }) => (data.shard === shard ? [groupOf(node)] : []));
  for (const third of new Set(formerOwners)) {
    const isParty = (name: string | null): boolean => name === to || name === third;
    if (third === from || third === to || open.some((one) => isParty(one.from) && isParty(one.to)))
      continue;
    const at = messages(cluster, group(cluster, to), group(cluster, third)).at(-1);
    if (cluster.nowMs - (at?.atMs ?? -Infinity) > 2 * TICK_MS) continue;
    return {
      sentence: `It still sends to ${third} (#${at?.event}), which had the shard earlier`,
      at,
      advice: `Look whether that message asks for shard ${shard}. The data are with ${from}, which had the shard in configuration ${number - 1}. Look the old group up anew for each move. If the message is about something else, find the condition that keeps ${to} from asking ${from}.`,
      isCertain: true,
    };
  }
  return undefined;
}

/** Says whether a group appends anything, although messages still come to it. */
function withoutEntry(
  cluster: Store,
  servers: Party,
  heard: ReturnType<typeof arrivals>[number] | undefined,
  what: 'configuration' | 'data',
): Finding {
  const hears = `${servers.name} still hears from ${heard?.from} (#${heard?.event})`;
  const wanted = what === 'data' ? 'the data of the shard' : 'the next configuration';
  const deleted =
    what === 'data'
      ? ` A group hands a shard out also while it waits for another one. If yours does, ${heard?.from} may have deleted the data on the confirmation of another shard or move.`
      : '';
  const withheld = `find the condition under which ${heard?.from} sends nothing else, or has nothing to send.${deleted}`;
  const entry = entries(cluster, servers).at(-1);
  if (!isRecent(cluster, entry)) {
    return {
      sentence: `${hears}, but has appended nothing${toldSince(cluster, entry)}`,
      at: heard,
      advice: `Look whether such a message has ${wanted}. If so, append it each time, until the entry comes out of the log. Otherwise ${withheld}`,
    };
  }
  return {
    sentence: `${hears}, and still appends entries (#${entry?.event})`,
    at: lastOf(heard, entry),
    advice: `Look whether an entry has ${wanted}. If so, find the condition in onEntry that drops it. If only a message has, append it each time that it comes: an entry may be lost. If no message has, ${withheld}`,
  };
}

/** The later of two acts. A report ends with it, and shows no event after it. */
function lastOf(one: Act<ShardedStore> | undefined, other: Finding['at']): Finding['at'] {
  return other !== undefined && 'event' in other && other.event > (one?.event ?? 0) ? other : one;
}
