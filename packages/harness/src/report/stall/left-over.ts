import { changesOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { listed } from '../words/listed.ts';
import type { Stall } from './stall-explanation.ts';

/** Items that a node still has in a list or a Set at the end of a run. */
interface Leftover {
  readonly node: NodeId;
  readonly label: string;
  readonly size: number;
  /** The event that put in the last item, or took one out. */
  readonly since: TraceEvent;
}

/**
 * Explains a run that came to rest by what nodes still keep for later, such as messages that they hold back. Only lists and Sets
 * from which some node has taken something out count: others are memories.
 */
export function leftOver(trace: Trace): Stall | undefined {
  const kept = new Map<string, Leftover>();
  const emptied = new Set<string>();
  for (const event of trace.events) {
    if (event.kind === 'start') {
      for (const [key, { node }] of kept) if (node === event.node) kept.delete(key);
    }
    for (const { kind, label, before, after } of changesOf(event, trace)) {
      if (kind !== 'resized' || typeof before !== 'number' || typeof after !== 'number') continue;
      if (after < before) emptied.add(fieldOf(label));
      kept.set(`${event.node} ${label}`, { node: event.node, label, size: after, since: event });
    }
  }
  const left = [...kept.values()].filter(
    ({ label, size }) => size > 0 && emptied.has(fieldOf(label)),
  );
  const [last] = left.toSorted((one, other) => other.since.n - one.since.n);
  if (last === undefined) return undefined;
  const { node, label, size, since } = last;
  const alike = left.filter((one) => fieldOf(one.label) === fieldOf(label));
  const nodes = [...new Set(alike.map((one) => one.node))].toSorted();
  const items = size === 1 ? '1 item' : `${size} items`;
  const what =
    nodes.length === 1
      ? `${node} still has ${items} in ${label}`
      : `${listed(nodes)} still have items in ${fieldOf(label)}`;
  return {
    at: since,
    events: alike.map((one) => one.since),
    conclusion: `${what}, unchanged since #${since.n}. No message is under way and no timer is set, so nothing makes ${nodes.length === 1 ? node : 'them'} look there again`,
    advice: `What does ${node} wait for before it takes the first item out of ${label}? Either that has come, and ${node} did not look again, or another node has not sent it.`,
    needsGuide: true,
  };
}

/** A label without keys and indexes: `links[p2].unconfirmed` and `links[p3].unconfirmed` are the same field. */
function fieldOf(label: string): string {
  return label.replaceAll(/\[[^\]]*\]/g, '');
}
