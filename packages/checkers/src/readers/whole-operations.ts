import type { Operation } from '../history.ts';
import { answerOf, answersTruth, flagIn, isAnswer } from './answer.ts';
import { timeIn } from './event.ts';
import { HistoryFileError } from './problem.ts';
import { notesOnRows } from './row-notes.ts';
import { outcomeIn, RowOutcomes } from './row-outcome.ts';
import { notesOnUnreadAnswer } from './unread-answer.ts';
import { notesOnUnreadKey } from './unread-key.ts';
import { type Fields, inputOf, keyOf, kindIn, type Vocabulary } from './vocabulary.ts';

/** An operation with its beginning and its end in one record. The fields have the names of `fieldNames`. */
export interface Row {
  readonly line: number;
  readonly fields: Fields;
}

/** Operations, and whether each has a key that names its object. */
export interface WholeOperations {
  readonly history: readonly Operation[];
  readonly isKeyed: boolean;
  readonly notes?: readonly string[];
  /** The operations whose record has no end. If one of them failed, its start stands for its end. */
  readonly endless?: ReadonlySet<Operation>;
}

/**
 * Reads operations that are one record each: a row of a table, or an object in JSON.
 *
 * @throws {HistoryFileError} for a record that is no operation
 */
export function wholeOperations(rows: readonly Row[], model: Vocabulary): WholeOperations {
  const isKeyed = areKeyed(
    rows.map(({ line, fields }) => ({ line, key: fields['key'] })),
    model,
  );
  const outcomes = new RowOutcomes(
    rows.map(({ fields }) => fields),
    model,
  );
  const plain = withPlainAnswers(rows, model);
  const history = plain.map((row, at) => operationOf(row, at + 1, model, outcomes, isKeyed));
  const notes = [
    ...notesOnRows(plain, history, model, outcomes),
    ...notesOnUnreadKey(rows, model),
    ...notesOnUnreadAnswer(rows, history, model),
  ];
  const endless = history.filter((_, at) => timeIn(rows[at]?.fields['returnedAt']) === undefined);
  return { history, isKeyed, notes, endless: new Set(endless) };
}

/** Reads a count in quotes as a number, and 1 and 0 as true and false unless other numbers stand in their place. */
function withPlainAnswers(rows: readonly Row[], model: Vocabulary): readonly Row[] {
  const isAsked = ({ fields }: Row) => answersTruth(kindIn(fields), model);
  const codes = rows.filter(isAsked).map(({ fields }) => fields['output']);
  // Without any 1, a 0 may mean success, as in C.
  const areFlags =
    codes.some((code) => String(code) === '1') &&
    codes.every((code) => typeof code !== 'number' || flagIn(code) !== undefined);
  return rows.map((row) => {
    const { output } = row.fields;
    const isCount = model === 'counter' && typeof output === 'string' && /^-?\d+$/.test(output);
    const answer = isCount ? Number(output) : areFlags && isAsked(row) ? flagIn(output) : undefined;
    return answer === undefined ? row : { ...row, fields: { ...row.fields, output: answer } };
  });
}

/**
 * Whether operations have a key although their model has none. The history is then about several objects, and each key names
 * one of them.
 *
 * @throws {HistoryFileError} if only some have a key
 */
export function areKeyed(
  operations: readonly { readonly line: number; readonly key: unknown }[],
  model: Vocabulary,
): boolean {
  if (model === 'own' || model === 'kv') return false;
  const without = operations.find(({ key }) => key === undefined);
  if (without === undefined) return operations.length > 0;
  if (operations.every(({ key }) => key === undefined)) return false;
  throw new HistoryFileError(without.line, 'it has no key, and others have one');
}

function operationOf(
  { line, fields }: Row,
  id: number,
  model: Vocabulary,
  outcomes: RowOutcomes,
  isKeyed: boolean,
): Operation {
  const { process, key } = fields;
  if (typeof process !== 'string' && typeof process !== 'number') {
    throw new HistoryFileError(line, 'it does not say its process, or client');
  }
  const kind = kindIn(fields);
  const meaning = inputOf(model, { owner: process, ...fields, kind });
  if ('wrong' in meaning) throw new HistoryFileError(line, meaning.wrong);
  const input = isKeyed ? { ...meaning.input, key: keyOf(key) } : meaning.input;
  const invokedAt = timeIn(fields['invokedAt']);
  const returnedAt = timeIn(fields['returnedAt']);
  if (invokedAt === undefined) {
    throw new HistoryFileError(
      line,
      'it does not say when it was invoked, as a number or as 2026-03-01T10:00:00Z',
    );
  }
  const common = { id, process, input, invokedAt };
  if (outcomes.isUnsure(fields)) return { ...common, outcome: 'info' };
  const mixed = outcomes.inOutput(fields);
  const outcome = mixed ?? outcomeIn(fields['outcome']);
  if (outcome === undefined) {
    throw new HistoryFileError(
      line,
      `its outcome is ${JSON.stringify(fields['outcome'])}: say ok, fail (it did not happen) or info (nobody knows)`,
    );
  }
  const hasEnded =
    mixed !== undefined ||
    (fields['outcome'] ?? '') !== '' ||
    /\d/.test(String(fields['returnedAt']));
  if (outcome === 'ok' && hasEnded && returnedAt === undefined) {
    throw new HistoryFileError(
      line,
      'it does not say when it returned: give it an end, as a number or as 2026-03-01T10:00:00Z',
    );
  }
  if (outcome === 'fail' && returnedAt === undefined)
    return { ...common, outcome, returnedAt: invokedAt };
  if (outcome === 'info' || returnedAt === undefined) return { ...common, outcome: 'info' };
  if (returnedAt < invokedAt) throw new HistoryFileError(line, 'it returned before it was invoked');
  if (outcome === 'fail') return { ...common, outcome, returnedAt };
  const { value, isFound } = fields;
  const output = mixed === undefined ? fields['output'] : undefined;
  if (model === 'own') return { ...common, outcome, returnedAt, output: output ?? null };
  const said = { value, isFound, output: isAnswer(output, kind, model) ? output : undefined };
  return { ...common, outcome, returnedAt, output: answerOf(line, kind, said) };
}
