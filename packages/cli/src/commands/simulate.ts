import type { Lab } from '@netsplit/course';
import type { Scenario, ScenarioReport, ToldStep } from '@netsplit/harness';
import { readTrace, sentence, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { parseDuration } from '../terminal/duration.ts';
import { ExitCode } from '../exit-code.ts';
import { asksForFigures, drawFigures, pictureOf } from './simulate/figures.ts';
import { wholeNumber } from '../terminal/number-option.ts';
import {
  type CodeSource,
  codeSource,
  isProgram,
  loadCode,
  binProgram,
  patience,
} from '../workspace/code-under-test.ts';
import { ensureOwnCode, ownCode } from '../workspace/own-code.ts';
import { lacksReference, noReference, recordedRun } from '../runs/recorded-scenario.ts';
import {
  type RecordedScenario,
  recordScenario,
  type ScenarioChanges,
  scenarioOf,
} from '../runs/scenario-run.ts';
import { readFaults } from '../runs/fault-file.ts';
import { linesOf, sayPrinted } from '../runs/printed.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { InputError } from '../errors.ts';
import { wrap } from '../terminal/wrap.ts';
import { writeResult } from '../workspace/write-result.ts';

interface SimulateOptions {
  readonly scenario?: string;
  readonly seed?: number;
  readonly faults?: string;
  readonly for?: number;
  readonly solution?: boolean;
  readonly bin?: string;
  readonly patience?: number;
  readonly svg?: string;
  readonly trace?: string;
  readonly plot?: string;
  readonly figure?: string;
  readonly members?: number;
  readonly runs?: number;
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('<lab>', 'the lab')
    .option('--scenario <id>', 'which of its scenarios (default: the first)')
    .option('-s, --seed <n>', 'draw other delays and losses', wholeNumber('--seed', 0))
    .option('--faults <file>', 'a JSON list of faults, on top of the scenario’s own')
    .option('--for <duration>', 'run the cluster for at least this long: 10s', parseDuration)
    .option('--solution', 'run the reference instead of your code')
    .addOption(binProgram)
    .addOption(patience)
    .option(
      '--svg <file>',
      'draw the run; with no scenario named, the lab’s own picture if it has one',
    )
    .option('--trace <file>', 'keep the run’s trace, for view and replay')
    .option('--plot <file>', 'instead of a run, measure the lab’s figures and draw them (SVG)')
    .option('--figure <id>', 'measure this figure only')
    .option(
      '--members <n>',
      'how many nodes a figure is measured with',
      wholeNumber('--members', 1),
    )
    .option('--runs <n>', 'how many runs a figure is measured on', wholeNumber('--runs', 1))
    .addHelpText(
      'after',
      examples(
        ['npx netsplit simulate first-contact --solution', 'the lab’s first scenario'],
        ['npx netsplit simulate first-contact --scenario lost-reply', 'on your own code'],
        ['npx netsplit simulate first-contact --seed 7 --for 10s --json', 'another run, longer'],
        ['npx netsplit simulate first-contact --solution --svg run.svg', 'a picture of it'],
        ['npx netsplit simulate consistent-hashing --svg ring.svg', 'the ring and its load'],
        ['npx netsplit simulate swim --members 1000 --plot swim.svg', 'figures of a lab’s papers'],
      ),
    )
    .action(async (lab: string, options: SimulateOptions) =>
      finish(await simulate(lab, options, context)),
    );
}

async function simulate(
  labName: string,
  options: SimulateOptions,
  { terminal, desk }: Context,
): Promise<ExitCode> {
  const lab = desk.lab(labName);
  const source = codeSource(options, desk.cwd);
  if (source === 'src' && ensureOwnCode(lab)) {
    terminal.say(`Made ${desk.shown(ownCode(lab))} from the starter: this is yours to write in.`);
  }
  const figures = { ...options, plot: options.plot ?? options.svg };
  const isRecorded = source === 'solution' && lacksReference(lab);
  if (isRecorded && asksForFigures(options)) throw noReference(lab);
  if (asksForFigures(options)) return drawFigures(lab, source, figures, terminal);
  const picture = asksForRun(options) ? undefined : await pictureOf(lab);
  if (options.svg !== undefined && picture !== undefined && !isRecorded) {
    const drawn = await drawFigures(lab, source, { ...figures, figure: picture.id }, terminal);
    terminal.say('This is the lab’s picture. A run is drawn when --scenario names it.');
    return drawn;
  }
  const faults = options.faults === undefined ? undefined : readFaults(options.faults);
  const scenario = await scenarioOf(lab, options.scenario);
  const changes = { seed: options.seed, faults, forMs: options.for };
  const recorded = isRecorded
    ? await recordedRun(lab, scenario.id, changes)
    : await runScenario(lab, source, scenario, changes);
  const { trace } = readTrace(recorded.trace);
  if (trace === undefined) throw new Error('the run left no trace');
  const isHidden = source === 'solution' && scenario.hidesDesign === true;
  const sentenceOf = (event: TraceEvent): string =>
    sentence(isHidden ? fromOutside(event) : event, trace);

  const { bold, dim, red } = terminal.colours;
  const folder = isProgram(source) ? source.bin : desk.shown(`${lab.dir}/${source}`);
  const code = isRecorded ? 'recorded on the reference' : folder;
  terminal.say(`${bold(scenario.title)} ${dim(`(${code}, seed ${trace.header.seed})`)}`);
  if (source !== 'solution' && recorded.report.story.length > 0)
    terminal.say(dim('The captions tell what right code does. The events are those of your code.'));
  sayRun(trace, recorded.report, sentenceOf, terminal);
  const { report } = recorded;
  if (report.violation !== undefined) terminal.say(red(report.violation.sentence));
  else if (source !== 'solution') sayMissingCaption(report, terminal);
  terminal.say(
    `${report.events} events in ${report.virtualMs} ms of virtual time, fingerprint ${bold(report.fingerprint)}`,
  );
  if (options.trace !== undefined) {
    writeResult(options.trace, recorded.trace);
    terminal.say(`The trace: ${options.trace}`);
  }
  if (options.svg !== undefined) {
    const { renderSvg } = await import('@netsplit/viewer');
    writeResult(options.svg, renderSvg(trace));
    terminal.say(`The picture: ${options.svg}`);
  }
  terminal.answer(
    documentOf(lab.name, isProgram(source) ? source.bin : source, recorded, trace, sentenceOf),
  );
  return report.violation === undefined ? ExitCode.ok : ExitCode.failures;
}

async function runScenario(
  lab: Lab,
  source: CodeSource,
  scenario: Scenario,
  changes: ScenarioChanges,
): Promise<RecordedScenario> {
  const code = await loadCode(lab.dir, source);
  try {
    return await recordWith(() => recordScenario(scenario, code.subject, changes));
  } finally {
    code.close();
  }
}

/** Whether an option is given that only makes sense for a run. */
function asksForRun({ scenario, faults, for: forMs, trace }: SimulateOptions): boolean {
  return [scenario, faults, forMs, trace].some((option) => option !== undefined);
}

/** Runs a scenario. A fault that names an unknown node is an error of the user. */
async function recordWith(run: () => Promise<RecordedScenario>): Promise<RecordedScenario> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof RangeError) throw new InputError(error.message);
    throw error;
  }
}

