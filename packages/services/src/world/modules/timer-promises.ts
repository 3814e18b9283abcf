import { type Abortable, abortable } from '../abortable.ts';
import { iteratorOf, Steps } from '../steps.ts';
import type { Timers } from '../timers.ts';

/** `node:timers/promises` on the timers of a service. */
export function timerPromises(timers: Timers) {
  const waiting =
    (kind: 'timeout' | 'immediate') =>
    (delayMs?: number, value?: unknown, options: Abortable = {}) =>
      abortable(options, (resolve) => {
        const timer = timers.set(kind, () => resolve(value), delayMs);
        return () => timer.close();
      });
  const wait = waiting('timeout');
  const waitImmediate = (value: unknown, options?: Abortable) =>
    waiting('immediate')(0, value, options);
  const every = (delayMs?: number, value?: unknown, options?: Abortable) => {
    // The interval begins with the first call of `next`.
    let begun: Steps | undefined;
    const ticks = () =>
      (begun ??= new Steps((steps) => {
        const timer = timers.set('interval', () => steps.add(value), delayMs);
        return () => timer.close();
      }, options));
    return iteratorOf({ next: () => ticks().next(), return: () => ticks().return() });
  };
  return {
    setTimeout: wait,
    setImmediate: waitImmediate,
    setInterval: every,
    scheduler: {
      wait: (delayMs?: number, options?: Abortable) => wait(delayMs, undefined, options),
      yield: waitImmediate,
    },
  };
}
