import { inspect } from 'node:util';
import { type Abortable, abortable } from '../abortable.ts';
import { codedError } from '../coded-error.ts';
import { SimulatedPromise } from '../promise.ts';
import { iteratorOf, Steps } from '../steps.ts';
import type { Timers } from '../timers.ts';

/** `node:timers/promises` on the timers of a service. */
export function timerPromises(timers: Timers) {
  const waiting =
    (kind: 'timeout' | 'immediate') =>
    (delayMs?: number, value?: unknown, options: Abortable = {}) =>
      abortable(options, (resolve) => {
        expectDelay(delayMs);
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
        expectDelay(delayMs);
        const timer = timers.set('interval', () => steps.add(value), delayMs);
        return () => timer.close();
      }, options));
    return iteratorOf({
      next: () => {
        try {
          return ticks().next();
        } catch (error) {
          return SimulatedPromise.reject(error);
        }
      },
      return: () => ticks().return(),
    });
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

/** The global `setTimeout` converts a text, such as a value of `process.env`. These timers do not. */
function expectDelay(delayMs: unknown): void {
  if (delayMs === undefined || typeof delayMs === 'number') return;
  const received = delayMs === null ? 'null' : `type ${typeof delayMs} (${inspect(delayMs)})`;
  const message = `The "delay" argument must be of type number. Received ${received}`;
  throw codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}
