const ADDED = /\/\*<\*\/.*?(?:\/\*>\*\/|$)/g;

/** Marks code that goes into a line of a script after its source map was made. */
export function added(code: string): string {
  return `/*<*/${code}/*>*/`;
}

/** The column that a place in a line had before code was added. Both count from 0. */
export function mappedColumn(line: string, column: number): number {
  return line.slice(0, column).replaceAll(ADDED, '').length;
}
