import { isHang } from '../contract/violation.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { runShared } from '../testing/run-shared.ts';
import type { RunOptions } from '../testing/test-run.ts';

type Outcome = 'passed' | 'failed' | 'too long' | 'not run';

/** Only slow handlers reach this limit before that of the events. */
const MOST_PROCESSOR_MS = 10_000;

/** Runs tests for their verdicts, until they have used up a number of events. A busy machine gets as far as an idle one. */
export class RunBudget {
  #eventsLeft: number;
  readonly #began = process.cpuUsage();

  constructor(events: number) {
    this.#eventsLeft = events;
  }

  async run(test: LabTest, subject: Subject, options: RunOptions): Promise<Outcome> {
    const usedMs = process.cpuUsage(this.#began).user / 1000;
    if (this.#eventsLeft <= 0 || usedMs > MOST_PROCESSOR_MS) return 'not run';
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
