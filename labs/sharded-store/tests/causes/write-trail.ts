// Follows the write that a wrong result has twice, or may lack, through the logs and the moves. A report lists the events that are named.

import type { Finding, OutputAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, LOG, shardOf } from '../../given.ts';
import { answeredAfterStop, commandsOf } from '../history.ts';
import type { Store } from '../store.ts';
import { told } from '../told.ts';
import { answerPath } from './answer-path.ts';
import { fieldsIn, valuesIn } from './contents.ts';
import type { Commanded } from './wrong-result.ts';

type Change = OutputAct<ShardedStore, 'serves' | 'stops'>;

/** An entry, at the first server of its group that got it. */
interface Reading {
  readonly node: NodeId;
  readonly event: number;
  readonly entry: unknown;
}

interface Trail {
  readonly facts: readonly string[];
  readonly advice?: string;
}

/** The steps of the write behind the answer at which a test has failed. */
export function writeTrail(
  cluster: Store,
  { event = 0, advice }: Violation,
  guide: string,
): Finding<ShardedStore> | undefined {
  const [answer] = cluster.responses((act) => act.event === event);
  const wrong = commandsOf(cluster).find(({ id }) => id === answer?.id);
  if (wrong === undefined) return undefined;
  const { key } = wrong.request;
  const writes = cluster.acts
    .filter((act) => act.event <= event)
    .flatMap((act) =>
      act.kind === 'requested' ? commandsOf(cluster).filter(({ id }) => id === act.id) : [],
    )
    .filter(({ request }) => request.key === key && request.kind !== 'get');
  const result = String(wrong.response?.result);
  const count = (text: string, write: Commanded): number => text.split(valueOf(write)).length;
  const written = writes.map(valueOf).join(' ');
  const doubled = writes.findLast(
    (write) => write.request.kind === 'append' && count(result, write) > count(written, write),
  );
  const earlier = writes.findLast((write) => answeredAt(cluster, write) < event);
  const trail = doubled
    ? ofDoubled(cluster, doubled, event)
    : earlier && ofEarlier(cluster, earlier, event);
  if (trail === undefined) return undefined;
  const afterStop = answeredAfterStop(cluster, key, wrong.answeredAtMs ?? 0);
  return {
    sentence: trail.facts.join('. '),
    advice: advice ?? trail.advice ?? afterStop ?? guide,
  };
}

export function ofDoubled(cluster: Store, write: Commanded, end: number): Trail | undefined {
  const all = readingsOf(cluster, write, end);
  const readings = all.filter((one) => carries(one.entry, write) && isServed(cluster, write, one));
  const [first] = readings;
  const last = readings.at(-1);
  if (first === undefined || last === undefined || first === last) return undefined;
  const facts = [
    `An entry with ${told(write.request)} of ${write.node} came out of the log at #${first.event} (${first.node}), and another one at #${last.event} (${last.node})`,
  ];
  const changed = changedRetry(cluster, write, last.event);
  const moves = movesOf(cluster, write, first.event, last.event);
  const hasMoved = moves.length > 0;
  const stored = hasMoved
    ? 'The answers have to move with the shard, and onEntry has to compare each command with them.'
    : 'Compare each command in onEntry with the stored answer of its client. Nothing may remove that answer, or replace it with an older one.';
  if (changed !== undefined) {
    return {
      facts: [...facts, ...moves, changed],
      advice: `If that field is the number of the command: a retry has to keep it, also after a refusal or a new configuration. ${stored}`,
    };
  }
  const between = hasMoved ? moves : otherChange(cluster, first, last);
  const other = all
    .slice(all.indexOf(first), all.indexOf(last))
    .findLast(({ node, entry }) => groupOf(node) === groupOf(last.node) && !carries(entry, write));
  if (between.length === 0 && other !== undefined)
    facts.push(`In between, at #${other.event}, came a different entry that names ${write.node}`);
  return { facts: [...facts, ...between], advice: stored };
}

function ofEarlier(cluster: Store, write: Commanded, end: number): Trail | undefined {
  const reply = answerPath(cluster, write)?.reply;
  if (reply === undefined) return undefined;
  return {
    facts: [
      `${reply.from} had answered ${told(write.request)} of ${write.node} at #${reply.sentBy}`,
      ...movesOf(cluster, write, reply.sentBy, end),
    ],
  };
}

