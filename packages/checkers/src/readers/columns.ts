// Finds the columns of a table that would turn a verdict without a word.

import { tellsOfTrouble } from './answer.ts';
import { fieldNames, isFieldName, unitIn } from './field-names.ts';
import { HistoryFileError } from './problem.ts';
import { noteOn } from './row-notes.ts';
import { outcomeIn } from './row-outcome.ts';

/**
 * The names of the fields for a table's titles.
 *
 * @throws {HistoryFileError} if the titles of start and end name different units
 */
export function checkedNames(
  titles: readonly string[],
  isFoundAFlag: boolean,
  line: number,
): string[] {
  const names = [...fieldNames(titles, isFoundAFlag)];
  const [start = '', end = ''] = ['invokedAt', 'returnedAt'].map(
    (one) => titles[names.indexOf(one)],
  );
  if (unitIn(start) < 0 || unitIn(end) < 0 || unitIn(start) === unitIn(end)) return names;
  throw new HistoryFileError(line, `${start} and ${end} have different units: convert one of them`);
}

/**
 * Of two columns with one title, only one would be read.
 *
 * @param isAllRead the model takes every column
 * @throws {HistoryFileError} if the title of a column that is read repeats
 */
export function expectDistinct(titles: readonly string[], isAllRead: boolean, line: number): void {
  const names = fieldNames(titles);
  // Only the names of fields are read without regard to capitals.
  const repeated = titles.find((title, at) => {
    const isField = isReadColumn(names[at] ?? '');
    const isTwin = (other: string) =>
      isField ? other.toLowerCase() === title.toLowerCase() : isAllRead && other === title;
    return title !== '' && titles.filter(isTwin).length > 1;
  });
  if (repeated !== undefined)
    throw new HistoryFileError(
      line,
      `two columns have the title ${repeated}: rename or remove one`,
    );
}

/** The readers take these columns by their own titles. */
const ALSO_READ = /^(isFound|owner)$/i;

export function isReadColumn(name: string): boolean {
  return isFieldName(name) || ALSO_READ.test(name) || tellsOfTrouble(name);
}

/** A note on a column that is not read, if it has words such as `false` or `timeout`. */
export function noteOnColumn(
  name: string,
  rows: readonly { readonly line: number; readonly cells: Readonly<Record<string, string>> }[],
): string[] {
  if (isReadColumn(name)) return [];
  return noteOn(
    rows.filter(({ cells }) => (cells[name] ?? '') !== '' && outcomeIn(cells[name]) !== undefined),
    `the column ${name} is not read, and has words such as true, false or timeout`,
    'if it has answers, call it output; if it tells of failures, add a column outcome with ok, fail or info',
  );
}
