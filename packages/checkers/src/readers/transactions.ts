import type { Step, Transaction } from '../isolation/transaction.ts';
import type { Value } from '../value.ts';
import { nameOf } from './edn.ts';
import type { LogEvent } from './event.ts';
import { HistoryFileError } from './problem.ts';
import { type HistoryFormat, notesOn, readEvents } from './read.ts';

/** A history of transactions, with notes on what was skipped in its file. */
export interface TransactionFile {
  readonly transactions: readonly Transaction[];
  readonly format: HistoryFormat;
  readonly notes: readonly string[];
}

/**
 * Reads a history of transactions, as Elle has it: events of Jepsen or JSON whose value is a list of steps,
 *
 *     {:process 0, :type :invoke, :f :txn, :value [[:append "x" 1] [:r "y" nil]]}
 *     {:process 0, :type :ok, :f :txn, :value [[:append "x" 1] [:r "y" [2 3]]]}
 *
 * The names of steps are `append`, `r` or `read`, and `w` or `write`. If a history has only the ends of transactions, it does not
 * tell their order in real time.
 *
 * @throws {HistoryFileError} with the line that is no such event
 */
export function readTransactions(
  source: Uint8Array | string,
  format?: HistoryFormat,
): TransactionFile {
  const { events, times, notes, format: found } = readEvents(source, format);
  const isWhole = events.some(({ type }) => type === 'invoke');
  const transactions = isWhole ? pair(events, times) : named(events.map((event) => ended(event)));
  return { transactions, format: found, notes: [...notes, ...notesOn(transactions)] };
}

function pair(events: readonly LogEvent[], times: readonly number[] | undefined): Transaction[] {
  const transactions: Transaction[] = [];
  const open = new Map<number | string, number>();
  for (const [index, event] of events.entries()) {
    const { process, type, line } = event;
    const at = times?.[index] ?? index;
    const place = open.get(process);
    if (type === 'invoke') {
      if (place !== undefined) {
        throw new HistoryFileError(
          line,
          `process ${process} begins a transaction while the one of line ${transactions[place]?.id} is under way`,
        );
      }
      open.set(process, transactions.length);
      const steps = stepsOf(event);
      transactions.push({ id: line, process, steps, outcome: 'info', invokedAt: at });
      continue;
    }
    const begun = place === undefined ? undefined : transactions[place];
    if (place === undefined || begun === undefined) {
      throw new HistoryFileError(line, `process ${process} ends a transaction and has begun none`);
    }
    open.delete(process);
    if (type === 'info') continue;
    const steps = type === 'ok' ? stepsOf(event) : begun.steps;
    if (steps.length !== begun.steps.length) {
      throw new HistoryFileError(
        line,
        `process ${process} ends a transaction of ${steps.length} steps, and began one of ${begun.steps.length} in line ${begun.id}`,
      );
    }
    transactions[place] = { ...begun, steps, outcome: type, returnedAt: at };
  }
  return named(transactions);
}

/** Makes a transaction of an event that ends it, if the log has no beginnings. */
function ended(event: LogEvent): Transaction {
  const { line, process, type } = event;
  return { id: line, process, steps: stepsOf(event), outcome: type === 'invoke' ? 'info' : type };
}

/** Gives each transaction its first line as id, or its number if several begin in one line. */
function named(transactions: readonly Transaction[]): Transaction[] {
  const areLinesUnique = new Set(transactions.map(({ id }) => id)).size === transactions.length;
  return transactions.map((one, index) => (areLinesUnique ? one : { ...one, id: index + 1 }));
}

const KINDS: ReadonlyMap<string, Step['kind']> = new Map([
  ['append', 'append'],
  ['r', 'read'],
  ['read', 'read'],
  ['w', 'write'],
  ['write', 'write'],
]);

function stepsOf({ line, type, fields }: LogEvent): Step[] {
  const { value } = fields;
  if (!Array.isArray(value)) {
    throw new HistoryFileError(
      line,
      'its value is no list of steps: [[:append "x" 1] [:r "x" nil]]',
    );
  }
  return value.map((step: unknown) => {
    const [name, key, argument] = Array.isArray(step) ? (step as unknown[]) : [];
    const kind = typeof name === 'string' ? KINDS.get(nameOf(name)) : undefined;
    if (kind === undefined || key === undefined || (kind !== 'read' && argument === undefined)) {
      throw new HistoryFileError(
        line,
        `${JSON.stringify(step)} is no step: [:append key value], [:w key value] or [:r key found]`,
      );
    }
    const common = { key: typeof key === 'string' ? nameOf(key) : JSON.stringify(key) };
    if (kind !== 'read') return { ...common, kind, value: argument as Value };
    return type === 'ok'
      ? { ...common, kind, value: (argument ?? null) as Value }
      : { ...common, kind };
  });
}
