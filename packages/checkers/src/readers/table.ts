import { CsvError, parse } from 'csv-parse/sync';
import { withFoundDecided } from './answer.ts';
import { type EventLog, eventOf, inOrder } from './event.ts';
import { checkedNames, expectDistinct, noteOnColumn } from './columns.ts';
import { aliasesOf, fieldNames } from './field-names.ts';
import { isNullText } from './missing-key.ts';
import { isEntryType } from './pairing.ts';
import { HistoryFileError } from './problem.ts';
import { noteOn } from './row-notes.ts';
import { type Fields, kindIn, returnsValue, type Vocabulary } from './vocabulary.ts';
import { type WholeOperations, wholeOperations } from './whole-operations.ts';

interface Row {
  readonly line: number;
  readonly cells: Readonly<Record<string, string>>;
}

/**
 * How many lines may stand above the names of the columns: a title, for example, or Excel's line about the
 * separator.
 */
const MOST_ABOVE = 10;

/** The position of the line that names the columns of a history; -1 if there is none. */
function headIn(text: string): number {
  return text.split('\n', MOST_ABOVE).findIndex((line) => {
    const names = fieldNames(line.split(separatorOf(line)));
    return names.length > 2 && names.includes('process') && names.includes('f');
  });
}

/** Whether a text is a table whose columns have the names of a history's fields. */
export function looksLikeTable(text: string): boolean {
  return headIn(text) >= 0;
}

/**
 * Reads a table with named columns: a row for each event, with a column `type`; or a row for each operation, with the columns
 * `start` and `end`. The separator is detected from the names of the columns.
 *
 * @throws {HistoryFileError} for a missing column or a row that cannot be read
 */
export function readTable(text: string, model: Vocabulary): EventLog | WholeOperations {
  const written = withFoundDecided(
    (isFlag) => rowsOf(text, model, isFlag && model !== 'own'),
    ({ cells }) => cells,
  );
  const rows = model === 'own' ? written : withPlainNulls(written, model);
  if (rows.length === 0) {
    throw new HistoryFileError(1, 'the table has the names of its columns and no rows');
  }
  const named = new Set(Object.keys(rows[0]?.cells ?? {}));
  for (const column of ['process', 'f'] as const) {
    if (named.has(column)) continue;
    throw new HistoryFileError(
      1,
      `no column says the ${column === 'f' ? 'operation' : column}: call it one of ${aliasesOf(column)}`,
    );
  }
  const rounded = noteOn(
    rows.filter(({ cells }) => TIMES.some((name) => ROUNDED.test(cells[name] ?? ''))),
    'a spreadsheet has rounded times, so operations may seem to overlap',
    'check the file as it was before the spreadsheet saved it',
  );
  const unread = model === 'own' ? [] : [...named].flatMap((name) => noteOnColumn(name, rows));
  const isLog = rows.some(({ cells }) => isEntryType(cells['type']?.toLowerCase() ?? ''));
  const read = isLog ? eventsOf(rows, model) : operationsOf(rows, named, model);
  return { ...read, notes: [...(read.notes ?? []), ...rounded, ...unread, ...noteOnCut(rows)] };
}

/** Some tools leave out empty cells at the end of a row. If only the last row is short, its logger may have been stopped. */
function noteOnCut(rows: readonly Row[]): string[] {
  const widths = rows.map(({ cells }) => Object.keys(cells).length);
  const last = widths.pop() ?? 0;
  if (widths.length === 0 || widths.some((width) => width <= last)) return [];
  return [
    `line ${rows.at(-1)?.line} has fewer cells than all others, and the missing ones count as empty: remove it if the file is cut off`,
  ];
}

/** A read of `NULL` or `None` found nothing, unless a row wrote that text. */
function withPlainNulls(rows: readonly Row[], model: Vocabulary): readonly Row[] {
  const isRead = ({ cells }: Row): boolean => returnsValue(kindIn(cells));
  const texts = new Set(
    rows.flatMap((row) => (isRead(row) ? [] : [row.cells['value'], row.cells['to']])),
  );
  const nothing = model === 'kv' ? '' : 'null';
  return rows.map((row) => {
    const nulls = ['output', 'value'].filter((name) => {
      const cell = row.cells[name] ?? '';
      return isNullText(cell) && !texts.has(cell) && isRead(row);
    });
    if (nulls.length === 0) return row;
    return {
      ...row,
      cells: { ...row.cells, ...Object.fromEntries(nulls.map((name) => [name, nothing])) },
    };
  });
}

