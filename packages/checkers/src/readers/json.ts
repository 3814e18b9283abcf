import { HistoryError, type Operation, validateHistory } from '../history.ts';
import { answerOf, answersTruth, hasError, hasTrouble, withFoundDecided } from './answer.ts';
import { elementsOf } from './json-elements.ts';
import { type EventLog, eventOf, inOrder, timeIn } from './event.ts';
import { fieldNames } from './field-names.ts';
import { HistoryFileError } from './problem.ts';
import { noteOnUnsure } from './row-notes.ts';
import { outcomeIn } from './row-outcome.ts';
import {
  type Fields,
  inputOf,
  isRecord,
  keyOf,
  kindIn,
  returnsValue,
  type Vocabulary,
} from './vocabulary.ts';
import { areKeyed, type WholeOperations, wholeOperations } from './whole-operations.ts';
import { isWrapper, unwrapped, withPlainValues } from './wrapped.ts';

/**
 * Reads a history in JSON: an array, or one document after the other. Either of operations,
 *
 *     {"process": 0, "input": {"kind": "put", "key": "x", "value": "1"}, "outcome": "ok", "invokedAt": 3, "returnedAt": 5}
 *
 * with `output` if it returned something, and optionally an `id`; or of events, in the order of their
 * `index`, of their `time`, or of the file,
 *
 *     {"process": 0, "type": "invoke", "f": "put", "key": "x", "value": "1"}
 *     {"process": 0, "type": "ok", "f": "put", "key": "x", "value": "1"}
 *
 * where `value` is what a read returned, and any other event may have an `output`.
 *
 * A user's own model gets an operation's `input` as it is, with any `kind`. From events, it gets the `f` as the kind and the
 * other fields as the input. The output is the `output` of the event that ends the operation, or else that event's `value` or `result`.
 *
 * @throws {HistoryFileError} for anything but operations and events in JSON
 */
export function readJson(text: string, model: Vocabulary): EventLog | WholeOperations {
  const elements = elementsOf(text).map(({ line, value }) => ({
    line,
    record: recordOf(line, value),
  }));
  const isFlat = elements.every(({ record }) => !isRecord(record['input']));
  // The fields of a user's own model keep their names if the file can be read with them.
  const hasOwnNames = elements.some(
    ({ record }) => 'type' in record || ('f' in record && 'invokedAt' in record),
  );
  const renamed =
    isFlat && (model !== 'own' || !hasOwnNames)
      ? withFoundDecided(
          (isFlag) => elements.map((element) => withKnownNames(element, isFlag && model !== 'own')),
          ({ record }) => record,
        )
      : elements;
  if (renamed.some(({ record }) => 'type' in record)) {
    const events = renamed.flatMap(({ line, record }) => eventOf(line, record) ?? []);
    // Only Jepsen numbers its events.
    const isJepsen = events.length > 0 && events.every(({ fields }) => 'index' in fields);
    return { ...inOrder(events, { byTime: true }), isJepsen };
  }
  if (isFlat && renamed.every(({ record }) => 'f' in record && 'invokedAt' in record)) {
    const plain = withPlainValues(renamed.map(({ record }) => record));
    const rows = renamed.map(({ line }, at) => ({ line, fields: plain[at] ?? {} }));
    return wholeOperations(rows, model);
  }
  const isKeyed = areKeyed(
    elements.map(({ line, record }) => ({ line, key: (record['input'] as Fields)?.['key'] })),
    model,
  );
  const plain = model === 'own' ? elements : withPlainOutputs(elements);
  const operations = plain.map(({ line, record }, index) => ({
    id: index + 1,
    ...operationOf(line, record, model, isKeyed),
  }));
  try {
    validateHistory(operations);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const at = operations.lastIndexOf(error.operation);
    throw new HistoryFileError(elements[at]?.line ?? 1, error.message);
  }
  const notes = noteOnUnsure(plain.filter(({ record }) => isUnsure(record, model)));
  return { history: operations, isKeyed, notes };
}

interface Located {
  readonly line: number;
  readonly record: Fields;
}

function withKnownNames({ line, record }: Located, isFoundAFlag = false): Located {
  const names = fieldNames(Object.keys(record), isFoundAFlag);
  const fields = Object.values(record).map((value, at) => [names[at], value]);
  return { line, record: Object.fromEntries(fields) as Fields };
}

/** Unwraps outputs such as `{"Value": 1}`, unless the operations write objects. */
function withPlainOutputs(elements: readonly Located[]): readonly Located[] {
  const writesObjects = elements.some(
    ({ record: { input } }) => isRecord(input) && Object.values(input).some(isRecord),
  );
  if (writesObjects) return elements;
  return elements.map(({ line, record }) => {
    const { input, output } = record;
    if (!isWrapper(output) || !isRecord(input)) return { line, record };
    const said = unwrapped(kindOfInput(input), output);
    return { line, record: { ...record, ...said, output: said['output'] ?? null } };
  });
}

