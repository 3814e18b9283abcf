import { type NodeId, requestWords, type Trace, type TraceEvent } from '@netsplit/simulator';

/** The nodes that a sentence names, in its order. `request r1` names no node. */
export function nodesIn(sentence: string, trace: Trace): readonly NodeId[] {
  const words = sentence.replaceAll(/\b[Rr]equest r\d+/g, '').match(/\w+/g);
  return [...new Set(words)].filter((word) => trace.has(word));
}

/** A request in a sentence, so that nobody takes it for a node. */
export function requestIn({ id }: { readonly id: string }, trace: Trace): string {
  return requestWords(id, trace.header.nodes);
}

/** The events that a sentence names as `#12`. `m3#2` is a name. */
export function numberedIn(sentence: string, trace: Trace): readonly TraceEvent[] {
  return [...new Set(sentence.match(/(?<=\B#)\d+/g))].flatMap(
    (n) => trace.eventAt(Number(n)) ?? [],
  );
}
