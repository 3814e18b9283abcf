// Notes on rows that were read with a doubt.

import type { Operation } from '../history.ts';
import { tiedPredecessors } from '../process-order.ts';
import { answersTruth, errorIn, isAnswer, isOk } from './answer.ts';
import { quoted } from './lines.ts';
import { mayMeanMissingKey } from './missing-key.ts';
import type { RowOutcomes } from './row-outcome.ts';
import { type Fields, kindIn, returnsValue, type Vocabulary } from './vocabulary.ts';

/** One note for all rows with a doubt, or none if there are no such rows. */
export function noteOn(
  rows: readonly { readonly line: number }[],
  doubt: string,
  advice: string,
): string[] {
  const [first] = rows;
  if (first === undefined) return [];
  return [`${doubt} (${rows.length} in all, the first in line ${first.line}): ${advice}`];
}

export function noteOnUnsure(rows: readonly { readonly line: number }[]): string[] {
  return noteOn(
    rows,
    'an operation with an error or without success counts as unknown',
    'a field outcome can say ok or fail',
  );
}

/** A lost write shows only if its read counts. */
function noteOnMissingKey(
  unsure: readonly { readonly line: number; readonly fields: Fields }[],
): string[] {
  const reads = unsure.filter(
    ({ fields }) => returnsValue(kindIn(fields)) && mayMeanMissingKey(errorIn(fields)),
  );
  return noteOn(
    reads,
    `a read with the error ${quoted(errorIn(reads[0]?.fields ?? {}))} is not checked`,
    'if its key was missing, write the error "not found"',
  );
}

/** Names the rows that the verdict may not follow. */
export function notesOnRows(
  rows: readonly { readonly line: number; readonly fields: Fields }[],
  history: readonly Operation[],
  model: Vocabulary,
  outcomes: RowOutcomes,
): string[] {
  const unsure = rows.filter(({ fields }) => outcomes.isUnsure(fields));
  const endless = rows.filter(({ fields }, at) => {
    const answer = fields['output'] ?? (returnsValue(kindIn(fields)) ? fields['value'] : undefined);
    const isSaid = (fields['outcome'] ?? outcomes.inOutput(fields)) !== undefined;
    const isUnknown = history[at]?.outcome === 'info';
    return isUnknown && (answer ?? null) !== null && !isSaid && !outcomes.isUnsure(fields);
  });
  const unread = rows.filter(({ fields }, at) => {
    const { output = null } = fields;
    const kind = kindIn(fields);
    if (model === 'own' || history[at]?.outcome !== 'ok' || output === null) return false;
    if (outcomes.inOutput(fields) !== undefined || isAnswer(output, kind, model)) return false;
    // A write may return its revision, its value, or true.
    const isHarmless = /^(|true|-?\d+)$/i.test(String(output)) || output === fields['value'];
    return !isOk(output) && (answersTruth(kind, model) || !isHarmless);
  });
  const twofold = rows.filter(({ fields }, at) => {
    const isRead = model !== 'own' && returnsValue(kindIn(fields));
    return isRead && fields['output'] === null && (history[at]?.output ?? null) !== null;
  });
  const written = new Set(
    rows.flatMap(({ fields }) =>
      returnsValue(kindIn(fields)) ? [] : [fields['value'], fields['to']],
    ),
  );
  const overruled = rows.filter(({ fields }, at) => {
    const found = history[at]?.output;
    const isRead = model !== 'own' && returnsValue(kindIn(fields));
    const hasBoth = (fields['value'] ?? '') !== '' && written.has(fields['value']);
    return (
      isRead && hasBoth && found !== undefined && typeof found !== 'object' && !written.has(found)
    );
  });
  const tied = tiedPredecessors(history.toSorted((one, other) => one.invokedAt - other.invokedAt));
  const ofOneInstant = rows.filter((_, at) => {
    const one = history[at];
    const before = one && tied.get(one);
    return before !== undefined && before.invokedAt === (one?.returnedAt ?? one?.invokedAt);
  });
  return [
    ...noteOnUnsure(unsure),
    ...noteOnMissingKey(unsure),
    ...noteOn(
      ofOneInstant,
      'operations of one client at one instant count in the order of their rows',
      'keep the rows in the order in which they were logged',
    ),
    ...noteOn(
      twofold,
      'a read has the result null beside a value, and its value counts',
      'leave the value out if the read returned null',
    ),
    ...noteOn(
      overruled,
      'a read has a result that nobody wrote beside a value, and its result counts',
      'if the result only tells of success, call its field success or http_status',
    ),
    ...noteOn(
      endless,
      'an operation with an answer and without an end counts as unknown',
      'give it an end, or its answer is not checked',
    ),
    ...noteOn(
      unread,
      'a result that is not understood counts as success',
      'a field outcome can say ok, fail or info',
    ),
  ];
}
