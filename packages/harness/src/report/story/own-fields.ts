// Chooses the fields that the sentence of an event shows, if it has no room for all. Those of a given base class give way first, and then
// counters that change all the time.

import { changesOf, sentence, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Contract } from '../../contract/contract.ts';
import type { Subject } from '../../subject/subject.ts';

/** An event with so few changes shows all of them. */
const MOST_IN_FULL = 4;
const MOST_IF_MARKED = 8;

/** Whether the code under test uses a field of a role. */
export type IsOwnField = (field: unknown, role: string | undefined) => boolean;

/** A subject that was loaded from TypeScript files has their texts. */
interface WithSource extends Subject {
  readonly code?: {
    readonly contract: Contract;
    readonly files: readonly { readonly text: string }[];
  };
}

/** Reads from the source which fields the code uses. Without a source, and for a given role, every field counts. */
export function ownFieldsOf({ code }: WithSource): IsOwnField {
  if (code === undefined) return () => true;
  const used = new Set<unknown>(
    code.files.flatMap(({ text }) => text.match(/(?<=\bthis\.)[\w$]+/g) ?? []),
  );
  return (field, role = '') => used.has(field) || code.contract.given?.[role] !== undefined;
}

/** Role → the student's class, whose fields hold all its state. Empty without a source: a service or a program may hide variables. */
export function ownRolesOf({ code }: WithSource): Contract['roles'] {
  return code?.contract.roles ?? {};
}

/**
 * The same words for an event, with the changes of the student's fields that change least often.
 *
 * @param words begin with the event's sentence
 * @param isMarked the failure points to this event. A reader can only see that a change is missing if all the others are there
 */
export function withOwnFields(
  words: string,
  event: TraceEvent | undefined,
  trace: Trace,
  isOwn: IsOwnField,
  isMarked = false,
): string {
  if (event?.state === undefined) return words;
  const role = trace.header.nodes.find(({ id }) => id === event.node)?.role;
  const counts = changeCounts(event.node, trace);
  const rankOf = (field: string): number =>
    (counts.get(field) ?? 0) + (isOwn(field, role) ? 0 : trace.events.length);
  const { length } = changesOf(event, trace);
  const most = isMarked ? MOST_IF_MARKED : length <= MOST_IN_FULL ? length : undefined;
  return sentence(event, trace, rankOf, most) + words.slice(sentence(event, trace).length);
}

/** The number of a node's events that changed each of its fields. */
function changeCounts(node: string, trace: Trace): ReadonlyMap<unknown, number> {
  const counts = new Map<unknown, number>();
  for (const { node: at, state = [] } of trace.events) {
    if (at !== node) continue;
    for (const field of new Set(state.map(([[first]]) => first))) {
      counts.set(field, (counts.get(field) ?? 0) + 1);
    }
  }
  return counts;
}