function kindOfInput(input: Fields): string {
  return kindIn('kind' in input ? input : withKnownNames({ line: 0, record: input }).record);
}

/** Whether an operation has no outcome, and an error. */
function isUnsure(record: Fields, model: Vocabulary): boolean {
  const { outcome, status, input, output } = record;
  if (model === 'own' || outcome !== undefined || statusIn(status) !== undefined) return false;
  if (!isRecord(input)) return false;
  const kind = kindOfInput(input);
  // A compare-and-set that answers false has an answer, whatever its field `success` says.
  return (
    !(answersTruth(kind, model) && output === false && !hasError(kind, record)) &&
    hasTrouble(kind, record)
  );
}

/** A `status` may also be a number of HTTP, which says no outcome. */
function statusIn(status: unknown): Operation['outcome'] | undefined {
  return typeof status === 'string' && status !== '' ? outcomeIn(status) : undefined;
}

function operationOf(
  line: number,
  record: Fields,
  model: Vocabulary,
  isKeyed: boolean,
): Omit<Operation, 'id'> & Partial<Pick<Operation, 'id'>> {
  const usual = isUnsure(record, model) ? 'info' : (statusIn(record['status']) ?? 'ok');
  const { id, outcome = usual, output, isFound } = record;
  const invokedAt = timeIn(record['invokedAt']);
  const returnedAt = timeIn(record['returnedAt']);
  const process = processOf(line, record);
  if (id !== undefined && typeof id !== 'number' && typeof id !== 'string') {
    throw new HistoryFileError(line, 'its id is neither a number nor a text');
  }
  if (outcome !== 'ok' && outcome !== 'fail' && outcome !== 'info') {
    throw new HistoryFileError(line, 'its outcome is none of ok, fail, info');
  }
  if (typeof record['input'] !== 'object' || record['input'] === null) {
    throw new HistoryFileError(
      line,
      'it has neither a type (an event) nor an input (an operation)',
    );
  }
  const given = record['input'] as Fields;
  const meaning = model === 'own' ? given : meaningOf(line, { owner: process, ...given }, model);
  const input = isKeyed ? { ...meaning, key: keyOf(given['key']) } : meaning;
  if (invokedAt === undefined) {
    throw new HistoryFileError(
      line,
      'it does not say, as a number, when it was invoked (invokedAt)',
    );
  }
  const common = { ...(id === undefined ? {} : { id }), process, input, invokedAt };
  if (outcome === 'info') return { ...common, outcome };
  if (returnedAt === undefined) {
    throw new HistoryFileError(line, 'it does not say, as a number, when it returned (returnedAt)');
  }
  if (
    outcome === 'ok' &&
    output === undefined &&
    (model === 'own' || returnsValue(String(input['kind'])))
  ) {
    throw new HistoryFileError(line, `it does not say its output: null for nothing`);
  }
  if (outcome === 'fail') return { ...common, outcome, returnedAt };
  const answer =
    model === 'own' ? output : answerOf(line, String(input['kind']), { output, isFound });
  return { ...common, outcome, returnedAt, output: answer };
}

function meaningOf(line: number, input: Fields, model: Vocabulary): Fields {
  const given = 'kind' in input ? input : withKnownNames({ line, record: input }).record;
  const meaning = inputOf(model, { ...given, kind: given['kind'] ?? lower(given['f']) });
  if ('wrong' in meaning) throw new HistoryFileError(line, meaning.wrong);
  return meaning.input;
}

function lower(name: unknown): unknown {
  return typeof name === 'string' ? name.toLowerCase() : name;
}

function processOf(line: number, { process }: Fields): number | string {
  if (typeof process === 'number' || typeof process === 'string') return process;
  throw new HistoryFileError(line, 'its process is neither a number nor a text');
}

/** The fields of Porcupine's operations, as Go encodes them. */
const PORCUPINE = {
  ClientId: 'process',
  Input: 'input',
  Call: 'invokedAt',
  Output: 'output',
  Return: 'returnedAt',
} as const;

function recordOf(line: number, value: unknown): Fields {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    if (!('ClientId' in value) || !('Call' in value)) return value as Fields;
    const names: Readonly<Record<string, string>> = PORCUPINE;
    const fields = Object.entries(value).map(([name, field]) => [names[name] ?? name, field]);
    return Object.fromEntries(fields) as Fields;
  }
  throw new HistoryFileError(line, 'it is no object, neither an event nor an operation');
}
