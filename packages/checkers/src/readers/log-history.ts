import type { History } from '../history.ts';
import type { ModelName } from '../models/index.ts';
import { textOf } from '../value.ts';
import { answerOf, isOk, truthIn } from './answer.ts';
import type { EventLog, LogEvent } from './event.ts';
import { quoted } from './lines.ts';
import { type Ending, type Entry, pair } from './pairing.ts';
import { HistoryFileError } from './problem.ts';
import {
  type Fields,
  hasKind,
  inputOf,
  kindsOf,
  returnsValue,
  type Vocabulary,
} from './vocabulary.ts';
import { areKeyed } from './whole-operations.ts';

/**
 * The meaning of a failed compare-and-set: it did not happen (`not-done`, as in Jepsen), or it happened and
 * found another value (`mismatch`).
 */
export type FailedCas = 'not-done' | 'mismatch';

export interface LogHistory {
  readonly history: History;
  /**
   * Whether the history is about many objects, so that each operation has the key of its object, as in the `[key value]` of
   * Jepsen's `independent` tests.
   */
  readonly isKeyed: boolean;
  /** The meaning that was assumed for failed compare-and-sets; absent if there are none. */
  readonly failedCas?: FailedCas;
}

/**
 * Makes a history for a model from the events of a log.
 *
 * @throws {HistoryFileError} for an event that is no operation of the model, or does not fit the events before it
 */
export function historyOfLog(
  log: EventLog,
  model: Vocabulary,
  asked: FailedCas | undefined,
): LogHistory {
  const invoked = log.events.filter(({ type }) => type === 'invoke');
  const hasField = areKeyed(
    invoked.map(({ line, fields }) => ({ line, key: fields['key'] })),
    model,
  );
  const isPaired = model !== 'own' && model !== 'kv' && !hasField && hasKeys(invoked);
  const isKeyed = hasField || isPaired;
  const failedCas = asked ?? (log.isJepsen ? 'not-done' : 'mismatch');
  const reading = { model, isKeyed, isPaired, failedCas, isJepsen: log.isJepsen };
  const events = withoutStatuses(withNamedEnds(log.events), model);
  const entries = events.map((event) => entryOf(event, reading));
  const hasFailed = events.some(({ f, type }) => f === 'cas' && type === 'fail');
  const history = pair(entries, log.times);
  return { history, isKeyed, ...(hasFailed && model !== 'own' ? { failedCas } : {}) };
}

interface NamedEvent extends LogEvent {
  /** The log does not name the operation here, so the event need not repeat its input. */
  readonly isBare?: boolean;
}

/** Gives an end that does not name its operation the name of its beginning. */
function withNamedEnds(events: readonly LogEvent[]): readonly NamedEvent[] {
  const begun = new Map<LogEvent['process'], string>();
  return events.map((event) => {
    if (event.type === 'invoke') begun.set(event.process, event.f);
    return event.f === '' ? { ...event, f: begun.get(event.process) ?? '', isBare: true } : event;
  });
}

/** A read may end with the output `ok` beside its value. That is no value, unless an operation wrote it. */
function withoutStatuses(events: readonly NamedEvent[], model: Vocabulary): readonly NamedEvent[] {
  const isStatus = ({ f, fields }: LogEvent): boolean => returnsValue(f) && isOk(fields['output']);
  if (model === 'own' || !events.some(isStatus)) return events;
  const written = new Set(
    events.flatMap(({ f, fields }) =>
      returnsValue(f) ? [] : [fields['value'], fields['to']].flat(2),
    ),
  );
  return events.map((event) =>
    isStatus(event) && !written.has(event.fields['output'])
      ? { ...event, fields: { ...event.fields, output: undefined } }
      : event,
  );
}

/**
 * Whether each value also has a key, as in `[key value]`. Reads show it: a read is invoked without a value, so `[key nil]` must
 * have a key. In a log without reads, `[key [from to]]` and `[key from to]` of a compare-and-set show it. Without either, a pair
 * is a plain value.
 */
function hasKeys(invoked: readonly LogEvent[]): boolean {
  const reads = invoked.filter(({ f }) => f !== 'cas' && returnsValue(f));
  const deciding = reads.length > 0 ? reads : invoked.filter(({ f }) => f === 'cas');
  return (
    deciding.length > 0 &&
    deciding.every(
      ({ f, fields: { value } }) =>
        (isPair(value) && (f !== 'cas' || isPair(value[1]))) || (f === 'cas' && isTriple(value)),
    )
  );
}

function isPair(value: unknown): value is readonly [unknown, unknown] {
  return Array.isArray(value) && value.length === 2;
}

function isTriple(value: unknown): value is readonly [unknown, unknown, unknown] {
  return Array.isArray(value) && value.length === 3;
}

