import { join } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { FailureReport, TestResult, TypeProblem } from '@netsplit/harness';
import { formatDuration } from '../../terminal/duration.ts';
import type { Desk } from '../../workspace/desk.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';

/** Prints a line for each result as it comes, under the title of its part. */
export class ResultLines {
  readonly #lab: Lab;
  readonly #terminal: Terminal;
  #part: string | undefined;
  #hasFailure = false;

  constructor(lab: Lab, terminal: Terminal) {
    this.#lab = lab;
    this.#terminal = terminal;
  }

  /** Prints the first failure of a run as soon as it is known, if the tests before it take longer. */
  sayEarly(result: TestResult): void {
    if (this.#hasFailure) return;
    const { red, dim } = this.#terminal.colours;
    this.#terminal.say(
      `    ${red(`${result.id} has failed`)} ${dim('before earlier tests have ended:')} ${result.title}`,
    );
    this.#sayReason(result);
  }

  /** Prints what was wrong under the first failure: the whole report comes after the last test. */
  #sayReason({ failure }: TestResult): void {
    if (this.#hasFailure || failure === undefined) return;
    this.#hasFailure = true;
    this.#terminal.say(wrap(failure.violation.sentence, this.#terminal.columns, '      '));
  }

  say(result: TestResult): void {
    const { bold, green, red, yellow, dim } = this.#terminal.colours;
    if (result.part !== this.#part) {
      this.#part = result.part;
      const part = this.#lab.manifest.parts.find(({ id }) => id === result.part);
      this.#terminal.say();
      this.#terminal.say(bold(`${result.part}  ${part?.title ?? ''}`));
    }
    const passed = result.status === 'passed';
    const mark = passed ? green('✓') : red('✗');
    const { explored } = result;
    const { seeds, failedSeed } = result;
    const cost = [
      ...(failedSeed === undefined ? [] : [`failed with seed ${failedSeed}`]),
      ...(seeds !== undefined && seeds > 1 ? [`${seeds} seeds`] : []),
      ...(explored === undefined
        ? []
        : [`${explored.complete ? 'all ' : ''}${explored.states} states`]),
      ...(result.runs > 1 ? [`${result.runs} runs`] : []),
      formatDuration(result.ms),
    ].join(', ');
    this.#terminal.say(`  ${mark} ${result.id}  ${result.title}  ${dim(cost)}`);
    this.#sayReason(result);
    if (explored === undefined || !passed) return;
    const { states, complete, steps, neverMet, hasHiddenState } = explored;
    if (hasHiddenState === true) {
      const why =
        'This test could not judge your code: a node acted in two ways in what your program shows as one state. Keep all data in the fields of the node, not in a global variable or in the order of a set.';
      this.#terminal.say(yellow(wrap(why, this.#terminal.columns, '      ')));
    } else if (neverMet !== undefined) {
      const why =
        'This test could not judge your code. It tries a limited number of states, fires only a few timers, and its clock does not run. Its scene may also not suit your design. None of its runs got to this: ' +
        `${neverMet}. In an ordinary run your code gets there, and the other tests judge it.`;
      this.#terminal.say(yellow(wrap(why, this.#terminal.columns, '      ')));
    } else if (!complete) {
      const more =
        steps === undefined
          ? `The test stopped after ${states} states. It says nothing about the others.`
          : `Every run of up to ${steps} steps was tried. After ${states} states the test stopped, so longer runs were not. With --states it goes further.`;
      this.#terminal.say(yellow(wrap(more, this.#terminal.columns, '      ')));
    }
  }
}

/** Prints the fault set of a property, and the number of cases with each kind of fault. */
export function sayDrawn({ drawn, runs }: TestResult, terminal: Terminal): void {
  if (drawn === undefined) return;
  const kinds = Object.entries(drawn.kinds).map(([kind, cases]) => `${kind} ${cases}`);
  const text = `faults: ${drawn.set}; of ${runs} cases, so many had each: ${kinds.join(', ') || 'none'}`;
  terminal.say(terminal.colours.dim(wrap(text, terminal.columns, '      ')));
}

const MOST_TYPE_PROBLEMS = 5;

