// `netsplit replay --lines`: the statements that a student's code ran in some events.

import type { EventLines, LinesOptions, RunLine } from '@netsplit/harness';
import { readTrace, sentence, type Trace } from '@netsplit/simulator';
import { InvalidArgumentError } from 'commander';
import { UsageError } from '../../errors.ts';
import { ExitCode } from '../../exit-code.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';

/** Of a longer list, the first and the last half of this number are printed. */
const MOST_LINES = 200;
/** A handler whose list was cut off is likely in an endless loop, which shows in this many lines. */
const LINES_OF_A_LOOP = 30;
const LONGEST_RANGE = 100;
const LONGEST_STATEMENT = 140;
const DEEPEST_INDENT = 8;

/** Reads the value of `--lines`: `63`, `58,63` or `58-63`. */
export function eventNumbers(text: string): readonly number[] {
  const numbers = text.split(',').flatMap((word) => {
    const [, first, last = first] = /^\s*#?(\d+)(?:-#?(\d+))?$/.exec(word) ?? [];
    const length = Number(last) - Number(first) + 1;
    if (!(length >= 1 && length <= LONGEST_RANGE)) {
      throw new InvalidArgumentError(
        `Give the numbers of events: 63, or 58,63, or up to ${LONGEST_RANGE} in a range such as 58-63.`,
      );
    }
    return Array.from({ length }, (_, at) => Number(first) + at);
  });
  return [...new Set(numbers)].toSorted((one, other) => one - other);
}

/** Replays a recording, and prints the statements of the chosen events. Without a choice, of the event that its failure marks. */
export async function sayEventLines(
  recorded: Trace,
  chosen: readonly number[] | true,
  code: Omit<LinesOptions, 'events'>,
  terminal: Terminal,
): Promise<ExitCode> {
  const last = recorded.events.length;
  const wanted = chosen === true ? [recorded.violations[0]?.n ?? last] : chosen;
  const missing = wanted.find((n) => recorded.eventAt(n) === undefined);
  if (missing !== undefined) {
    throw new UsageError(`There is no event #${missing}: this run has #1 to #${last}.`);
  }
  const { linesInEvents } = await import('@netsplit/harness');
  const { events, replay } = await linesInEvents({ ...code, events: wanted });
  const differsAt = replay.kind === 'different' ? replay.event : Infinity;
  const now = readTrace(replay.text).trace ?? recorded;
  const reached = replay.text === '' ? [] : events.filter(({ n }) => n <= differsAt);
  for (const event of reached) sayEvent(event, now, terminal);
  if (replay.kind === 'different') {
    const cure = reached.length < events.length ? ' Run the test again for a new recording.' : '';
    const said =
      replay.text === ''
        ? replay.why
        : `Today's code goes another way from event #${differsAt} on.`;
    terminal.say(terminal.colours.yellow(said + cure));
  }
  terminal.answer({ same: replay.kind === 'same', events: reached });
  return replay.kind === 'same' ? ExitCode.ok : ExitCode.failures;
}

function sayEvent({ n, lines, isCut }: EventLines, trace: Trace, terminal: Terminal): void {
  const { bold, cyan, dim, red } = terminal.colours;
  const event = trace.eventAt(n);
  terminal.say(
    bold(wrap(`#${n}  ${event === undefined ? '' : sentence(event, trace)}`, terminal.columns, '')),
  );
  const width = Math.max(0, ...lines.map((line) => placeOf(line).length));
  const sayLine = (line: RunLine): void => {
    const { text, values, depth } = line;
    const indent = '  '.repeat(Math.min(depth, DEEPEST_INDENT));
    const code = text.length > LONGEST_STATEMENT ? `${text.slice(0, LONGEST_STATEMENT)}…` : text;
    const comment = values === undefined ? '' : cyan(`  // ${values}`);
    terminal.say(`  ${dim(placeOf(line).padEnd(width))}  ${indent}${code}${comment}`);
  };
  const hidden = lines.length - MOST_LINES;
  if (isCut) {
    lines.slice(0, LINES_OF_A_LOOP).forEach(sayLine);
    terminal.say(dim(`  … and so on: the handler ran more than ${lines.length} statements`));
  } else if (hidden > 0) {
    lines.slice(0, MOST_LINES / 2).forEach(sayLine);
    terminal.say(dim(`  … ${hidden} more statements; --json has them`));
    lines.slice(-MOST_LINES / 2).forEach(sayLine);
  } else lines.forEach(sayLine);
  if (lines.length === 0) {
    const isHandled = /^(start|message|timer|request)$/.test(event?.kind ?? '');
    const why = isHandled ? ": the handler is empty, missing, or the lab's own" : '';
    terminal.say(dim(`  No statement of your files ran in this event${why}.`));
  } else if (event?.error !== undefined) terminal.say(red(`  Then it failed: ${event.error}`));
  terminal.say();
}

function placeOf({ file, line }: RunLine): string {
  return `${file}:${line}`;
}
