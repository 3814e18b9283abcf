import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { SearchOptions, StrategyName } from '@netsplit/explorer';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { shownCluster } from './explore/cluster-state.ts';
import { parseDuration } from '../terminal/duration.ts';
import type { ExitCode } from '../exit-code.ts';
import { documentOf, exitCodeOf, sayExploration, sayIfShallow } from './explore/report.ts';
import { runExploration } from './explore/run.ts';
import {
  changed,
  type ClusterChanges,
  clusterText,
  faultBudgets,
  type FaultBudgets,
  goesFurther,
  type NetworkName,
  NETWORKS,
} from './explore/explored-cluster.ts';
import { loadTests } from '../workspace/lab-code.ts';
import { explorationTest, keepTraces, runClusterExploration } from './explore/lab-exploration.ts';
import { sayTraces } from '../runs/kept-trace.ts';
import { loadModel } from './explore/model-file.ts';
import { keepModelTraces } from './explore/model-trace.ts';
import { wrap } from '../terminal/wrap.ts';
import { warnOfUnused } from '../terminal/unused-options.ts';
import { wholeNumber } from '../terminal/number-option.ts';
import {
  binProgram,
  codeSource,
  isProgram,
  loadCode,
  patience,
} from '../workspace/code-under-test.ts';
import { ensureOwnCode, ownCode } from '../workspace/own-code.ts';
import { OWN_CLONE } from '../workspace/own-course.ts';
import { InputError, UsageError } from '../errors.ts';

/** The installed package has no sources of models. */
const MODEL =
  OWN_CLONE === undefined ? 'my-model.ts' : 'packages/explorer/models/two-phase-commit.ts';

interface ExploreOptions {
  readonly test?: string;
  readonly solution?: boolean;
  readonly bin?: string;
  readonly patience?: number;
  readonly nodes?: number;
  readonly faults?: FaultBudgets;
  readonly timers?: number;
  readonly network?: NetworkName;
  readonly keepOrder?: boolean;
  readonly depth?: number;
  readonly states?: number;
  readonly memory?: number;
  readonly time?: number;
  readonly strategy: StrategyName;
  readonly seed?: number;
  readonly walks?: number;
  readonly keepGoing?: boolean;
}

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('[what]', 'a lab, or a file that exports a model; without it, the lab you are in')
    .option('-t, --test <id>', 'of a lab: the exhaustive test whose cluster is explored')
    .option('--solution', 'of a lab: explore the reference instead of your code')
    .addOption(binProgram)
    .addOption(patience)
    .option('--nodes <n>', 'of a lab: number of nodes', wholeNumber('--nodes', 1))
    .option(
      '--faults <list>',
      'of a lab: drops=1,duplicates=1,crashes=1,splits=1, or none',
      budgets,
    )
    .option(
      '--timers <n>',
      'of a lab: how many timers may fire in a run',
      wholeNumber('--timers', 0),
    )
    .addOption(
      new Option(
        '--network <kind>',
        'of a lab: messages arrive once in any order, any number of times, or in order',
      ).choices(NETWORKS),
    )
    .option('--keep-order', 'tell states apart by the order of their keys, too')
    .option('--depth <n>', 'end each run after this many states', wholeNumber('--depth', 1))
    .option('--states <n>', 'stop after this many different states', wholeNumber('--states', 1))
    .option('--memory <mb>', 'stop at this memory, in megabytes', wholeNumber('--memory', 1))
    .option('--time <duration>', 'stop after this time: 30s', parseDuration)
    .option('--strategy <name>', 'breadth, depth, dives or random', strategyNamed, 'breadth')
    .option('-s, --seed <n>', 'seed of the dives or random walks', wholeNumber('--seed', 0))
    .option('--walks <n>', 'number of random walks (default: 1000)', wholeNumber('--walks', 1))
    .option(
      '--keep-going',
      'go on after a violation, to check the other properties and count all states',
    )
    .addHelpText(
      'after',
      `${examples(
        ['npx netsplit explore first-contact', 'every run of a small cluster of your code'],
        [
          'npx netsplit explore first-contact --nodes 3 --faults drops=2',
          'a larger cluster with more faults',
        ],
        [`npx netsplit explore ${MODEL}`, 'every run of a model'],
        ['npx netsplit explore my-model.ts --states 1000000 --time 30s', 'within bounds'],
        [
          'npx netsplit explore my-model.ts --strategy dives --time 30s',
          'long runs of a model that is too large to finish',
        ],
      )}

For a lab, an exhaustive test defines the cluster, its faults and its properties; the options change parts of it.
A run that breaks a property is kept as a trace: netsplit view opens it, netsplit replay plays it again.
A file exports \`model\`: { name, initialStates(), actions(state), next(state, action), properties }, where a property is
{ kind: 'always' | 'sometimes' | 'eventually', name, holds(state) }. A breadth-first search finds a shortest counterexample of an 'always'.
Ctrl-C ends the search and prints what was found so far.
Exit code 0: every property holds. 1: one is violated. 2: a bound was reached before an answer. 3: the file is no model, or
the code cannot be explored.`,
    )
    .action(async (what: string | undefined, options: ExploreOptions) =>
      finish(await explore(what, options, context)),
    );
}

