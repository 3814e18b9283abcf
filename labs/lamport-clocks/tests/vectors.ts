// Compares the vectors that processes gave to their events with the simulator's own causality.

import type { Cluster, Operation, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { VectorClocks } from '../contract.ts';
import type { Relation, Vector, VectorMessage } from '../given.ts';
import { blameMissingEvent } from './causes/missing-event.ts';
import { withOwnMessage } from './causes/own-message.ts';

export type VectorStamped = OutputAct<VectorClocks, 'stamped'>;

/** A vector in a sentence, in the order of the processes: `⟨p1 2, p2 0, p3 1⟩`. */
export function vectorText(
  vector: Vector | null | undefined,
  processes: readonly NodeId[],
): string {
  // A wrong output may lack its vector.
  if (vector === undefined || vector === null) return 'none';
  const entries = processes.map((process) => `${process} ${vector[process] ?? 0}`);
  const others = Object.keys(vector).filter((process) => !processes.includes(process));
  return `⟨${[...entries, ...others.map((process) => `${process} ${vector[process]}`)].join(', ')}⟩`;
}

/** An event in a sentence: `the receipt at p2 (#9, ⟨p1 2, p2 1⟩)`. */
export function eventText(
  { event, node, data }: VectorStamped,
  cluster: Cluster<VectorClocks>,
): string {
  const events = { act: 'the act', send: 'the sending', receive: 'the receipt' };
  return `${events[data.event]} at ${node} (#${event}, ${vectorText(data.vector, cluster.nodes)})`;
}

/**
 * Expects that the vector of each event counts, for each process, the events in its past, itself included. Then
 * the vector of one event is smaller than that of another exactly if it happened before the other.
 */
export function expectVectorsTellCausality(cluster: Cluster<VectorClocks>): void {
  const stamped = cluster.outputs('stamped');
  for (const event of stamped) {
    const past: Record<NodeId, number> = {};
    for (const other of stamped) {
      if (other !== event && !cluster.happenedBefore(other.event, event.event)) continue;
      past[other.node] = (past[other.node] ?? 0) + 1;
    }
    if (vectorText(past, cluster.nodes) === vectorText(event.data.vector, cluster.nodes)) continue;
    cluster.expect(
      false,
      `${eventText(event, cluster)} should have the vector ${vectorText(past, cluster.nodes)}: so many events of each process are in its past, itself included`,
      event,
      withOwnMessage(adviceFor(cluster, event, past), cluster, event.event),
    );
  }
}

/** How two vectors are related, entry by entry. */
export function related(a: Vector, b: Vector): Relation {
  const processes = [...new Set([...Object.keys(a), ...Object.keys(b)])];
  const differences = processes.map((process) => (a[process] ?? 0) - (b[process] ?? 0));
  const isLess = differences.some((difference) => difference < 0);
  const isMore = differences.some((difference) => difference > 0);
  if (isLess && isMore) return 'concurrent';
  if (isLess) return 'before';
  return isMore ? 'after' : 'equal';
}

/** Expects that the events of a process have these vectors, in order, and that there are no further events. */
export function expectVectors(
  cluster: Cluster<VectorClocks>,
  node: NodeId,
  vectors: readonly Vector[],
  because: string,
  advice?: string,
): void {
  const stamped = cluster.outputs('stamped').filter((act) => act.node === node);
  if (stamped.length !== vectors.length) blameMissingEvent(cluster, node);
  const text = (vector: Vector): string => vectorText(vector, cluster.nodes);
  // For a missing event, compare a vector that equals no expected vector.
  const wrong = vectors.findIndex(
    (vector, at) => text(stamped[at]?.data.vector ?? { none: 1 }) !== text(vector),
  );
  const told = stamped.map(({ data }) => text(data.vector)).join(' ') || 'none';
  cluster.expect(
    wrong === -1 && stamped.length === vectors.length,
    `the events of ${node} were given the vectors ${told}, and by the rules they have ` +
      `${vectors.map(text).join(' ')}: ${because}`,
    stamped[wrong],
    advice ?? adviceFor(cluster, stamped[wrong], vectors[wrong]),
  );
}

/** The rule for the entry that is wrong. Undefined if an event is missing, or one too many. */
function adviceFor(
  cluster: Cluster<VectorClocks>,
  told?: VectorStamped,
  right?: Vector,
): string | undefined {
  if (told === undefined || right === undefined) return undefined;
  const { event, vector } = told.data;
  const others = (one: Vector): Vector => ({ ...one, [told.node]: 0 });
  if (related(others(vector), others(right)) === 'equal') {
    return "The process's own entry is wrong. Add 1 to it once in each act, sending and receipt, store the new vector, and then output it. A missing entry is 0.";
  }
  const stranger = Object.keys(others(vector)).find((name) => !cluster.nodes.includes(name));
  if (stranger !== undefined) {
    return `'${stranger}' is no process. Each entry has the name of a process, and your own is this.id. In an object, such a name needs brackets: { ...vector, [this.id]: count }.`;
  }
  if (event !== 'receive') {
    return "The entry of another process is wrong. An act or a sending changes only the process's own entry. Store the merged vector at each receipt.";
  }
  return (
    whyWrongAtAReceipt(cluster, told, right) ??
    "The entry of another process is wrong. The message carries the whole vector of its sending, after that event is counted. For every name in either vector, the receiver takes the greater number, not only for the sender's name. Merge first. Then count the receipt, which keeps all other entries, and output."
  );
}

/** Tells a wrong message from a receipt that is counted for the sender, and from the ways to merge wrongly. */
function whyWrongAtAReceipt(
  cluster: Cluster<VectorClocks>,
  { event, node, data }: VectorStamped,
  right: Vector,
): string | undefined {
  // A wrong output may lack its vector.
  const vector = { ...data.vector };
  const [receipt] = cluster.delivered((act) => act.event === event);
  const stamped = cluster.outputs('stamped');
  const sending = stamped.find((act) => act.event === receipt?.sentBy);
  if (receipt === undefined || sending === undefined) return undefined;
  const text = (one?: Vector): string => vectorText(one, cluster.nodes);
  // Code that ignores the types may send a message of another shape.
  const carried = (receipt.message as Partial<VectorMessage> | null)?.vector;
  if (carried !== undefined && text(carried) !== text(sending.data.vector)) {
    return `The message of #${sending.event} carries ${text(carried)}, and its sending has ${text(sending.data.vector)}. Count the sending first, and then send the whole vector: an earlier message may be late or lost.`;
  }
  const before =
    stamped.findLast((act) => act.node === node && act.event < event)?.data.vector ?? {};
  const entry = (one: Vector, name: NodeId): number => one[name] ?? 0;
  const sent = sending.data.vector;
  const others = cluster.nodes.filter((name) => name !== node);
  const isMadeBy = (combine: (own: number, told: number) => number): boolean =>
    others.every((name) => entry(vector, name) === combine(entry(before, name), entry(sent, name)));
  if (isMadeBy(Math.max)) {
    return `The receiver merged by the rule, but the sending at #${sending.event} had a wrong vector already: ${text(sent)}. Follow the events of ${sending.node} back to the first wrong one.`;
  }
  if (isMadeBy((own, told) => own + told)) {
    return `The entries of the other processes are the sums of ${text(before)} and the message's ${text(sent)}. Both vectors count the same events, so merge takes the greater number for each name.`;
  }
  const { from } = receipt;
  if (entry(vector, from) === entry(right, from) + 1) {
    return `The entry of the sender ${from} is 1 too great. A receipt is an event of the receiver. Count it in the entry of this.id, not in that of the sender.`;
  }
  const lowered = others.find((name) => entry(vector, name) < entry(before, name));
  if (lowered !== undefined) {
    return `The entry of ${lowered} went down from ${entry(before, lowered)} to ${entry(vector, lowered)}. The receiver keeps what it knew, and takes the greater number for every name, for the sender's entry too: a late message has an old one.`;
  }
  if (text({ ...vector, [node]: 0 }) !== text({ ...before, [node]: 0 })) return undefined;
  return 'The receipt has taken nothing from the message. Merge first, and store the result: merge returns a new vector. It has the greater number for every name in either vector, and a missing entry is 0. Then count the receipt, and output.';
}

/** Asks a process how events with these vectors are related. */
export async function askedRelation(
  cluster: Cluster<VectorClocks>,
  node: NodeId,
  pairs: readonly (readonly [a: Vector, b: Vector])[],
): Promise<readonly Operation<VectorClocks>[]> {
  const asked = pairs.map(([a, b]) => cluster.request(node, { kind: 'relate', a, b }));
  await cluster.runUntil(() => asked.every(({ answered }) => answered), {
    withinMs: 100,
    what: `${node} answers how ${pairs.length === 1 ? 'two vectors are' : 'vectors are'} related`,
    cause: () => {
      const open = asked.find(({ answered }) => !answered);
      return {
        sentence: `${node} has not answered ${open?.id}`,
        at: open,
        advice:
          "In VectorProcess.onRequest, for 'relate': compare request.a with request.b, and call this.respond with the relation.",
      };
    },
  });
  return asked;
}
