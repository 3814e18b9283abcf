import {
  type Anomaly,
  anomalySvg,
  checkIsolation,
  describeSteps,
  type HistoryFormat,
  type Isolation,
  type IsolationOptions,
  keyText,
  textOf,
  type Transaction,
} from '@netsplit/checkers';
import type { ExitCode } from '../../exit-code.ts';
import { count } from '../../terminal/count.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { writeResult } from '../../workspace/write-result.ts';
import { exitCodeOf, judgeEach, VERDICT_WIDTH } from './each-file.ts';
import { transactionsIn } from './history.ts';

export interface IsolationRequest extends IsolationOptions {
  readonly format?: HistoryFormat;
  readonly svg?: string;
}

/** Prints which isolation levels the transactions in each file had. */
export function checkIsolationOf(
  files: readonly string[],
  request: IsolationRequest,
  terminal: Terminal,
): ExitCode {
  let drawn: { readonly file: string; readonly anomaly: Anomaly } | undefined;
  const judged = judgeEach(files, terminal, (file) => {
    const { transactions, format, notes } = transactionsIn(file, request.format, terminal);
    const begun = performance.now();
    const result = checkIsolation(transactions, request);
    const ms = performance.now() - begun;
    sayIsolation(file, transactions.length, result, ms, terminal);
    const [assumed] = result.assumedInitial ?? [];
    if (assumed !== undefined) {
      terminal.say(
        terminal.colours.yellow(
          `  A transaction read ${textOf(assumed.value)} in ${keyText(assumed.key)} before any wrote it, so it counts as the initial value. If the registers began empty, add --initial null.`,
        ),
      );
    }
    if (request.initial === undefined && result.anomalies.some(readsFromTheFuture))
      terminal.say(terminal.colours.yellow(`  ${OF_REWRITTEN_VALUES}`));
    if (result.verdict === 'holds' && transactions.some(writesRegister))
      terminal.say(terminal.colours.dim(`  ${OF_REGISTERS}`));
    const [anomaly] = result.anomalies.toSorted(
      (one, other) => other.links.length - one.links.length,
    );
    if (anomaly !== undefined) drawn ??= { file, anomaly };
    const document = documentOf(result);
    return {
      verdict: result.verdict,
      document: {
        file,
        format,
        ms,
        transactions: transactions.length,
        ...document,
        ...(notes.length > 0 && { notes }),
      },
    };
  });
  if (request.svg !== undefined) {
    if (drawn === undefined) terminal.say('No anomaly was found: there is nothing to draw.');
    else {
      writeResult(request.svg, anomalySvg(drawn.anomaly));
      terminal.say(`A picture of ${drawn.anomaly.name} in ${drawn.file}: ${request.svg}`);
    }
  }
  terminal.answer({ files: judged.map(({ document }) => document) });
  return exitCodeOf(judged);
}

const OF_REGISTERS =
  'Registers may hide an anomaly: their reads do not show the order of all writes. Appends to lists do.';

const OF_REWRITTEN_VALUES =
  'If a register began with a value that was written again later, this anomaly may be false: add --initial with that value.';

/** Whether a transaction seems to have read the write of one that began after its end. */
function readsFromTheFuture({ links }: Anomaly): boolean {
  const hasRead = (reader: Transaction, { kind, key, value }: Transaction['steps'][number]) =>
    kind === 'write' &&
    reader.steps.some(
      (step) => step.kind === 'read' && step.key === key && textOf(step.value) === textOf(value),
    );
  return links.some(
    ({ from, to }) =>
      (to.returnedAt ?? Infinity) < (from.invokedAt ?? -Infinity) &&
      from.steps.some((step) => hasRead(to, step)),
  );
}

const writesRegister = ({ steps }: Transaction) => steps.some(({ kind }) => kind === 'write');

function sayIsolation(
  file: string,
  transactions: number,
  { verdict, level, broken, kept, anomalies, why }: Isolation,
  ms: number,
  terminal: Terminal,
): void {
  const { bold, green, red, yellow, dim } = terminal.colours;
  const colour = { holds: green, violated: red, unknown: yellow }[verdict];
  const text = verdict === 'holds' ? level : verdict === 'violated' ? `not ${level}` : 'unknown';
  const cost = dim(`${count(transactions, 'transaction')}, ${ms.toFixed(0)} ms`);
  terminal.say(`${colour(bold(text.padEnd(VERDICT_WIDTH)))}  ${file}  ${cost}`);
  if (broken.length > 0) {
    terminal.say(`  Broken: ${broken.join(', ')}. Kept: ${kept.join(', ') || 'none'}.`);
  }
  if (verdict === 'unknown' && why !== undefined) terminal.say(`  It cannot be decided: ${why}.`);
  for (const anomaly of anomalies) {
    terminal.say(`  ${anomaly.name}: ${anomaly.why}.`);
    for (const { from, to, why: reason } of anomaly.links) {
      terminal.say(`    ${named(from)} ${reason} transaction ${to.id}`);
    }
    if (anomaly.links.length > 0) continue;
    for (const transaction of anomaly.transactions) terminal.say(`    ${named(transaction)}`);
  }
}

function named(transaction: Transaction): string {
  return `transaction ${transaction.id} (${describeSteps(transaction)})`;
}

function documentOf({ anomalies, ...rest }: Isolation): object {
  const brief = (transaction: Transaction) => ({
    id: transaction.id,
    process: transaction.process,
    steps: transaction.steps,
  });
  return {
    ...rest,
    anomalies: anomalies.map(({ transactions, links, ...anomaly }) => ({
      ...anomaly,
      transactions: transactions.map(brief),
      links: links.map(({ from, to, why }) => ({ from: from.id, why, to: to.id })),
    })),
  };
}
