/** An error that prevents loading a student's code, with its remedy. */
export interface Problem {
  /** Relative to the lab's folder: `src/index.ts`. */
  readonly file: string;
  /** From 1. Undefined if the problem concerns the whole file, or the file is missing. */
  readonly line?: number;
  /** From 1. */
  readonly column?: number;
  readonly what: string;
  readonly cure?: string;
  /** The lines around it, with a caret below the place. */
  readonly excerpt?: string;
}

/** The grader keeps the message once for each test, so hostile code must not make it long. */
const MOST_SHOWN = 20;
const MOST_IN_SENTENCE = 2000;
const MOST_IN_LINE = 240;

/** A student's code cannot be loaded; `problems` has all that were found, in the files' order. */
export class SubjectError extends Error {
  override readonly name = 'SubjectError';
  readonly problems: readonly Problem[];

  constructor(problems: readonly Problem[]) {
    const shown = problems.slice(0, MOST_SHOWN).map(problemText);
    if (problems.length > MOST_SHOWN)
      shown.push(`There are more problems: ${problems.length} in all.`);
    super(shown.join('\n\n'));
    this.problems = problems;
  }
}

/** A problem as a terminal shows it. */
export function problemText(problem: Problem): string {
  const { what, cure, excerpt } = problem;
  const sentence = cure === undefined ? what : `${what}: ${cure}`;
  const heading = `${placeText(problem)} ${sentence.slice(0, MOST_IN_SENTENCE)}`;
  return excerpt === undefined ? heading : `${heading}\n${excerpt}`;
}

/** `src/index.ts:12:5`, which editors and terminals turn into a link. */
export function placeText(place: { file: string; line?: number; column?: number }): string {
  return [place.file, place.line, place.column].filter((part) => part !== undefined).join(':');
}

/** The lines around a place, with a caret below it. Lines and columns count from 1. */
export function codeFrame(text: string, line: number, column: number, around = 1): string {
  const lines = text.split(/\r?\n/);
  const first = Math.max(1, line - around);
  const last = Math.min(lines.length, line + around);
  const width = String(last).length;
  // Long lines are cut around the place.
  const from = column > MOST_IN_LINE ? column - MOST_IN_LINE / 2 : 0;
  const shown: string[] = [];
  for (let number = first; number <= last; number++) {
    const source = (lines[number - 1] ?? '').slice(from, from + MOST_IN_LINE);
    const mark = number === line ? '>' : ' ';
    shown.push(`${mark} ${String(number).padStart(width)} | ${source}`.trimEnd());
    if (number !== line) continue;
    // Keep tabs, so that the caret is in the right column for every width of tabs.
    const indent = source.slice(0, column - 1 - from).replace(/[^\t]/g, ' ');
    shown.push(`  ${' '.repeat(width)} | ${indent}^`);
  }
  return shown.join('\n');
}