const TIMES = ['time', 'invokedAt', 'returnedAt'];
/** Excel saves a long number with six digits. */
const ROUNDED = /^\d([.,]\d{1,5})?E\+\d\d$/;

function operationsOf(
  rows: readonly Row[],
  named: ReadonlySet<string>,
  model: Vocabulary,
): WholeOperations {
  if (!named.has('invokedAt') || !named.has('returnedAt')) {
    throw new HistoryFileError(
      1,
      'an operation lasts from its request to its answer, and the table does not have both times: name two columns start and end, or write a row for each with a column type that says invoke or ok',
    );
  }
  const record = rows.map(({ line, cells }) => {
    const { process = '', f = '', ...rest } = cells;
    return { line, fields: { ...fieldsOf(rest, model), process, f } };
  });
  return wholeOperations(record, model);
}

function rowsOf(text: string, model: Vocabulary, isFoundAFlag: boolean): Row[] {
  const above = Math.max(0, headIn(text));
  const head = text.split('\n', above + 1)[above] ?? '';
  try {
    const records = parse(text, {
      info: true,
      from_line: above + 1,
      trim: true,
      relax_column_count_less: true,
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
      delimiter: separatorOf(head),
      columns: (titles: string[]) => {
        expectDistinct(titles, model === 'own', above + 1);
        return checkedNames(titles, isFoundAFlag, above + 1);
      },
    }) as unknown as { record: Record<string, string>; info: { lines: number } }[];
    const cellsOf = separatorOf(head) === ';' ? withDecimalPoints : (cells: Row['cells']) => cells;
    return records.map(({ record, info }) => ({ cells: cellsOf(record), line: info.lines }));
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new HistoryFileError(Number(error['lines'] ?? 1), `this is no table: ${error.message}`);
  }
}

/** Where a semicolon separates the cells, times have a decimal comma. */
function withDecimalPoints(cells: Row['cells']): Row['cells'] {
  const plain = { ...cells };
  for (const name of TIMES) {
    const cell = cells[name];
    if (cell !== undefined && /^\d+,\d+(E[+-]\d+)?$/.test(cell))
      plain[name] = cell.replace(',', '.');
  }
  return plain;
}

/** Detects the separator, which depends on the country that a spreadsheet is set to. */
function separatorOf(head: string): string {
  const count = (one: string): number => head.split(one).length;
  return [';', '\t', '|'].reduce((best, one) => (count(one) > count(best) ? one : best), ',');
}

function eventsOf(rows: readonly Row[], model: Vocabulary): EventLog {
  const events = rows.flatMap(({ line, cells }) => {
    const record = fieldsOf(cells, model);
    const f = model === 'own' ? cells['f'] : cells['f']?.toLowerCase();
    return eventOf(line, { ...record, process: cells['process'], f, type: cells['type'] }) ?? [];
  });
  return { ...inOrder(events, { byTime: true }), isJepsen: false };
}

/**
 * Reads the cells as values. Keys, and all values of a key-value store, stay text; other cells may be
 * numbers, for example.
 */
function fieldsOf(cells: Readonly<Record<string, string>>, model: Vocabulary): Fields {
  const fields: Record<string, unknown> = {};
  for (const [name, cell] of Object.entries(cells)) {
    if (name === 'process' || name === 'f' || name === 'type' || cell === '') continue;
    fields[name] = name === 'key' || (model === 'kv' && name !== 'index') ? cell : valueOf(cell);
  }
  return fields;
}

function valueOf(cell: string): unknown {
  // pandas writes 1.0 in a column with empty cells.
  if (String(Number(cell)) === cell.replace(/\.0+$/, '')) return Number(cell);
  if (cell === 'null' || cell === 'nil') return null;
  if (cell === 'true' || cell === 'false') return cell === 'true';
  if (!/^[[{"]/.test(cell)) return cell;
  try {
    return JSON.parse(cell) as unknown;
  } catch {
    return cell;
  }
}
