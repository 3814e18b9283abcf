// Finds answers that a file has, and that the history lacks. The verdict may then blame a right operation.

import type { History } from '../history.ts';
import { hasTrouble, truthIn } from './answer.ts';
import { isReadColumn } from './columns.ts';
import type { LogEvent } from './event.ts';
import { noteOn } from './row-notes.ts';
import { outcomeIn } from './row-outcome.ts';
import { type Fields, kindIn, returnsValue, type Vocabulary } from './vocabulary.ts';

/** If all reads returned nothing, a note for each unread field in which they have only written values. */
export function notesOnUnreadAnswer(
  records: readonly { readonly fields: Fields }[],
  history: History,
  model: Vocabulary,
): string[] {
  if (model === 'own') return [];
  const inputs = history.map(({ input }) => input as Fields);
  const hasAnswer = ({ input, output }: History[number]): boolean =>
    returnsValue(kindIn(input as Fields)) && (output ?? null) !== null;
  if (history.some(hasAnswer)) return [];
  const written = new Set(inputs.flatMap(({ value, to }) => value ?? to ?? []));
  const reads = records.filter(({ fields }) => returnsValue(kindIn(fields)));
  const names = new Set(reads.flatMap(({ fields }) => Object.keys(fields)));
  const isLikeAnswer = (name: string): boolean => {
    const values = reads.flatMap(({ fields }) => fields[name] ?? []);
    return values.length > 0 && values.every((value) => written.has(value));
  };
  return [...names]
    .filter((name) => !isReadColumn(name) && isLikeAnswer(name))
    .map(
      (name) =>
        `${name} is not read, and no read returned anything: if it has their answers, call it output`,
    );
}

/** A note on those events of type `ok` whose other fields tell of a failure. */
export function noteOnDoubtfulEnds(ended: readonly LogEvent[], model: Vocabulary): string[] {
  if (model === 'own') return [];
  const isBad = (said: unknown): boolean => (outcomeIn(said) ?? 'ok') !== 'ok';
  const doubtful = ended.filter(({ f, fields }) => {
    const { outcome, output } = fields;
    const isWord = !returnsValue(f) && typeof output === 'string' && truthIn(output) === undefined;
    return hasTrouble(f, fields) || isBad(outcome) || (isWord && isBad(output));
  });
  return noteOn(
    doubtful,
    'an event of type ok counts as success, although another field tells of a failure',
    'give it the type fail or info; a compare-and-set that did not swap may have the output false',
  );
}
