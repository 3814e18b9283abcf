// The chain of causes follows messages. A wrong step that only changed a node's state is not on it, so the report adds likely ones.

import { changesOf, nameOf, type Trace, type TraceEvent } from '@netsplit/simulator';
import { earlierDeliveryOf } from '../events/doubled-message.ts';
import { isBeside } from '../events/question.ts';
import { isShown } from '../events/shown.ts';
import { nodesIn } from '../words/named.ts';
import { MOST_EVENTS } from './surroundings.ts';
import { holds } from '../words/values.ts';

/** The events before the end of a story that may have spoiled the state of its nodes. `said` is the violation's sentence. */
export function suspectsOf(
  shown: readonly TraceEvent[],
  trace: Trace,
  said: string,
): readonly TraceEvent[] {
  const end = shown.at(-1);
  if (end === undefined) return [];
  const nodes = new Set(shown.map(({ node }) => node));
  const changes = trace.events
    .slice(0, trace.positionOf(end.n))
    .filter((event) => nodes.has(event.node) && isChange(event));
  const own = changes.filter(({ node }) => node === end.node);
  const kinds = new Set(shown.map(kindOf));
  const copy = own.slice(-LAST_CHANGES).findLast((event) => earlierDeliveryOf(event, trace));
  return [
    // One more event of a kind that is shown already tells little.
    ...own.slice(-1).filter((event) => !kinds.has(kindOf(event))),
    own.findLast(isRestart) ?? changes.findLast(isRestart),
    changes.findLast(({ crashedAfter }) => crashedAfter !== undefined),
    ...(copy === undefined ? [] : [earlierDeliveryOf(copy, trace), copy]),
    shown.length < MOST_EVENTS ? lastChangeOfRival(end, said, trace) : undefined,
    ...quotedIn(said).map((value) => lastRemovalOf(value, changes.slice(-FAR_BACK), trace)),
  ].filter((event) => event !== undefined);
}

/** A doubled message is a suspect if it made one of a node's last changes. */
const LAST_CHANGES = 5;
/** How many changes are searched for the removal of a value. */
const FAR_BACK = 300;
const MOST_QUOTED = 2;

/** If a sentence sets the node of an event against one other node, the last change of that node is the other half of the conflict. */
function lastChangeOfRival(end: TraceEvent, said: string, trace: Trace): TraceEvent | undefined {
  const named = nodesIn(said, trace);
  if (named.length !== 2 || !named.includes(end.node) || !isShown(end)) return undefined;
  const rival = named.find((node) => node !== end.node);
  return trace.events.findLast(
    (event) => event.n < end.n && event.node === rival && isChange(event),
  );
}

function isRestart(event: TraceEvent): boolean {
  return event.kind === 'start' && event.incarnation > 0;
}

function isChange(event: TraceEvent): boolean {
  if (event.kind === 'start') return isRestart(event);
  return event.crashedAfter !== undefined || ((event.state ?? []).length > 0 && !isBeside(event));
}

/** The trigger of an event, the fields that it changed and the kinds of its effects, without values. */
function kindOf(event: TraceEvent): string {
  const trigger = event.kind === 'message' ? nameOf(event.message) : event.kind;
  const fields = new Set(event.state?.map(([[field]]) => field));
  return [trigger, ...fields, ...new Set(event.effects.map((effect) => effect.do))].join();
}

function quotedIn(said: string): readonly string[] {
  const texts = [...said.matchAll(/(?<!\w)(['"])([^'"]+)\1(?!\w)/g)].map(([, , text = '']) => text);
  return [...new Set(texts)].slice(0, MOST_QUOTED);
}

/** The last event after which a node had a value nowhere in its state. A node that answers a request is done with its values. */
function lastRemovalOf(
  value: string,
  changes: readonly TraceEvent[],
  trace: Trace,
): TraceEvent | undefined {
  // States are cheapest to compute in the order of the run.
  const removals = changes.filter(
    (event) =>
      event.effects.every((effect) => effect.do !== 'respond') && removes(event, value, trace),
  );
  return removals.at(-1);
}

function removes(event: TraceEvent, value: string, trace: Trace): boolean {
  // A state may be large, so the event's changes are asked first.
  const mayRemove = changesOf(event, trace).some(({ kind, label, before, after }) =>
    kind === 'resized'
      ? Number(after) < Number(before)
      : holds(before, value) || (kind === 'removed' && label.includes(value)),
  );
  const hasAfter = (n: number): boolean => holds(trace.stateAt(n).get(event.node), value);
  return mayRemove && hasAfter(event.n - 1) && !hasAfter(event.n);
}
