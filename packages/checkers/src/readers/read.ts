import { type History, HistoryError, type Operation, validateHistory } from '../history.ts';
import type { KvInput } from '../models/kv.ts';
import type { RegisterInput } from '../models/register.ts';
import type { Value } from '../value.ts';
import { decodeText } from './decode.ts';
import { readEdnEvents } from './edn-log.ts';
import { type EventLog, withTimes } from './event.ts';
import { isJepsenLine, readJepsenLines } from './jepsen-lines.ts';
import { readJson } from './json.ts';
import { linesOf, quoted } from './lines.ts';
import { type FailedCas, historyOfLog } from './log-history.ts';
import { HistoryFileError } from './problem.ts';
import { looksLikeTable, readTable } from './table.ts';
import { readTraceHistory } from './trace.ts';
import type { Meaning } from './trace-operations.ts';
import { noteOnDoubtfulEnds, notesOnUnreadAnswer } from './unread-answer.ts';
import { notesOnUnreadKey } from './unread-key.ts';
import type { Vocabulary } from './vocabulary.ts';
import type { WholeOperations } from './whole-operations.ts';

/** Formats of history files. `kv-log` is an older name of `edn`. */
export type HistoryFormat = 'trace' | 'json' | 'jepsen' | 'edn' | 'csv' | 'kv-log';

/** Facts about a file that the file itself may not contain. */
export interface ReadingOptions {
  /** Default: detected from the beginning of the file. */
  readonly format?: HistoryFormat;
  /** Default: the usual meaning in the file's format. */
  readonly failedCas?: FailedCas;
  /**
   * For a trace: how its requests and responses translate to the model. Default: they are the model's inputs
   * and outputs.
   */
  readonly meaning?: Meaning;
  /**
   * Operations get the `time` of their events also where an `index` or the file gives their order, as a quiet time needs.
   * Default: they get the positions of these events.
   */
  readonly needsTimes?: boolean;
}

/** A history, and how its file was read. */
export interface HistoryFile {
  readonly history: History;
  readonly format: HistoryFormat;
  /**
   * Whether the history is about several objects. The `key` of each operation's input then names its object: see {@link
   * keyed}.
   */
  readonly isKeyed: boolean;
  /** The meaning that was assumed for failed compare-and-sets; absent if there are none. */
  readonly failedCas?: FailedCas;
  /** Describes the lines that were skipped, and warns of a history in which nothing succeeded. */
  readonly notes: readonly string[];
}

/**
 * Reads a history for a model, in any known format and encoding.
 *
 * @throws {HistoryFileError} with the line and the problem: no operation is ever skipped
 */
export function readHistoryFile(
  source: Uint8Array | string,
  model: Vocabulary,
  options: ReadingOptions = {},
): HistoryFile {
  const text = decodeText(source);
  const format = options.format ?? formatOf(text);
  const read = sourceOf(text, format, model, options.meaning);
  if ('history' in read) {
    validate(read.history);
    return {
      history:
        options.failedCas === 'mismatch' && model !== 'own' && format !== 'trace'
          ? read.history.map((one) => (read.endless?.has(one) === true ? one : asMismatch(one)))
          : read.history,
      format,
      isKeyed: read.isKeyed,
      notes: [...(read.notes ?? []), ...notesOnHistory(read.history)],
    };
  }
  const events = options.needsTimes === true ? withTimes(read) : read;
  const log = historyOfLog(events, model, options.failedCas);
  const invoked =
    events.isJepsen || log.isKeyed ? [] : events.events.filter(({ type }) => type === 'invoke');
  const ended = events.isJepsen ? [] : events.events.filter(({ type }) => type === 'ok');
  const notes = [
    ...events.notes,
    ...notesOnUnreadKey(invoked, model),
    ...notesOnUnreadAnswer(ended, log.history, model),
    ...noteOnDoubtfulEnds(ended, model),
    ...notesOnHistory(log.history),
  ];
  return { ...log, format, notes };
}

function asMismatch(operation: Operation): Operation {
  const isFailedCas =
    operation.outcome === 'fail' && (operation.input as RegisterInput).kind === 'cas';
  return isFailedCas ? { ...operation, outcome: 'ok', output: false } : operation;
}

function notesOnHistory(history: History): string[] {
  const isRounded = history.some(({ input }) => {
    const value = (input as { readonly value?: unknown } | null)?.value;
    return Number.isInteger(value) && !Number.isSafeInteger(value);
  });
  const rounded =
    'values above 2^53 are rounded, so different ones may count as equal: write them as texts';
  return [...(isRounded ? [rounded] : []), ...notesOn(history)];
}

