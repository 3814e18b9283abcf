// The workloads broadcast and g-set: a set that only grows, and is the same at all nodes in the end.

import type { Value } from '@netsplit/checkers';
import * as z from 'zod';
import { shown } from '../protocol/message.ts';
import type { Settings } from '../settings.ts';
import { neighbours } from './topology.ts';
import {
  type Call,
  type Finding,
  invalid,
  listOf,
  ofType,
  succeeded,
  whyUnreadable,
  type Workload,
} from './workload.ts';

/** The type of the request that adds, its field, and the field of a read's reply. */
export interface SetWords {
  readonly add: string;
  readonly element: string;
  readonly elements: string;
}

export const BROADCAST: SetWords = { add: 'broadcast', element: 'message', elements: 'messages' };
export const G_SET: SetWords = { add: 'add', element: 'element', elements: 'value' };

export function broadcast(settings: Settings): Workload {
  return { ...growingSet(BROADCAST), setup: { type: 'topology', topology: neighbours(settings) } };
}

export function growingSet(words: SetWords): Workload {
  let next = 0;
  return {
    replies: {
      [words.add]: z.object({}),
      read: z.object({ [words.elements]: listOf(z.unknown()) }),
    },
    client: (ask, draws) => () =>
      ask(draws.below(2) === 0 ? { type: 'read' } : { type: words.add, [words.element]: next++ }),
    finish: (ask) => ask({ type: 'read' }),
    check: (history) => check(history, words),
    warnings: (history) => repetitionIn(history, words),
    stableLatenciesMs: (history) => stableLatenciesMs(history, words),
  };
}

function elementsOf({ reply }: Call, words: SetWords): ReadonlySet<Value | undefined> {
  return new Set(reply?.[words.elements] as readonly Value[] | null);
}

function check(history: readonly Call[], words: SetWords): Finding | undefined {
  const adds = new Map(
    ofType(history, words.add).map((call) => [call.request[words.element], call]),
  );
  // For each element, a call that proves that it is in the set: its acknowledgement, or a read.
  const proofs = new Map([...adds].filter(([, { outcome }]) => outcome === 'ok'));
  const reads = succeeded(history, 'read');
  for (const read of reads) {
    for (const element of elementsOf(read, words)) {
      const add = adds.get(element);
      const why = whyUnreadable(add, read);
      if (why !== undefined) {
        const type =
          typeof element === 'number'
            ? ''
            : ' Clients send integers, and a read returns them as integers.';
        return invalid(
          `${read.node} returned the ${words.element} ${shown(element)}, but ${why}.${type}`,
          [add, read],
        );
      }
      if (!read.isFinal && !proofs.has(element)) proofs.set(element, read);
    }
  }
  const finals = reads.filter(({ isFinal }) => isFinal);
  for (const read of finals) {
    const present = elementsOf(read, words);
    const lost = [...proofs.keys()].filter((element) => !present.has(element));
    if (lost.length === 0) continue;
    const why = `The final read of ${read.node} lacks ${lost.length} of ${proofs.size} ${words.element}s: ${shown(lost)}.`;
    const holders = finals.filter((other) => elementsOf(other, words).has(lost[0]));
    const where = `Nodes whose final read has ${shown(lost[0])}: ${holders.map(({ node }) => node).join(', ') || 'none'}.`;
    return {
      ...invalid(why, [proofs.get(lost[0]), read], [where]),
      advice:
        holders.length === 0
          ? `No node has ${shown(lost[0])} in the end, so a node has dropped it. A node has to take the union of its own set and the one that it gets.`
          : missingPath(read, [...adds.values()], words),
      lack: {
        nodes: [read.node],
        writes: lost.flatMap((element) => adds.get(element) ?? []),
        otherwise: `If it does, check that it never gives up, and that a confirmation clears only the ${words.element}s that it confirms.`,
      },
    };
  }
  return undefined;
}

/** Names the nodes from which nothing has reached the node of a final read. */
function missingPath(read: Call, adds: readonly Call[], words: SetWords): string {
  const present = elementsOf(read, words);
  const others = adds.filter(({ node, outcome }) => node !== read.node && outcome === 'ok');
  const cutOff = [...Map.groupBy(others, ({ node }) => node)]
    .filter(([, calls]) => !calls.some(({ request }) => present.has(request[words.element])))
    .map(([node]) => node);
  return cutOff.length === 0
    ? `Some ${words.element}s of every node reach ${read.node}, so others get lost on the way. A node has to send each one again until it is confirmed, and a confirmation clears only those that it confirms.`
    : `${read.node} has none of the ${words.element}s that clients sent to ${cutOff.toSorted().join(', ')}. A node that sends only to its neighbours has to send to all of them, and to pass on what it gets from another node.`;
}

/** Maelstrom passes a read that repeats an element, so this changes no verdict. */
function repetitionIn(history: readonly Call[], words: SetWords): string[] {
  for (const read of succeeded(history, 'read')) {
    const listed = (read.reply?.[words.elements] ?? []) as readonly Value[];
    if (elementsOf(read, words).size === listed.length) continue;
    const repeated = listed.find((element, at) => listed.indexOf(element) < at);
    return [
      `${read.node} listed the ${words.element} ${shown(repeated)} twice in the read #${read.event}. The workload allows that, but a set has each ${words.element} once.`,
    ];
  }
  return [];
}

function stableLatenciesMs(history: readonly Call[], words: SetWords): number[] {
  const adds = succeeded(history, words.add);
  const latenciesMs = adds.map(() => 0);
  for (const read of succeeded(history, 'read')) {
    const present = elementsOf(read, words);
    adds.forEach(({ request, endedAtMs }, at) => {
      if (endedAtMs < read.invokedAtMs && !present.has(request[words.element]))
        latenciesMs[at] = read.invokedAtMs - endedAtMs;
    });
  }
  return latenciesMs;
}