/** Type errors: they often explain the failure that stands above them. */
export function sayTypeProblems(
  problems: readonly TypeProblem[],
  lab: Lab,
  desk: Desk,
  terminal: Terminal,
): void {
  if (problems.length === 0) return;
  const { bold, cyan, dim } = terminal.colours;
  terminal.say();
  terminal.say(bold(`Type errors: ${problems.length}`));
  for (const { file, line, column, message } of problems.slice(0, MOST_TYPE_PROBLEMS)) {
    terminal.say(`  ${cyan(`${desk.shown(join(lab.dir, file))}:${line}:${column}`)}`);
    terminal.say(wrap(message, terminal.columns, '    '));
  }
  const more = problems.length - MOST_TYPE_PROBLEMS;
  if (more > 0) terminal.say(dim(`  … and ${more} more: put these right first`));
}

/** The beginning of a line of a failure's text: a label, an event's number and time, a bullet, or nothing. */
const BEGINNING = /^( {2}\S.{11} {2}| {4}#\d+ +(?:[\d.]+ ms {2})?| *· |\s*)(.*)$/;

/** A line of the student's code, or the caret under it. */
const CODE = /^\s*>? *\d* \| /;

/** A line of a failure's text, broken to the terminal's width under its own beginning; commands and code stay in one piece. */
function fitted(line: string, width: number): string {
  if (line.length <= width || line.includes('npx netsplit ') || CODE.test(line)) return line;
  const [, label = '', text = ''] = BEGINNING.exec(line) ?? [];
  const indent = ' '.repeat(label.length);
  return label + wrap(text, width, indent).slice(indent.length);
}

/** A failure's own text, with its headline and its commands standing out. */
export function sayFailure(result: TestResult, terminal: Terminal): void {
  if (result.failure === undefined) return;
  const { bold, red, cyan } = terminal.colours;
  terminal.say();
  const [headline = '', ...rest] = result.failure.text.split('\n');
  terminal.say(bold(red(headline)));
  for (const line of rest) {
    const text = fitted(line, terminal.columns);
    terminal.say(text.replace(/npx netsplit .*$/, (command) => cyan(command)));
  }
  const lines = result.failure.lines ?? linesCommand(result.failure, result.kind);
  if (lines !== undefined && result.failure.replay === undefined) terminal.say();
  if (lines !== undefined) terminal.say(`  Your lines    ${cyan(lines)}`);
}

const MOST_EVENTS_WITH_LINES = 4;
/** A search marks the event that breaks a rule. The wrong step is often one of those before it. */
const SEARCHED_EVENTS_WITH_LINES = 5;

/** A node that answers after a message may only pass on what other nodes have computed. */
const PASSES_ON = /^\S+ got .*\banswered r\d/;
const ANSWER_EVENTS_WITH_LINES = 3;

/** The command that prints the statements of the events that a report marks, names or ends with. A program in another language has none. */
function linesCommand(report: FailureReport, kind: TestResult['kind']): string | undefined {
  const { replay, violation, conclusion, traceFile, events } = report;
  if (traceFile === undefined || replay === undefined || replay.includes(' --bin ')) return;
  const told = events.map(({ n }) => n);
  const named = `${conclusion} ${violation.sentence}`.match(/(?<=\B#)\d+/g)?.map(Number) ?? [];
  const chosen = [
    ...new Set([violation.event, ...named.map((n) => restartFor(n, events) ?? n), told.at(-1)]),
  ]
    .filter((n) => n !== undefined && told.includes(n))
    .slice(0, MOST_EVENTS_WITH_LINES);
  if (chosen.length === 0 || violation.kind === 'nondeterminism') return undefined;
  if (kind === 'exhaustive') chosen.push(...told.slice(-SEARCHED_EVENTS_WITH_LINES));
  else if (chosen.length === 1 && PASSES_ON.test(events.at(-1)?.sentence ?? ''))
    chosen.push(...told.slice(-ANSWER_EVENTS_WITH_LINES));
  return `${replay} --lines ${told.filter((n) => chosen.includes(n)).join(',')}`;
}

/** No code runs in a crash between two handlers. The restart after it shows what the node read from its disk. */
function restartFor(crash: number, events: FailureReport['events']): number | undefined {
  const node = /^(\S+) crashed/.exec(events.find(({ n }) => n === crash)?.sentence ?? '')?.[1];
  if (node === undefined) return undefined;
  return events.find(({ n, sentence }) => n > crash && sentence.startsWith(`${node} restarted`))?.n;
}

/** A result as `--json` prints it. */
export function resultDocument(result: TestResult): object {
  const { failure, ms, ...rest } = result;
  return {
    ...rest,
    ms: Math.round(ms),
    ...(failure !== undefined && {
      failure: { ...failure, test: undefined, reading: failure.test.reading },
    }),
  };
}
