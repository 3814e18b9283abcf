import { join, resolve } from 'node:path';
import { type Lab, nextStep } from '@netsplit/course';
import { loadLabCode, openGateway, RealCluster, runClient, runsForReal } from '@netsplit/runtime';
import type { Command } from 'commander';
import { type Context, examples, type Finish } from '../command.ts';
import { InputError, UsageError } from '../errors.ts';
import { ExitCode } from '../exit-code.ts';
import { lacksReference, noReference } from '../runs/recorded-scenario.ts';
import { parseDuration } from '../terminal/duration.ts';
import { wholeNumber } from '../terminal/number-option.ts';
import { homeOf } from '../workspace/desk.ts';
import { ensureOwnCode, ownCode } from '../workspace/own-code.ts';
import { LiveView } from './run/live-view.ts';
import { reportOutcome } from './run/report.ts';
import { TraceDraft } from './run/trace-draft.ts';
import { readFaults } from '../runs/fault-file.ts';

interface RunOptions {
  readonly nodes?: number;
  readonly solution?: boolean;
  readonly for?: number;
  readonly faults?: string;
  readonly clients?: number;
  readonly port?: number;
  readonly host?: string;
  readonly trace?: string | false;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function define(command: Command, context: Context, finish: Finish): void {
  command
    .argument('<lab>', 'the lab')
    .option('--nodes <n>', 'how many servers or members', wholeNumber('--nodes', 1))
    .option('--solution', 'run the reference instead of your code')
    .option('--for <duration>', 'stop after this time: 10s (default: at Ctrl-C)', parseDuration)
    .option('--faults <file>', 'a JSON list of faults, as for simulate')
    .option(
      '--clients <n>',
      'add clients that write and read random keys',
      wholeNumber('--clients', 0, 64),
    )
    .option('--port <n>', 'the HTTP port (default: a free one)', wholeNumber('--port', 0, 65_535))
    .option('--host <address>', 'the HTTP address; any but loopback needs NETSPLIT_SECRET')
    .option('--trace <file>', 'where to keep the trace (default: in .netsplit/real)')
    .option('--no-trace', 'record no trace, which is faster')
    .addHelpText(
      'after',
      examples(
        ['npx netsplit run raft --nodes 3 --solution', 'three processes, until Ctrl-C'],
        ['npx netsplit run raft --clients 4 --for 10s', 'your code under load, then checked'],
        ['npx netsplit run swim --nodes 50', 'a group of fifty processes'],
      ),
    )
    .action(async (lab: string, options: RunOptions) =>
      finish(await run(context.desk.lab(lab), options, context)),
    );
}

async function run(lab: Lab, options: RunOptions, context: Context): Promise<ExitCode> {
  const { terminal, desk, env } = context;
  const { host, port, clients = 0 } = options;
  const plan = options.faults === undefined ? [] : readFaults(options.faults);
  const late = plan.filter(({ atMs }) => atMs >= (options.for ?? Infinity)).length;
  if (late > 0) {
    const warning = `The run ends before ${late} of the ${plan.length} planned faults: raise --for.`;
    terminal.aside(terminal.asideColours.yellow(warning));
  }
  const source = sourceOf(lab, options, context);
  const code = await loadLabCode({ labDir: lab.dir, source, size: options.nodes });
  if (clients > 0 && code.lab.store === undefined) {
    throw new UsageError(`${lab.name} stores no keys.`, 'Leave --clients out.');
  }
  const folder = join(homeOf(lab), '.netsplit', 'real');
  // The reference must not replace the trace of a student's run, which cannot be repeated.
  const name = source === 'solution' ? `${lab.name}-solution` : lab.name;
  const { trace: file = join(folder, `${name}.trace`) } = options;
  const trace = file === false ? undefined : new TraceDraft(resolve(desk.cwd, file));
  const view = new LiveView(terminal);
  const cluster: RealCluster = new RealCluster(code, {
    folder,
    trace: trace?.sink,
    say: (line) => view.say(`${(cluster.nowMs / 1000).toFixed(3).padStart(8)} s  ${line}`),
  });
  const stop = (): void => void cluster.stop();
  // Not `once`: npx passes Ctrl-C on, so it can arrive twice. At `exit` there is still time to kill the nodes.
  for (const name of [...SIGNALS, 'exit']) process.on(name, stop);
  try {
    const url = await openGateway(cluster, { host, port, secret: env['NETSPLIT_SECRET'] });
    if (await cluster.start(plan)) {
      for (let n = 1; n <= clients; n++) void runClient(cluster, `client${n}`);
      await view.follow(cluster, url, options.for);
    }
    const outcome = await cluster.outcome;
    const exitCode = reportOutcome(lab.name, outcome, trace && desk.shown(trace.keep()), terminal);
    if (exitCode !== ExitCode.ok && source !== 'solution') sayOpenPart(lab, context);
    return exitCode;
  } finally {
    await cluster.stop();
    trace?.discard();
    for (const name of [...SIGNALS, 'exit']) process.off(name, stop);
  }
}

function sourceOf(lab: Lab, options: RunOptions, { desk, terminal }: Context): 'src' | 'solution' {
  if (!runsForReal(lab.dir)) {
    const names = desk.labs.filter(({ dir }) => runsForReal(dir)).map(({ name }) => name);
    throw new InputError(
      `${lab.name} runs in the simulator only: it has no real.ts.`,
      names.length > 0 ? `These labs run for real: ${names.join(', ')}.` : undefined,
    );
  }
  if (options.solution === true) {
    if (lacksReference(lab)) throw noReference(lab);
    return 'solution';
  }
  if (ensureOwnCode(lab)) {
    terminal.say(`Made ${desk.shown(ownCode(lab))} from the starter: this is yours to write in.`);
  }
  return 'src';
}

/** A real run says little about unfinished code. The tests say what it lacks. */
function sayOpenPart(lab: Lab, { terminal, desk }: Context): void {
  const part = nextStep([lab], desk.progressOf(lab).read())?.part;
  if (part?.core !== true) return;
  terminal.say(
    `Part ${part.id} is not solved yet: npx netsplit test ${desk.wordFor(lab)} ${part.id}`,
  );
}
