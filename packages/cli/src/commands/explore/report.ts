import {
  changes,
  type Change,
  plainJson,
  type PropertyResult,
  type Run,
  type SearchResult,
  type StrategyName,
  valueText,
} from '@netsplit/explorer';
import { formatDuration } from '../../terminal/duration.ts';
import { ExitCode } from '../../exit-code.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { wrap } from '../../terminal/wrap.ts';

type Result = SearchResult<unknown, unknown>;
type Property = PropertyResult<unknown, unknown>;

const BOUNDS: Readonly<Record<NonNullable<Result['bound']>, string>> = {
  depth: 'the bound on depth was reached',
  states: 'the bound on states was reached',
  memory: 'the bound on memory was reached',
  time: 'the bound on time was reached',
  walks: 'all random walks are done',
  messages: 'runs with more messages under way were left out',
  stopped: 'it was stopped',
};

const FIRST_STEPS = 20;
const LAST_STEPS = 80;

const FAILED = { always: 'Not always', sometimes: 'Never', eventually: 'Not eventually' };

/**
 * Prints the number of states, the properties, and each counterexample step by step.
 *
 * @param shown turns a state into the form whose changes are printed
 */
export function sayExploration(
  result: Result,
  terminal: Terminal,
  shown: (state: unknown) => unknown = (state) => state,
): void {
  const { dim, yellow } = terminal.colours;
  const { distinct, generated, depth, ms, bound, complete } = result;
  const seen = `${count(distinct)} states, ${count(generated)} generated, depth ${count(depth)}, ${formatDuration(ms)}`;
  terminal.say(`${seen}${complete ? dim(': all there are') : ''}`);
  if (bound !== undefined && complete) {
    terminal.say(yellow(`Not every property is decided: ${BOUNDS[bound]}.`));
  } else if (bound !== undefined) {
    const rest = bound === 'depth' || bound === 'walks' ? 'there may be more' : 'there is more';
    terminal.say(yellow(`The search is not complete: ${BOUNDS[bound]}, and ${rest}.`));
  }
  if (complete && depth === 1) {
    terminal.say(yellow('No action leads out of the initial states, so only those were checked.'));
  }
  terminal.say();
  for (const property of result.properties) sayProperty(property, terminal);
  if (result.properties.length === 0) terminal.say(dim('There are no properties to check.'));
  for (const property of result.properties) {
    if (property.verdict === 'violated' && property.run !== undefined) {
      sayCounterexample(property, property.run, terminal, shown);
    }
  }
}

/** A large space keeps a breadth-first search in the first steps of its runs. */
export function sayIfShallow(
  { bound, depth, properties }: Result,
  strategy: StrategyName,
  terminal: Terminal,
): void {
  const isCut = bound === 'states' || bound === 'memory' || bound === 'time';
  const isViolated = properties.some(({ verdict }) => verdict === 'violated');
  if (strategy !== 'breadth' || !isCut || isViolated || depth < 2) return;
  terminal.say();
  terminal.say(
    `The search saw no state more than ${count(depth - 1)} steps from the start. To try longer runs, add --strategy dives.`,
  );
}

/** 0: every property holds. 1: one is violated. 2: one is undecided. */
export function exitCodeOf({ properties, complete, bound }: Result): ExitCode {
  if (properties.some(({ verdict }) => verdict === 'violated')) return ExitCode.failures;
  const isOpen =
    properties.length === 0 ? !complete : properties.some(({ verdict }) => verdict === 'unknown');
  if (!isOpen) return ExitCode.ok;
  return bound === 'stopped' ? ExitCode.interrupted : ExitCode.undecided;
}

/**
 * Returns the document that `--json` prints.
 *
 * @param about the model or the lab
 * @param files property → fields to add for it, such as its trace's path
 */
export function documentOf(
  about: object,
  strategy: StrategyName,
  { properties, ...result }: Result,
  files: ReadonlyMap<string, object> = new Map(),
): object {
  return {
    ...about,
    strategy,
    ...result,
    properties: properties.map(({ run, ...property }) => ({
      ...property,
      ...files.get(property.name),
      ...(run === undefined
        ? {}
        : {
            trace: run.steps.map(({ action, label, state }) => ({
              ...(label === undefined ? {} : { action: plainJson(action), label }),
              state: plainJson(state),
            })),
            ...(run.loopsTo === undefined ? {} : { loopsTo: run.loopsTo }),
            ...(run.closingStep && { closingAction: plainJson(run.closingStep.action) }),
          }),
    })),
  };
}

function sayProperty(property: Property, terminal: Terminal): void {
  const { kind, name, verdict, why, run, isMetAtStart } = property;
  const { green, red, yellow, dim } = terminal.colours;
  const mark = { holds: green('✓'), violated: red('✗'), unknown: yellow('?') }[verdict];
  const steps = run === undefined ? 0 : run.steps.length - 1;
  const aside =
    verdict === 'unknown' && why !== undefined
      ? why
      : kind === 'sometimes' && verdict === 'holds'
        ? `after ${steps} ${steps === 1 ? 'step' : 'steps'}`
        : '';
  terminal.say(`${mark} ${kind.padEnd(10)} ${name}${aside === '' ? '' : dim(` (${aside})`)}`);
  if (isMetAtStart === true)
    terminal.say(yellow('  It holds from the start, so it checks no run.'));
}

function sayCounterexample(
  { kind, name, why }: Property,
  { steps: open, loopsTo, closingStep }: Run<unknown, unknown>,
  terminal: Terminal,
  shown: (state: unknown) => unknown,
): void {
  const { bold, dim, red, cyan } = terminal.colours;
  terminal.say();
  const reason = why === undefined || why === '' ? '' : `: ${why}`;
  terminal.say(red(wrap(`${FAILED[kind]} "${name}"${reason}`, terminal.columns)));
  const steps = closingStep === undefined ? open : [...open, closingStep];
  const [first] = steps;
  terminal.say(`${dim('  0')}  ${bold('at the start')}`);
  for (const { path, after } of changes({}, shown(first?.state))) {
    terminal.say(dim(`       ${path}: ${after ?? ''}`));
  }
  // A run found depth first may have a million steps: print its beginning and end. `--json` has all of it.
  const left = steps.length - 1 - FIRST_STEPS - LAST_STEPS;
  for (const [at, { label, state }] of steps.entries()) {
    if (at === FIRST_STEPS + 1 && left > 0) terminal.say(dim(`  …  ${count(left)} steps`));
    if (at === 0 || (left > 0 && at > FIRST_STEPS && at < steps.length - LAST_STEPS)) continue;
    terminal.say(`${dim(String(at).padStart(3))}  ${bold(label ?? '')}`);
    for (const change of changes(shown(steps[at - 1]?.state), shown(state))) {
      terminal.say(`       ${changeText(change)}`);
    }
  }
  if (kind === 'eventually') {
    terminal.say(
      cyan(
        loopsTo === undefined
          ? '     and there it ends: no further step is due'
          : `     and so on for ever, from ${loopsTo} again`,
      ),
    );
  }
}

function changeText({ path, before, after }: Change): string {
  if (before === undefined) return `${path}: + ${after ?? valueText(undefined)}`;
  return after === undefined ? `${path}: − ${before}` : `${path}: ${before} → ${after}`;
}

const count = (value: number): string => value.toLocaleString('en');
