import type { Operation } from '../history.ts';
import { isSame } from '../value.ts';
import { HistoryFileError } from './problem.ts';

export type EntryType = 'invoke' | 'ok' | 'fail' | 'info';

export function isEntryType(type: string): type is EntryType {
  return type === 'invoke' || type === 'ok' || type === 'fail' || type === 'info';
}

/** How an operation ended: its outcome and its output for the model. */
export type Ending = Pick<Operation, 'outcome' | 'output'>;

/** A line of a log. */
export interface Entry {
  readonly line: number;
  readonly process: number | string;
  readonly type: EntryType;
  /** The text that an operation's first and last line share: `read`, `get "x"`; empty if the last line does not repeat it. */
  readonly invocation: string;
  /** The operation's input; undefined if the last line does not repeat it. */
  readonly input: unknown;
  /** How the operation ended, unless this line invokes it. */
  readonly ending: Ending;
}

interface Open {
  readonly entry: Entry;
  readonly invokedAt: number;
}

/**
 * Makes operations from the lines of a log. Their order is the order of time, unless `times` has the time of each. An operation
 * without an end, or with an end of type `info`, gets the outcome `info`. After an `info`, its process may invoke another one.
 *
 * @throws {HistoryFileError} for an end without a beginning, or a process with two operations at once
 */
export function pair(entries: readonly Entry[], times?: readonly number[]): Operation[] {
  const open = new Map<number | string, Open>();
  const operations: Operation[] = [];
  for (let index = 0; index < entries.length; index += 1) {
    const entry = entries[index] as Entry;
    const time = times?.[index] ?? index + 1;
    const { process, line } = entry;
    const begun = open.get(process);
    if (entry.type === 'invoke') {
      if (begun !== undefined) throw tooEarly(entry, begun);
      open.set(process, { entry, invokedAt: time });
      continue;
    }
    if (begun === undefined) {
      throw new HistoryFileError(
        line,
        `process ${process} ends ${entry.invocation || 'something'}, and has no operation under way`,
      );
    }
    expectSame(entry, begun.entry);
    open.delete(process);
    if (entry.type === 'info') operations.push(unfinished(begun));
    else operations.push(finished(begun, entry.ending, time));
  }
  for (const begun of open.values()) operations.push(unfinished(begun));
  return named(operations.sort((one, other) => one.invokedAt - other.invokedAt));
}

function expectSame(entry: Entry, begun: Entry): void {
  const { process, line, invocation, input } = entry;
  // An end may leave out the key.
  const fits = invocation === begun.invocation || begun.invocation.startsWith(`${invocation} `);
  if (invocation !== '' && !fits) {
    throw new HistoryFileError(
      line,
      `process ${process} ends ${invocation}, but began ${begun.invocation} in line ${begun.line}`,
    );
  }
  if (input !== undefined && !isSame(input, begun.input)) {
    throw new HistoryFileError(
      line,
      `process ${process} ends ${invocation} with another value than it began with in line ${begun.line}`,
    );
  }
}

// Each operation is written out: in V8, a field after a leading spread is slow to add and to read.

function unfinished({ entry: { line: id, process, input }, invokedAt }: Open): Operation {
  return { id, process, input, invokedAt, outcome: 'info' };
}

function finished({ entry, invokedAt }: Open, ending: Ending, returnedAt: number): Operation {
  const { line: id, process, input } = entry;
  const { outcome, output } = ending;
  return 'output' in ending
    ? { id, process, input, invokedAt, outcome, output, returnedAt }
    : { id, process, input, invokedAt, outcome, returnedAt };
}

/** Gives each operation the line where it begins as id, or its number if several begin in one line. */
function named(operations: readonly Operation[]): Operation[] {
  const areLinesUnique = new Set(operations.map(({ id }) => id)).size === operations.length;
  if (areLinesUnique) return [...operations];
  return operations.map((operation, index) => ({ ...operation, id: index + 1 }));
}

function tooEarly({ process, line, invocation }: Entry, { entry }: Open): HistoryFileError {
  return new HistoryFileError(
    line,
    `process ${process} invokes ${invocation} while its ${entry.invocation} of line ${entry.line} is under way: if nobody knows how that ended, let an event of type info say so`,
  );
}
