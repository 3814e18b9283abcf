import { isHang } from '../contract/violation.ts';
import { cpuMs } from '../subject/pauses.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { runShared } from '../testing/run-shared.ts';
import type { RunOptions } from '../testing/test-run.ts';

type Outcome = 'passed' | 'failed' | 'too long' | 'not run';

/** Only slow handlers reach this limit before that of the events. */
const MOST_MS = 10_000;

const wallMs = (): number => performance.now();

/** Runs tests for their verdicts, until they have used up a number of events. With code in this process, a busy machine gets as far as an idle one. */
export class RunBudget {
  #eventsLeft: number;
  readonly #nowMs: () => number;
  readonly #untilMs: number;

  /** @param isRemote the handlers use the processor time of another process, so the wall time counts instead */
  constructor(events: number, isRemote = false) {
    this.#nowMs = isRemote ? wallMs : cpuMs;
    this.#untilMs = this.#nowMs() + MOST_MS;
    this.#eventsLeft = events;
  }

  async run(test: LabTest, subject: Subject, options: RunOptions): Promise<Outcome> {
    if (this.#eventsLeft <= 0 || this.#nowMs() > this.#untilMs) return 'not run';
    try {
      const { events } = await runShared(test, subject, { ...options, shrink: false });
      this.#eventsLeft -= events;
      return 'passed';
    } catch (thrown) {
      if (!(thrown instanceof LabFailure)) return 'failed';
      const { violation, ran } = thrown;
      this.#eventsLeft -= isHang(violation) ? Infinity : ran.events;
      return violation.kind === 'runaway' ? 'too long' : 'failed';
    }
  }

  async passesAll(test: LabTest, subject: Subject, all: readonly RunOptions[]): Promise<boolean> {
    for (const options of all) {
      if ((await this.run(test, subject, options)) !== 'passed') return false;
    }
    return true;
  }
}
