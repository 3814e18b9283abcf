import {
  type Budget,
  checkAllSessionGuarantees,
  checkCausalConsistency,
  checkConvergence,
  checkLinearizability,
  checkSequentialConsistency,
  checkSessionGuarantee,
  type FailedCas,
  type History,
  type HistoryFormat,
  type IsolationLevel,
  isolationLevels,
  keyed,
  type Meaning,
  type Model,
  models,
  type SessionGuarantee,
  sessionGuarantees,
} from '@netsplit/checkers';
import { type Command, Option } from 'commander';
import { documentOf } from './check/document.ts';
import { exitCodeOf, type Judged, judgeEach } from './check/each-file.ts';
import { weighEqualTimes } from './check/equal-times.ts';
import { historyIn } from './check/history.ts';
import { checkFrom } from './check/initial-value.ts';
import { checkIsolationOf } from './check/isolation.ts';
import { meaningIn } from './check/meaning.ts';
import { checkModel, valueOf } from './check/model.ts';
import { pictureOf } from './check/picture.ts';
import { type Checked, isViolated, type Result } from './check/result.ts';
import { sayVerdict } from './check/story.ts';
import { type Context, examples, type Finish } from '../command.ts';
import type { ExitCode } from '../exit-code.ts';
import { wholeNumber } from '../terminal/number-option.ts';
import { warnOfUnused } from '../terminal/unused-options.ts';
import { UsageError } from '../errors.ts';
import { writeResult } from '../workspace/write-result.ts';

interface CheckOptions extends Budget {
  /** The name of a model, or a file that exports one. */
  readonly model?: string;
  readonly initial?: string;
  readonly consistency: Consistency;
  readonly quietTime?: number;
  readonly format?: HistoryFormat;
  readonly failedCas?: FailedCas;
  readonly isolation?: true;
  readonly level?: IsolationLevel;
  readonly svg?: string;
}

type Consistency =
  | 'linearizable'
  | 'sequential'
  | 'causal'
  | 'convergence'
  | 'session-guarantees'
  | SessionGuarantee;

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument(
      '<file...>',
      'histories: of Jepsen, Maelstrom or Elle, JSON, tables, or traces of netsplit',
    )
    .option(
      '--model <model>',
      `the object that the operations were done on: ${Object.keys(models).join(', ')}, or a file with your own model`,
    )
    .option(
      '--initial <value>',
      'initial value of a register (default: null; with --isolation, a value that was read and never written)',
    )
    .addOption(
      new Option('--format <format>', 'format of the files (default: detected)').choices([
        'jepsen',
        'edn',
        'json',
        'csv',
        'trace',
        'kv-log',
      ]),
    )
    .addOption(
      new Option(
        '--failed-cas <meaning>',
        'what a failed compare-and-set means (default: as the format defines it)',
      ).choices(['not-done', 'mismatch']),
    )
    .option('--isolation', 'the files hold transactions: find their isolation level')
    .addOption(
      new Option(
        '--level <level>',
        'for --isolation: level that every history must have (default: serializable)',
      ).choices(isolationLevels),
    )
    .addOption(
      new Option('--consistency <consistency>', 'consistency that every history must have')
        .choices([
          'linearizable',
          'sequential',
          'causal',
          'session-guarantees',
          ...sessionGuarantees,
          'convergence',
        ])
        .default('linearizable'),
    )
    .option(
      '--quiet-time <time>',
      'for convergence: time after the last write when all reads must agree, in the unit of the history (default: 0)',
      wholeNumber('--quiet-time', 0),
    )
    .option('--svg <out.svg>', 'draw the first history with a violation, or else the first')
    .option('--max-steps <count>', 'stop after this many steps', wholeNumber('--max-steps', 1))
    .option('--max-ms <ms>', 'stop after this many milliseconds', wholeNumber('--max-ms', 1))
    .option(
      '--max-bytes <bytes>',
      'stop when the tables need this much memory (default: 1 GiB)',
      wholeNumber('--max-bytes', 1),
    )
    .addHelpText(
      'after',
      `${examples(
        ['npx netsplit check etcd_000.log --model cas-register', 'a log of Jepsen'],
        ['npx netsplit check *.log --model kv --max-ms 10000', 'ten seconds for each file'],
        ['npx netsplit check run.trace --model kv --json', 'what clients saw in a recorded run'],
        [
          'npx netsplit check run.trace --model kv --consistency causal',
          'no answer seen before its question',
        ],
        ['npx netsplit check run.json --model ./counter.ts', 'on an object of your own'],
        ['npx netsplit check history.edn --isolation', 'transactions, as Elle has them'],
      )}

--consistency causal and the session guarantees (read-your-writes, …) need a history of reads and writes, or gets and puts, in
which no two writes of a key have the same value. Otherwise the answer is "unknown", with the reason. session-guarantees
checks all four against one order of the writes, which is more than each of them alone.

A model of your own is a file that exports \`model\`: { name, initial(), step(state, input, output) }, where step returns the
next state, or undefined if an object in that state cannot return that output; an output of undefined is
unknown. partition(input), isReadOnly(input, output), describe(input, output) and describeState(state) are optional.

Exit code 0: every history holds. 1: one does not. 2: one is undecided: a bound was reached, or the history does not tell.
3: a file cannot be read, or is no model; the other files are still checked.`,
    )
    .action(async (files: string[], options: CheckOptions) => {
      if (options.isolation === true && command.getOptionValueSource('consistency') === 'cli') {
        throw new UsageError(
          '--isolation takes no --consistency.',
          'Name a level of isolation: --level strict-serializable.',
        );
      }
      finish(await check(files, options, context));
    });
}

