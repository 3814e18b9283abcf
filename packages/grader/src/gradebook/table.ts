import { stripVTControlCharacters } from 'node:util';
import { CourseFileError } from '@netsplit/course';
import { CsvError, parse } from 'csv-parse/sync';

/** A row with its line in the file. */
export interface Row {
  readonly cells: readonly string[];
  readonly line: number;
}

/** A table: the titles of its columns and the rows below. */
export interface Table {
  readonly head: Row;
  readonly rows: readonly Row[];
}

/** A spreadsheet's separator depends on its country setting. */
const SEPARATORS = [',', ';', '\t', '|'];
/** Most rows above the head, for titles and details of an export. */
const MOST_ABOVE = 30;

/**
 * Reads a table from any spreadsheet or platform. Its head is the line with the most known titles; lines above it,
 * such as titles and details of the export, are skipped.
 *
 * @param countKnownTitles returns how many of the cells of a line are known titles
 * @returns undefined for a file that is empty
 * @throws {CourseFileError} if the text is no table, or a line has more cells than columns
 */
export function readTable(
  file: string,
  text: string,
  countKnownTitles: (heads: readonly string[]) => number,
): Table | undefined {
  const plain = withoutWrapping(text);
  let best: { rows: readonly Row[]; at: number; knownTitles: number } | undefined;
  let broken: CsvError | undefined;
  for (const separator of SEPARATORS) {
    let rows: readonly Row[];
    try {
      rows = rowsOf(plain, separator);
    } catch (error) {
      if (!(error instanceof CsvError)) throw error;
      broken ??= error;
      continue;
    }
    for (const [at, { cells }] of rows.slice(0, MOST_ABOVE).entries()) {
      const knownTitles = countKnownTitles(cells.map(headOf));
      if (best === undefined || knownTitles > best.knownTitles) best = { rows, at, knownTitles };
    }
  }
  if (best === undefined) {
    if (broken === undefined) return undefined;
    throw new CourseFileError(file, [{ path: '', message: `is no CSV: ${broken.message}` }]);
  }
  const [head, ...rows] = best.rows.slice(best.at);
  if (head === undefined) return undefined;
  const wide = rows.find(({ cells }) => cells.slice(head.cells.length).some((cell) => cell !== ''));
  if (wide !== undefined) {
    const message = `has ${wide.cells.length} cells, and the head on line ${head.line} names ${head.cells.length} columns: is a text with a separator in it without quotes?`;
    throw new CourseFileError(file, [{ path: `line ${wide.line}`, message }]);
  }
  return { head, rows };
}

function rowsOf(text: string, separator: string): readonly Row[] {
  const records = parse(text, {
    bom: true,
    info: true,
    trim: true,
    relax_column_count: true,
    // Old Macs end lines with \r, and files edited on two systems mix line ends.
    record_delimiter: ['\r\n', '\n', '\r'],
    skip_empty_lines: true,
    skip_records_with_empty_values: true,
    delimiter: separator,
  }) as unknown as { record: string[]; info: { lines: number } }[];
  return records.map(({ record, info }) => ({ cells: record.map(cellOf), line: info.lines }));
}

/** Removes Excel's `sep=` line and code fences around copied text. Lines keep their numbers. */
function withoutWrapping(text: string): string {
  return text
    .replace(/^(\uFEFF?)"?sep=.?"?(?=\r|\n)/i, '$1')
    .replace(/^(\uFEFF?\s*)```[^\r\n]*/, '$1')
    .replace(/(^|[\r\n])```\s*$/, '$1');
}

/** Normalizes a cell: composed accents, no invisible characters. */
function cellOf(cell: string): string {
  return stripVTControlCharacters(cell.normalize('NFC'))
    .replaceAll(/\s+/g, ' ')
    // NUL padding, marks of text direction, and zero-width characters.
    .replaceAll(/\p{Cc}|[\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff]/gu, '')
    .trim();
}

/** Normalizes letter case, underscores, spaces and accents of a title. */
export function headOf(title: string): string {
  return title
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[\s_]+/g, ' ')
    .replaceAll('’', "'")
    .replace(/[:*]+$/, '')
    .trim();
}

/** Turns full-width digits into plain ones. */
export function plainNumber(text: string): string {
  return text.normalize('NFKC').replaceAll('\u2212', '-').trim();
}
