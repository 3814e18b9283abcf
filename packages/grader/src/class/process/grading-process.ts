import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Story } from '../../grade/story.ts';
import type { Verdict } from '../../grade/verdict.ts';
import { startOf } from '../../own-program.ts';
import type { GradingOrder, Order, Report, RoundOrder } from './messages.ts';

/** The result of an order. */
export type Outcome =
  | {
      readonly kind: 'graded';
      readonly verdicts: readonly Verdict[];
      readonly stories: readonly Story[];
    }
  /** Its tests do not end, and other submissions wait. */
  | { readonly kind: 'yielded' }
  | { readonly kind: 'trouble'; readonly detail: string }
  /** The process has ended. */
  | { readonly kind: 'crashed'; readonly detail: string };

const PROGRAM = fileURLToPath(new URL('./main.ts', import.meta.url));
const MOST_CHARACTERS = 2000;

/** A grading process, controlled by its parent. It grades one submission at a time. */
export class GradingProcess {
  readonly #child: ChildProcess;
  #errorOutput = '';
  #answer: ((report: Report | undefined) => void) | undefined;
  #ended: string | undefined;

  private constructor(child: ChildProcess) {
    this.#child = child;
    child.on('message', (report: Report) => this.#settle(report));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#errorOutput = `${this.#errorOutput}${text}`.slice(-MOST_CHARACTERS);
    });
    // A process that could not be started reports an error and never exits.
    child.on('error', (error) => this.#end(error.message));
    child.on('exit', (code, signal) => this.#end(signal === null ? `code ${code}` : signal));
  }

  static async start(round: RoundOrder): Promise<GradingProcess | Outcome> {
    const { options, script, args } = startOf(PROGRAM);
    const child = fork(script, args, {
      execArgv: [...options],
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      serialization: 'json',
    });
    const grading = new GradingProcess(child);
    const begun = await grading.#ask({ kind: 'round', round });
    if (begun.kind === 'ready') return grading;
    await grading.kill();
    return begun;
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  async grade(grading: GradingOrder): Promise<Outcome> {
    const outcome = await this.#ask({ kind: 'grade', grading });
    if (outcome.kind === 'ready') throw new Error('It was ready twice.');
    return outcome;
  }

  /** Kills the process and its jail, and waits until it has ended. */
  async kill(): Promise<void> {
    if (this.#ended !== undefined) return;
    const gone = new Promise<void>((resolve) => this.#child.once('exit', () => resolve()));
    this.#child.kill('SIGKILL');
    await gone;
  }

  async #ask(order: Order): Promise<Outcome | { readonly kind: 'ready' }> {
    const report = await new Promise<Report | undefined>((resolve) => {
      this.#answer = resolve;
      if (this.#ended === undefined) {
        this.#child.send(order, (error) => {
          if (error !== null) this.#settle(undefined);
        });
      } else this.#settle(undefined);
    });
    if (report === undefined) {
      const output = this.#errorOutput === '' ? '' : `: ${this.#errorOutput.trim()}`;
      return {
        kind: 'crashed',
        detail: `The grading process ended (${this.#ended ?? 'no answer'})${output}`,
      };
    }
    return report.kind === 'trouble' ? { kind: 'trouble', detail: report.message } : report;
  }

  #settle(report: Report | undefined): void {
    const answer = this.#answer;
    this.#answer = undefined;
    answer?.(report);
  }

  #end(how: string): void {
    this.#ended ??= how;
    this.#settle(undefined);
  }
}
