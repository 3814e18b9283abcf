// Unwraps requests and responses that are objects, as Go writes a struct: {"Value": 1, "Err": ""}.

import { fieldLike } from './answer.ts';
import { type Fields, isRecord, kindIn, returnsValue } from './vocabulary.ts';

/** Operations that answer whether they took effect. */
const DECIDING = /^(cas|acquire|release|contains)$/;
const WRAPPING = /^(value|ok|success|swapped|exists|found|unknown|err|error)$/i;

/** Whether an object only wraps an answer, and is no value itself. */
export function isWrapper(output: unknown): output is Fields {
  return isRecord(output) && Object.keys(output).every((name) => WRAPPING.test(name));
}

/** The fields of a row that a response stands for. Go writes each field of a struct, so only the fields of this kind count. */
export function unwrapped(kind: string, response: Fields): Fields {
  const truth = DECIDING.test(kind) ? fieldLike(response, /^(ok|success|swapped)$/i) : undefined;
  const isFound = fieldLike(response, /^(exists|found)$/i);
  const isUnknown = fieldLike(response, /^unknown$/i) === true;
  const error = isUnknown ? 'unknown' : fieldLike(response, /^err(or)?$/i);
  return {
    output: (kind === 'contains' ? isFound : undefined) ?? truth ?? fieldLike(response, /^value$/i),
    ...(isFound !== undefined && { isFound }),
    ...(error !== undefined && { error }),
  };
}

/** Unwraps the requests and responses of rows. An object without a `value` is a value itself, unless other responses have one. */
export function withPlainValues(records: readonly Fields[]): readonly Fields[] {
  const areWrapped = records.some(({ output }) => isRecord(output) && hasValue(output));
  return records.map((record) => plainRow(record, areWrapped));
}

function plainRow(record: Fields, areWrapped: boolean): Fields {
  const { value, output, ...rest } = record;
  const isWrapped = isWrapper(output) || (isRecord(output) && areWrapped);
  const { output: answer = null, ...said } = isWrapped
    ? unwrapped(kindIn(record), output)
    : { output };
  const isAsking = 'output' in record && returnsValue(kindIn(record));
  const isRequest = isRecord(value) && (isAsking || isWrapper(value) || hasValue(value));
  return {
    ...said,
    ...rest,
    ...('value' in record && { value: isRequest ? fieldLike(value, /^value$/i) : value }),
    ...((answer !== null || output === null) && { output: answer }),
  };
}

function hasValue(record: Fields): boolean {
  return fieldLike(record, /^value$/i) !== undefined;
}
