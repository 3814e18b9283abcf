import { choiceOf, ReplayScheduler, type Trace } from '@netsplit/simulator';

/** The scheduler that repeats a recording. */
export function schedulerOf({ events, violations: [violation] }: Trace): ReplayScheduler {
  const choices = events.map((event) => choiceOf(event as Parameters<typeof choiceOf>[0]));
  const isEventLimit =
    violation?.isLimit === true && violation.message.includes(`handled ${events.length} events`);
  return isEventLimit ? new UpToTheLimit(choices) : new ReplayScheduler(choices);
}

/** A run exceeds its limit with the event after the last recorded one. So this scheduler offers one more. */
class UpToTheLimit extends ReplayScheduler {
  #left: number;

  constructor(choices: ConstructorParameters<typeof ReplayScheduler>[0]) {
    super(choices);
    this.#left = choices.length;
  }

  override next(untilUs: number): ReturnType<ReplayScheduler['next']> {
    const event =
      this.#left === 0 ? this.pending().find(({ atUs }) => atUs <= untilUs) : super.next(untilUs);
    if (event !== undefined) this.#left -= 1;
    return event;
  }
}