function explore(
  what: string | undefined,
  options: ExploreOptions,
  context: Context,
): Promise<ExitCode> {
  if (options.strategy !== 'random') {
    const unused =
      options.strategy === 'dives' ? (['walks'] as const) : (['seed', 'walks'] as const);
    warnOfUnused(options, unused, 'Add --strategy random.', context.terminal);
  }
  if (what === undefined) return exploreLab(what, options, context);
  const path = resolve(context.desk.cwd, what);
  const isFile = existsSync(path) && statSync(path).isFile();
  if (!isFile && context.desk.labNamed(what) !== undefined) {
    return exploreLab(what, options, context);
  }
  // Text without a dot or a slash is taken for a lab's name: the error then lists the labs.
  return isFile || /[./\\]/.test(what)
    ? exploreFile(what, options, context)
    : exploreLab(what, options, context);
}

async function exploreFile(
  file: string,
  options: ExploreOptions,
  { terminal, desk }: Context,
): Promise<ExitCode> {
  const ofLabs = (
    ['test', 'solution', 'bin', 'nodes', 'faults', 'timers', 'network'] as const
  ).find((name) => options[name] !== undefined);
  if (ofLabs !== undefined) {
    throw new UsageError(
      `--${ofLabs} works for labs only. A model defines this itself.`,
      'Change the model, or name a lab: npx netsplit explore --help',
    );
  }
  const loaded = await loadModel(file, desk);
  const { model, ...where } = loaded;
  const search = { ...searchOptions(options), ...where, keepsOrder: options.keepOrder };
  const result = await runExploration(model, search, terminal);
  terminal.say(terminal.colours.bold(model.name));
  sayExploration(result, terminal);
  sayIfShallow(result, options.strategy, terminal);
  const traces = await keepModelTraces(loaded, result, desk);
  sayTraces(traces, terminal);
  const about = { file: where.name, model: model.name };
  terminal.answer(documentOf(about, options.strategy, result, traces));
  return exitCodeOf(result);
}

async function exploreLab(
  name: string | undefined,
  options: ExploreOptions,
  { terminal, desk }: Context,
): Promise<ExitCode> {
  const { bold, dim, yellow } = terminal.colours;
  const lab = desk.lab(name);
  const test = explorationTest(lab, await loadTests(lab), options.test);
  const cluster = changed(test, changesOf(options));
  const source = codeSource(options, desk.cwd);
  if (source === 'src' && ensureOwnCode(lab)) {
    terminal.say(`Made ${desk.shown(ownCode(lab))} from the starter: this is yours to write in.`);
  }
  const code = await loadCode(lab.dir, source);
  const { subject } = code;
  if (!code.copies) {
    code.close();
    throw new InputError(
      `The program cannot copy its nodes, so its runs cannot be explored: ${subject.name}`,
      'Let it answer `copy`: docs/guides/student/protocol.md',
    );
  }
  const where = dim(`(${isProgram(source) ? source.bin : desk.shown(`${lab.dir}/${source}`)})`);
  terminal.say(`${bold(`${lab.manifest.title}, ${test.id}: ${test.title}`)} ${where}`);
  terminal.say(dim(clusterText(cluster)));
  const result = await runClusterExploration(subject, cluster, searchOptions(options), terminal);
  sayExploration(result, terminal, shownCluster);
  sayIfShallow(result, options.strategy, terminal);
  if (result.hasMergedOrders === true) terminal.say(dim(wrap(MERGED_ORDERS, terminal.columns)));
  const traces = await keepTraces({ lab, test, subject, cluster }, result, desk);
  code.close();
  sayTraces(traces, terminal);
  if (traces.size > 0 && goesFurther(cluster, test.exploration)) {
    terminal.say(
      yellow(
        `More faults are allowed here than in ${test.id}, so your code may fail here and still pass the lab.`,
      ),
    );
  }
  const { properties: _checked, states: _bound, ...explored } = cluster;
  const about = {
    lab: lab.name,
    subject: subject.name,
    codeHash: subject.codeHash,
    test: test.id,
    cluster: explored,
  };
  terminal.answer(documentOf(about, options.strategy, result, traces));
  return exitCodeOf(result);
}

const MERGED_ORDERS =
  'States that differ only in the order of the keys of an object, a Map or a Set were taken for one. If your code depends on that order, add --keep-order.';

function changesOf({ nodes, faults, timers, network, keepOrder }: ExploreOptions): ClusterChanges {
  return { nodes, faults, timers, network, keepsOrder: keepOrder };
}

function searchOptions(options: ExploreOptions): SearchOptions {
  const { depth, states, memory, time, strategy, seed, walks, keepGoing } = options;
  return {
    depth,
    states,
    timeMs: time,
    strategy,
    seed,
    walks,
    keepGoing,
    ...(memory === undefined ? {} : { memoryBytes: memory * 1_000_000 }),
  };
}

const STRATEGIES = ['breadth', 'depth', 'dives', 'random'] as const;

function strategyNamed(text: string): StrategyName {
  const strategy = STRATEGIES.find((name) => name === text);
  if (strategy === undefined) {
    throw new InvalidArgumentError(`--strategy takes ${STRATEGIES.join(', ')}.`);
  }
  return strategy;
}

function budgets(text: string): FaultBudgets {
  try {
    return faultBudgets(text);
  } catch (error) {
    throw new InvalidArgumentError(error instanceof Error ? error.message : String(error));
  }
}