export function valueOf({ request }: Commanded): string {
  return request.kind === 'get' ? '' : request.value;
}

function answeredAt(cluster: Store, { id }: Commanded): number {
  return cluster.responses((act) => act.id === id)[0]?.event ?? Infinity;
}

export function carries(message: unknown, { request }: Commanded): boolean {
  const values = valuesIn(message);
  return Object.values(request).every((part) => values.includes(part));
}

/** The entries that name the client of a write, up to an event. Counts entries as `Replica` does. */
export function readingsOf(cluster: Store, write: Commanded, end: number): readonly Reading[] {
  /** Server or group → the number of entries that it has had. */
  const read = new Map<string, number>();
  const readings: Reading[] = [];
  for (const act of cluster.acts) {
    if (act.kind === 'started') read.delete(act.node);
    if (act.kind !== 'delivered' || act.from !== LOG || act.event > end) continue;
    const { node, event } = act;
    const { after, entries } = act.message as { after: number; entries: readonly unknown[] };
    if (after > (read.get(node) ?? 0)) continue;
    for (const entry of entries.slice((read.get(groupOf(node)) ?? 0) - after))
      readings.push({ node, event, entry });
    for (const reader of [node, groupOf(node)])
      read.set(reader, Math.max(read.get(reader) ?? 0, after + entries.length));
  }
  return readings.filter(({ entry }) => valuesIn(entry).includes(write.node));
}

/** The outputs `serves` and `stops`, in their order. */
function changesIn({ acts }: Store): readonly Change[] {
  return acts.flatMap((act) =>
    act.kind === 'output' && act.output !== 'configuration' ? [act] : [],
  );
}

export function isServed(
  cluster: Store,
  { request }: Commanded,
  { node, event }: Reading,
): boolean {
  const last = changesIn(cluster).findLast(
    (act) => act.node === node && act.event <= event && act.data.shard === shardOf(request.key),
  );
  return last?.output === 'serves' || last?.event === event;
}

/** The moves of a write's shard between two events. */
export function movesOf(
  cluster: Store,
  { request }: Commanded,
  from: number,
  to: number,
): string[] {
  const shard = shardOf(request.key);
  const changes = changesIn(cluster).filter((act) => act.data.shard === shard && act.event <= to);
  const firstOf = (output: Change['output'], number: number): Change | undefined =>
    changes.find((act) => act.output === output && act.data.number === number);
  return [...new Set(changes.map(({ data }) => data.number))].flatMap((number) => {
    const [stop, begin] = [firstOf('stops', number), firstOf('serves', number)];
    if (stop === undefined || begin === undefined || begin.event <= from) return [];
    return `${stop.node} gave shard ${shard} away at #${stop.event}, and ${begin.node} began to serve it at #${begin.event}`;
  });
}

function otherChange(cluster: Store, first: Reading, last: Reading): string[] {
  const change = changesIn(cluster).find(
    ({ node, event }) => node === last.node && event > first.event && event < last.event,
  );
  if (change === undefined) return [];
  return [
    `In between, at #${change.event}, ${change.node} output '${change.output}' for shard ${change.data.shard}`,
  ];
}

/** Finds a retry with another number than the first message. Two equal commands of a client cannot be told from that. */
export function changedRetry(cluster: Store, write: Commanded, end: number): string | undefined {
  const own = commandsOf(cluster).filter(({ node }) => node === write.node);
  if (own.some((one) => one !== write && carries(one.request, write))) return undefined;
  const [first, ...retries] = cluster.sent(
    ({ node, event, message }) => node === write.node && event < end && carries(message, write),
  );
  const before = new Map(fieldsIn(first?.message));
  for (const { event, message } of retries) {
    for (const [name, now] of new Map(fieldsIn(message))) {
      const was = before.get(name);
      if (typeof was === 'number' && typeof now === 'number' && was !== now)
        return `${write.node} sent the command with ${name} ${was} at #${first?.event}, and with ${name} ${now} at #${event}`;
    }
  }
  return undefined;
}
