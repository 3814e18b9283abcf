// The statements that a student's code ran, as `--lines` prints them.

import type { EventLines, RunLine } from '@netsplit/harness';
import { InvalidArgumentError } from 'commander';
import type { Terminal } from '../terminal/terminal.ts';

/** A long list shows this many statements at each end. */
const LINES_AT_AN_END = 100;
/** Code whose list was cut off is likely in an endless loop, which shows in this many lines at each end. */
const LINES_OF_A_LOOP = 15;
const LONGEST_RANGE = 100;
const LONGEST_STATEMENT = 140;
const DEEPEST_INDENT = 8;

/** Reads the value of `--lines`: `63`, `58,63` or `58-63`. */
export function chosenNumbers(text: string, what: 'events' | 'calls'): readonly number[] {
  if (/^[a-z]/i.test(text)) {
    throw new InvalidArgumentError(
      `Give the numbers of ${what}. If ${text} is a test or a trace, put it first: ${text} --lines`,
    );
  }
  const numbers = text.split(',').flatMap((word) => {
    const [, first, last = first] = /^\s*#?(\d+)(?:-#?(\d+))?$/.exec(word) ?? [];
    const length = Number(last) - Number(first) + 1;
    if (!(length >= 1 && length <= LONGEST_RANGE)) {
      throw new InvalidArgumentError(
        `Give the numbers of ${what}: 63, or 58,63, or up to ${LONGEST_RANGE} in a range such as 58-63.`,
      );
    }
    return Array.from({ length }, (_, at) => Number(first) + at);
  });
  return [...new Set(numbers)].toSorted((one, other) => one - other);
}

export function sayStatements(ran: EventLines, terminal: Terminal): void {
  sayList(ran, terminal);
  if (ran.isAbandoned === true) terminal.say(terminal.colours.yellow(ABANDONED));
}

const ABANDONED =
  '  --lines cannot follow your code any further: it needs more stack or time than the code alone. Use console.log.';

function sayList({ lines, isCut, unreadFiles }: EventLines, terminal: Terminal): void {
  const { cyan, dim, yellow } = terminal.colours;
  if (unreadFiles !== undefined)
    terminal.say(yellow(`  Not followed, because of rare syntax: ${unreadFiles.join(', ')}`));
  const width = Math.max(0, ...lines.map((line) => placeOf(line).length));
  const sayLine = (line: RunLine): void => {
    const { text, values, depth } = line;
    const indent = '  '.repeat(Math.min(depth, DEEPEST_INDENT));
    const code = text.length > LONGEST_STATEMENT ? `${text.slice(0, LONGEST_STATEMENT)}…` : text;
    const comment = values === undefined ? '' : cyan(`  // ${values}`);
    terminal.say(`  ${dim(placeOf(line).padEnd(width))}  ${indent}${code}${comment}`);
  };
  if (isCut) {
    lines.slice(0, LINES_OF_A_LOOP).forEach(sayLine);
    terminal.say(dim('  …'));
    lines.slice(-LINES_OF_A_LOOP).forEach(sayLine);
    terminal.say(dim(`  … and so on: your code ran more than ${lines.length} statements`));
    return;
  }
  const isShown = shownOf(lines);
  let hidden = 0;
  for (const [at, line] of lines.entries()) {
    if (!isShown(at)) {
      hidden += 1;
      continue;
    }
    if (hidden > 0) terminal.say(dim(`  … ${hidden} more statements; --json has them`));
    hidden = 0;
    sayLine(line);
  }
}

/** Between the ends of a list, only the first run of a statement is shown, with the one before it: often its condition. */
function shownOf(lines: readonly RunLine[]): (at: number) => boolean {
  const firstRuns = new Map(
    lines.map((line, at) => [`${placeOf(line)} ${line.text}`, at] as const).toReversed(),
  );
  const firsts = new Set(firstRuns.values());
  return (at) =>
    at < LINES_AT_AN_END ||
    at >= lines.length - LINES_AT_AN_END ||
    firsts.has(at) ||
    firsts.has(at + 1);
}

function placeOf({ file, line }: RunLine): string {
  return `${file}:${line}`;
}