async function check(
  files: readonly string[],
  options: CheckOptions,
  context: Context,
): Promise<ExitCode> {
  const { terminal, desk } = context;
  if (options.quietTime !== undefined && options.consistency !== 'convergence') {
    throw new UsageError('--quiet-time is for --consistency convergence.', 'Leave it out.');
  }
  if (options.isolation === true) {
    if (options.model !== undefined) {
      throw new UsageError('--isolation takes no --model.', 'Leave one of them out.');
    }
    warnOfUnused(options, ['maxBytes', 'failedCas'], 'They are for checks with --model.', terminal);
    const initial = options.initial === undefined ? undefined : valueOf(options.initial);
    return checkIsolationOf(files, { ...options, initial }, terminal);
  }
  if (options.level !== undefined)
    throw new UsageError('--level is for --isolation.', 'Add --isolation.');
  if (options.model === undefined) {
    const names = Object.keys(models).join(', ');
    throw new UsageError(
      'Name the object that the operations were done on: --model.',
      `Take ${names}, or a file with your own; for transactions, --isolation.`,
    );
  }
  const { consistency } = options;
  if (consistency !== 'linearizable' && consistency !== 'sequential') {
    const bounds = ['maxSteps', 'maxMs', ...(consistency === 'causal' ? [] : ['maxBytes'])];
    warnOfUnused(options, bounds, `The check of ${consistency} is no search.`, terminal);
  }
  const { model, vocabulary, explained } = await checkModel(options.model, options.initial, desk);
  const meanings = new Map<string, Meaning | undefined>();
  for (const file of files) meanings.set(file, await meaningIn(file, vocabulary, context));
  let drawn: Checked | undefined;
  try {
    const judged = judgeEach(files, terminal, (file) => {
      const { history, format, isKeyed, notes } = historyIn(
        file,
        vocabulary,
        { ...options, meaning: meanings.get(file), needsTimes: (options.quietTime ?? 0) > 0 },
        terminal,
      );
      terminal.status(`${file}: ${history.length} operations`);
      const own = isKeyed ? (keyed(model as Model<unknown, object>) as Model) : model;
      const begun = performance.now();
      const decided = decide(history, own, options);
      const first = { file, history, result: decided, ms: performance.now() - begun, model: own };
      const { result, caveat, ...doubts } = weighEqualTimes(first, options);
      const checked = { ...first, result };
      sayVerdict(checked, own, terminal);
      if (caveat !== undefined) terminal.say(terminal.colours.yellow(`  ${caveat}`));
      if (result.verdict === 'holds' && lacksOtherGuarantees(history, own, options))
        terminal.say(
          terminal.colours.yellow(
            '  All four guarantees together do not hold: see --consistency session-guarantees.',
          ),
        );
      if (history.length === 0)
        terminal.say(terminal.colours.yellow('  The history is empty: nothing was checked.'));
      if (drawn === undefined || (isViolated(result) && !isViolated(drawn.result))) drawn = checked;
      const document = terminal.json
        ? {
            ...documentOf(checked, own),
            format,
            ...doubts,
            ...(notes.length > 0 && { notes }),
          }
        : {};
      return { verdict: verdictOf(result), document };
    });
    if (options.svg !== undefined && drawn !== undefined) {
      writeResult(options.svg, pictureOf(drawn, drawn.model));
      terminal.say(`A picture of ${drawn.file}: ${options.svg}`);
    }
    terminal.answer({
      model: options.model,
      consistency: options.consistency,
      files: judged.map(({ document }) => document),
    });
    return exitCodeOf(judged);
  } catch (error) {
    throw explained(error);
  }
}

function verdictOf(result: Result): Judged['verdict'] {
  if (isViolated(result)) return 'violated';
  return result.verdict === 'unknown' ? 'unknown' : 'holds';
}

/** Whether one session guarantee was asked for, and the history does not have all four. */
function lacksOtherGuarantees(history: History, model: Model, options: CheckOptions): boolean {
  return (
    sessionGuarantees.some((guarantee) => guarantee === options.consistency) &&
    isViolated(decide(history, model, { ...options, consistency: 'session-guarantees' }))
  );
}

function decide(history: History, model: Model, options: CheckOptions): Result {
  const { consistency } = options;
  const initial = options.initial === undefined ? null : model.initial();
  switch (consistency) {
    case 'linearizable':
      return checkLinearizability(history, model, options);
    case 'sequential':
      return checkSequentialConsistency(history, model, options);
    case 'causal':
      return checkFrom(initial, history, (each) => checkCausalConsistency(each, options));
    case 'session-guarantees':
      return checkFrom(initial, history, checkAllSessionGuarantees);
    case 'convergence':
      return checkConvergence(history, options.quietTime ?? 0);
    default:
      return checkFrom(initial, history, (each) => checkSessionGuarantee(each, consistency));
  }
}
