import type { Operation } from '../history.ts';
import { answerOf, hasTrouble, isAnswer, isOk } from './answer.ts';
import { timeIn } from './event.ts';
import { HistoryFileError } from './problem.ts';
import { type Fields, inputOf, returnsValue, type Vocabulary } from './vocabulary.ts';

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
  // One column may have both: whether a write succeeded, and the value that a read returned.
  const isMixed = rows.some(
    ({ fields }) =>
      fields['outcome'] === undefined &&
      !returnsValue(kindIn(fields)) &&
      endIn(fields['output']) !== undefined,
  );
  const history = rows.map((row, index) => operationOf(row, index + 1, model, isMixed, isKeyed));
  const unsure = rows.filter(({ fields }) => isUnsure(fields, model, isMixed));
  if (unsure[0] === undefined) return { history, isKeyed };
  const note = `an operation with an error or without success counts as unknown (${unsure.length} in all, the first in line ${unsure[0].line}): a field outcome can say ok or fail`;
  return { history, isKeyed, notes: [note] };
}

/** An operation that went wrong may have taken effect. A user's own model gets all fields, and decides itself. */
function isUnsure(fields: Fields, model: Vocabulary, isMixed: boolean): boolean {
  const hasOutcome =
    (fields['outcome'] ?? '') !== '' || (isMixed && endIn(fields['output']) !== undefined);
  return model !== 'own' && !hasOutcome && hasTrouble(kindIn(fields), fields);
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
  isMixed: boolean,
  isKeyed: boolean,
): Operation {
  const { process, key } = fields;
  if (typeof process !== 'string' && typeof process !== 'number') {
    throw new HistoryFileError(line, 'it does not say its process, or client');
  }
  const kind = kindIn(fields);
  const meaning = inputOf(model, { owner: process, ...fields, kind });
  if ('wrong' in meaning) throw new HistoryFileError(line, meaning.wrong);
  const input = isKeyed ? { ...meaning.input, key: String(key) } : meaning.input;
  const invokedAt = timeIn(fields['invokedAt']);
  const returnedAt = timeIn(fields['returnedAt']);
  if (invokedAt === undefined) {
    throw new HistoryFileError(
      line,
      'it does not say when it was invoked, as a number or as 2026-03-01T10:00:00Z',
    );
  }
  const common = { id, process, input, invokedAt };
  if (isUnsure(fields, model, isMixed)) return { ...common, outcome: 'info' };
  const mixed = isMixed ? endIn(fields['output']) : undefined;
  const outcome = mixed ?? outcomeOf(String(fields['outcome'] ?? ''));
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
  if (outcome === 'info' || returnedAt === undefined) return { ...common, outcome: 'info' };
  if (returnedAt < invokedAt) throw new HistoryFileError(line, 'it returned before it was invoked');
  if (outcome === 'fail') return { ...common, outcome, returnedAt };
  const { value, isFound } = fields;
  const output = mixed === undefined ? fields['output'] : undefined;
  if (model === 'own') return { ...common, outcome, returnedAt, output: output ?? null };
  const said = { value, isFound, output: isAnswer(output, kind, model) ? output : undefined };
  return { ...common, outcome, returnedAt, output: answerOf(line, kind, said) };
}

function kindIn(fields: Fields): string {
  return String(fields['f'] ?? fields['kind'] ?? '').toLowerCase();
}

function outcomeOf(said: string): Operation['outcome'] | undefined {
  return /^(|true)$/i.test(said) ? 'ok' : /^false$/i.test(said) ? 'fail' : endIn(said);
}

/** Reads the outcome from a text that contains nothing else. */
function endIn(said: unknown): Operation['outcome'] | undefined {
  if (typeof said !== 'string') return undefined;
  if (isOk(said)) return 'ok';
  if (/^(fail|failed)$/i.test(said)) return 'fail';
  return /^(info|unknown|timeout|timed.?out|open)$/i.test(said) ? 'info' : undefined;
}