/** Hides the design of the solution: removes the node's state, and all of a message but its kind. */
function fromOutside(event: TraceEvent): TraceEvent {
  const { state: _, ...seen } = event;
  if (!('message' in seen)) return seen;
  const { kind } = (seen.message ?? {}) as { readonly kind?: unknown };
  return { ...seen, message: kind === undefined ? {} : { kind } };
}

/** Prints a sentence for each event, and above some events the caption that the scenario has for them. */
function sayRun(
  trace: Trace,
  { story }: ScenarioReport,
  sentenceOf: (event: TraceEvent) => string,
  terminal: Terminal,
): void {
  const { cyan, dim } = terminal.colours;
  const sayCaption = ({ say }: ToldStep): void =>
    terminal.say(cyan(wrap(say, terminal.columns, '  ')));
  const steps = story.filter(({ missing }) => missing !== true);
  const first = steps.findIndex(({ event }) => event !== undefined);
  // Captions before the first one with an event are printed first; those after the last one, at the end.
  const opening = first === -1 ? steps : steps.slice(0, first);
  const end = steps.findLastIndex(({ event }) => event !== undefined) + 1;
  let next = opening.length;
  terminal.say();
  opening.forEach(sayCaption);
  for (const event of trace.events) {
    while (next < end && (steps[next]?.event ?? event.n) <= event.n) {
      const step = steps[next];
      if (step !== undefined) sayCaption(step);
      next += 1;
    }
    const place = `#${event.n}`.padEnd(5) + ` ${(event.t / 1000).toFixed(1)} ms`.padStart(10);
    terminal.say(`${dim(place)}  ${sentenceOf(event)}`);
    sayPrinted(event, terminal);
  }
  steps.slice(next).forEach(sayCaption);
  terminal.say();
}

/** A scenario has a fixed length, so slow code may only need more time. */
function sayMissingCaption({ story, virtualMs }: ScenarioReport, terminal: Terminal): void {
  const first = story.find(({ missing }) => missing === true);
  if (first === undefined) return;
  const longer = `--for ${Math.ceil((2 * virtualMs) / 1000) + 1}s`;
  const words = `Your run has no event for the caption “${first.say}” Your code may work in another way, or be slower: ${longer} lets the run go on.`;
  terminal.say(wrap(words, terminal.columns, ''));
}

function documentOf(
  lab: string,
  subject: string,
  { scenario, report }: RecordedScenario,
  trace: Trace,
  sentenceOf: (event: TraceEvent) => string,
): object {
  return {
    lab,
    subject,
    scenario: scenario.id,
    seed: trace.header.seed,
    codeHash: trace.header.codeHash,
    virtualMs: report.virtualMs,
    eventCount: report.events,
    fingerprint: report.fingerprint,
    violation: report.violation,
    story: report.story,
    events: trace.events.map((event) => ({
      n: event.n,
      atMs: event.t / 1000,
      node: event.node,
      kind: event.kind,
      sentence: sentenceOf(event),
      ...(linesOf(event).length === 0 ? {} : { printed: linesOf(event) }),
    })),
  };
}
