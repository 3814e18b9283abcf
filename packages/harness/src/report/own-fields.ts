// Keeps the fields of a given base class from crowding the student's own fields out of an event's sentence.

import { changesOf, sentence, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Contract } from '../contract/contract.ts';
import type { Subject } from '../subject/subject.ts';

/** The sentence of an event has room for this many changes. */
const MOST_CHANGES = 3;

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

/**
 * Leaves the other fields out of the words for an event, if it changed own fields and more than a sentence has room for.
 *
 * @param words begin with the event's sentence
 */
export function withOwnFields(
  words: string,
  event: TraceEvent | undefined,
  trace: Trace,
  isOwn: IsOwnField,
): string {
  if (event?.state === undefined) return words;
  const role = trace.header.nodes.find(({ id }) => id === event.node)?.role;
  const state = event.state.filter(([[field]]) => isOwn(field, role));
  if (state.length === 0 || state.length === event.state.length) return words;
  if (changesOf(event, trace).length <= MOST_CHANGES) return words;
  return sentence({ ...event, state }, trace) + words.slice(sentence(event, trace).length);
}
