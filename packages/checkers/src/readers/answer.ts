// Finds an operation's answer among the fields of an event or a row.

import type { ModelName } from '../models/index.ts';
import { saysKeyIsMissing } from './missing-key.ts';
import { HistoryFileError } from './problem.ts';
import { type Fields, returnsValue, type Vocabulary } from './vocabulary.ts';

/**
 * The output of an operation that succeeded.
 *
 * @throws {HistoryFileError} for a `contains` without an answer
 */
export function answerOf(line: number, kind: string, fields: Fields): unknown {
  const { output, value, isFound } = fields;
  if (returnsValue(kind)) return truthIn(isFound) === false ? null : (output ?? value ?? null);
  const answer = truthIn(output) ?? (isOk(output) ? undefined : output);
  if (kind !== 'contains') return answer ?? (kind === 'cas' ? true : null);
  const isIn = truthIn(answer ?? isFound);
  if (isIn !== undefined) return isIn;
  throw new HistoryFileError(line, 'contains does not say its output: true or false');
}

/** Whether the model reads this output. A table's column of results may also hold a revision, or a status. */
export function isAnswer(output: unknown, kind: string, model: ModelName): boolean {
  if (returnsValue(kind)) return true;
  if (model === 'counter') return typeof output === 'number';
  return answersTruth(kind, model) && truthIn(output) !== undefined;
}

/** Whether an operation answers with true or false. */
export function answersTruth(kind: string, model: Vocabulary): boolean {
  return kind === 'cas' || model === 'lock' || (model === 'set' && !returnsValue(kind));
}

/** Whether a field such as `ok` or `error` says that an operation went wrong. */
export function hasTrouble(kind: string, fields: Fields): boolean {
  if (isMissingKey(kind, fields)) return false;
  return (
    hasError(kind, fields) ||
    says(fields, SUCCESS, /^(0|f|false|n|no)$/i) ||
    says(fields, FAILURE, /^(1|t|true|y|yes)$/i) ||
    // A number may be the limit of the wait.
    says(fields, TIMEOUT, /^(t|true|y|yes)$/i) ||
    [SUCCESS, FAILURE, TIMEOUT, HTTP_STATUS].some((name) => says(fields, name, TROUBLE)) ||
    says(fields, HTTP_STATUS, /^[45]\d\d\b/) ||
    // No response came. In a status code of gRPC, 0 means success.
    says(fields, /^http.?(status|code)$/i, /^0+$/)
  );
}

export const SUCCESS = /^(ok|success|succeeded)$/i;
const FAILURE = /^(failed|timed.?out)$/i;
export const TIMEOUT = /^timeout$/i;
export const HTTP_STATUS = /^(http.?(status|code)|status.?code)$/i;
const ERROR = /^(err(or)?(.?(message|msg))?|exception)$/i;
/** Logs put such a word in the place of a flag or a number. */
const TROUBLE = /^(fail(ed)?|err(or)?|rejected|refused|timeout|timed.?out|info|unknown|open)$/i;

/** Whether {@link hasTrouble} reads a field of this name. */
export function tellsOfTrouble(name: string): boolean {
  return [SUCCESS, FAILURE, TIMEOUT, HTTP_STATUS, ERROR].some((pattern) => pattern.test(name));
}

function says(fields: Fields, name: RegExp, value: RegExp): boolean {
  return Object.keys(fields).some((one) => name.test(one) && value.test(String(fields[one])));
}

export function hasError(kind: string, fields: Fields): boolean {
  return !NO_ERROR.test(errorIn(fields)) && !isMissingKey(kind, fields);
}

function isMissingKey(kind: string, fields: Fields): boolean {
  if (!returnsValue(kind)) return false;
  return saysKeyIsMissing(errorIn(fields), fields['key']) || says(fields, HTTP_STATUS, /^404\b/);
}

export function errorIn(fields: Fields): string {
  const errors = Object.keys(fields)
    .filter((name) => ERROR.test(name))
    .map((name) => String(fields[name] ?? ''));
  return errors.find((error) => !NO_ERROR.test(error)) ?? errors[0] ?? '';
}

const NO_ERROR = /^(|-|0|ok|no|false|none|null|nil|<nil>|n\/?a|nan|\\N|success|no.?error)$/i;

/**
 * Reads records whose field `found` has one of two meanings: whether a read found its key, or the value that it found.
 *
 * @param read names that field `isFound` if `isFlag` is set
 */
export function withFoundDecided<Item>(
  read: (isFlag: boolean) => Item[],
  fieldsOf: (item: Item) => Fields,
): Item[] {
  const items = read(true);
  const records = items.map(fieldsOf);
  if (!records.some((fields) => 'isFound' in fields)) return items;
  const isFlag =
    records.every(({ isFound }) => (isFound ?? '') === '' || truthIn(isFound) !== undefined) &&
    (records.every(({ value }) => truthIn(value) === undefined) || records.some(hasBoth));
  return isFlag ? items : read(false);
}

function hasBoth({ f, value, isFound }: Fields): boolean {
  return returnsValue(String(f).toLowerCase()) && truthIn(isFound) === true && Boolean(value);
}

export function fieldLike(fields: Fields, pattern: RegExp): unknown {
  const name = Object.keys(fields).find((one) => pattern.test(one));
  return name === undefined ? undefined : fields[name];
}

/** Spreadsheets write `TRUE`, and Python `True`. */
export function truthIn(value: unknown): boolean | undefined {
  if (typeof value === 'boolean') return value;
  if (typeof value !== 'string' || !/^(true|false)$/i.test(value)) return undefined;
  return value.toLowerCase() === 'true';
}

/** Like {@link truthIn}, and also reads 1 and 0. */
export function flagIn(value: unknown): boolean | undefined {
  return /^[01]$/.test(String(value)) ? String(value) === '1' : truthIn(value);
}

export function isOk(said: unknown): boolean {
  return typeof said === 'string' && /^(ok|success|succeeded|done)$/i.test(said);
}