interface Reading {
  readonly model: Vocabulary;
  readonly isKeyed: boolean;
  /** Whether the key is in the value: `[key value]`. */
  readonly isPaired: boolean;
  readonly failedCas: FailedCas;
  readonly isJepsen: boolean;
}

function entryOf(event: NamedEvent, reading: Reading): Entry {
  const { line, process, type, f, isBare = false } = event;
  const { model, isPaired } = reading;
  const fields = isPaired ? split(event) : event.fields;
  const key = fields['key'] === undefined ? '' : ` ${textOf(fields['key'])}`;
  const invocation = isBare ? '' : `${reading.isJepsen ? ':' : ''}${f}${key}`;
  if (type === 'invoke') {
    return {
      line,
      process,
      type,
      invocation,
      input: meaningOf(event, fields, reading),
      ending: { outcome: 'ok' },
    };
  }
  const repeats =
    type === 'ok' && reading.isJepsen && model !== 'own' && !isBare && !returnsValue(f);
  const hasValue = fields['value'] !== undefined && fields['value'] !== null;
  return {
    line,
    process,
    type,
    invocation,
    input: repeats && hasValue ? meaningOf(event, fields, reading) : undefined,
    ending: endingOf(event, type, fields, reading),
  };
}

/** Takes apart `[key value]`. The reason of a failure, such as `:timed-out`, may stand in its place. */
function split({ line, type, f, fields }: LogEvent): Fields {
  const { value } = fields;
  if (f === 'cas' && isTriple(value)) {
    const [key, from, to] = value;
    return { ...fields, key, value: [from, to] };
  }
  if (isPair(value)) return { ...fields, key: value[0], value: value[1] };
  if (type === 'fail' || type === 'info') return { ...fields, value: null };
  throw new HistoryFileError(line, 'its value has no key, and those of others do: [key value]');
}

/** Reads an operation's input. */
function meaningOf({ line, process, f }: LogEvent, fields: Fields, reading: Reading): Fields {
  const { model, isKeyed, isJepsen } = reading;
  if (model === 'own') {
    const { process: _process, type: _type, f: _f, time: _time, index: _index, ...rest } = fields;
    return expectMeaning(line, inputOf(model, { ...rest, kind: f }), '');
  }
  // Jepsen's register always has compare-and-set, even if a history does not use it.
  const known = isJepsen && model === 'register' ? 'cas-register' : model;
  const advice = adviceFor(f, known);
  if (isJepsen && !hasKind(known, f)) {
    const kinds = kindsOf(known).map((kind) => `:${kind}`);
    throw new HistoryFileError(line, `:${f} is none of ${kinds.join(', ')}${advice}`);
  }
  const { value } = fields;
  if (f === 'cas' && value !== undefined && !isPair(value)) {
    throw new HistoryFileError(line, `${quoted(textOf(value))} is not of the form [from to]`);
  }
  const operation = { owner: process, ...fields, kind: f };
  const input = expectMeaning(line, inputOf(known, operation), advice);
  const { key } = fields;
  if (!isKeyed) return input;
  return { ...input, key: typeof key === 'string' && !isJepsen ? key : textOf(key) };
}

function expectMeaning(line: number, meaning: ReturnType<typeof inputOf>, advice: string): Fields {
  if ('wrong' in meaning) throw new HistoryFileError(line, `${meaning.wrong}${advice}`);
  return meaning.input;
}

/** Names the models that have this operation, if the chosen one does not. */
function adviceFor(f: string, model: ModelName): string {
  if (hasKind(model, f)) return '';
  if (f === 'txn') return '; transactions are checked with --isolation';
  const names = ['cas-register', 'kv', 'queue', 'set', 'lock', 'counter'] as const;
  const others = names.filter((name) => hasKind(name, f));
  return others.length === 0 ? '' : `; use the model ${others.join(' or ')}`;
}

function endingOf(
  { line, f }: LogEvent,
  type: 'ok' | 'fail' | 'info',
  fields: Fields,
  { model, failedCas }: Reading,
): Ending {
  if (type !== 'ok') {
    const isMismatch =
      type === 'fail' && f === 'cas' && model !== 'own' && failedCas === 'mismatch';
    return isMismatch ? { outcome: 'ok', output: false } : { outcome: 'fail' };
  }
  if (model === 'own') {
    return {
      outcome: 'ok',
      output: fields['output'] ?? fields['value'] ?? fields['result'] ?? null,
    };
  }
  // These operations take no lone true or false as their input.
  const { value, output } = fields;
  const isAnswer = f === 'cas' || model === 'lock';
  const said = isAnswer ? { ...fields, output: output ?? truthIn(value) } : fields;
  return { outcome: 'ok', output: answerOf(line, f, said) };
}