/** Warns of a history in which nothing succeeded. */
export function notesOn(history: readonly Pick<Operation, 'outcome'>[]): string[] {
  const hasSuccess = history.some(({ outcome }) => outcome === 'ok');
  return hasSuccess
    ? []
    : ['no operation is known to have succeeded, so the history proves nothing'];
}

/**
 * Like {@link readHistoryFile}, but returns the history alone.
 *
 * @throws {HistoryFileError} with the line and the problem: no operation is ever skipped
 */
export function readHistory(text: string, model: Vocabulary, format?: HistoryFormat): History {
  return readHistoryFile(text, model, format === undefined ? {} : { format }).history;
}

/** Reads the events of a log. @throws {HistoryFileError} for a format without events */
export function readEvents(
  source: Uint8Array | string,
  asked?: HistoryFormat,
): EventLog & { readonly format: HistoryFormat } {
  const text = decodeText(source);
  const format = asked ?? formatOf(text);
  const read = format === 'trace' ? undefined : sourceOf(text, format, 'own');
  if (read !== undefined && !('history' in read)) return { ...read, format };
  throw new HistoryFileError(1, 'this is no log of events, each of type invoke, ok, fail or info');
}

function sourceOf(
  text: string,
  format: HistoryFormat,
  model: Vocabulary,
  meaning?: Meaning,
): EventLog | WholeOperations {
  switch (format) {
    case 'trace':
      return { history: readTraceHistory(text, model, meaning), isKeyed: false };
    case 'json':
      return readJson(text, model);
    case 'jepsen':
      return readJepsenLines(text);
    case 'edn':
    case 'kv-log':
      return readEdnEvents(text);
    case 'csv':
      return readTable(text, model);
  }
}

function validate(history: History): void {
  try {
    validateHistory(history);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new HistoryFileError(1, error.message);
  }
}

/** How many lines of a log are searched for its first operation. */
const MOST_LOOKED_AT = 10_000;

/** @throws {HistoryFileError} for an unknown format */
export function formatOf(text: string): HistoryFormat {
  if (text.trim() === '') {
    throw new HistoryFileError(1, 'the file is empty: there is no history in it');
  }
  if (/^\s*\{\s*"netsplitTrace"/.test(text)) return 'trace';
  // EDN may begin with comments; no other format has any.
  if (/^\s*(;[^\n]*\n\s*)*[[(]?\s*(;[^\n]*\n\s*)*(#[\w.]+\s*)?\{\s*:/.test(text)) return 'edn';
  if (/^\s*[[{]/.test(text)) return 'json';
  const [first = { line: 1, content: '' }] = linesOf(text);
  // Most logs begin with an invocation. That is much faster to see than the head of a table.
  if (/\s:invoke\s/.test(first.content) && isJepsenLine(first.content)) return 'jepsen';
  if (looksLikeTable(text)) return 'csv';
  let looked = 0;
  for (const { content } of linesOf(text)) {
    if (isJepsenLine(content)) return 'jepsen';
    if (++looked === MOST_LOOKED_AT) break;
  }
  const { line, content } = first;
  throw new HistoryFileError(
    line,
    `${quoted(content)} begins no history that is known: Jepsen's history.edn, history.txt or jepsen.log, JSON, a table with named columns, or a netsplit trace`,
  );
}

/**
 * Reads Jepsen's log of a register with compare-and-set, `history.txt` or `jepsen.log`.
 *
 * @throws {HistoryFileError} for a line that is not of this form, or does not fit the lines before
 */
export function readJepsenLog(text: string): History<RegisterInput, Value> {
  return readHistory(text, 'cas-register', 'jepsen') as History<RegisterInput, Value>;
}

/**
 * Reads the log of a key-value store, with a map in each line:
 * `{:process 0, :type :invoke, :f :append, :key "x", :value "1"}`.
 *
 * @throws {HistoryFileError} for a line that is not of this form, or does not fit the lines before
 */
export function readKvLog(text: string): History<KvInput, Value> {
  return readHistory(text, 'kv', 'edn') as History<KvInput, Value>;
}

/** Reads a history in JSON: see {@link readHistory}. @throws {HistoryFileError} for other text */
export function readJsonHistory(text: string, model: Vocabulary): History {
  return readHistory(text, model, 'json');
}
