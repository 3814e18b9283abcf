import { inspect } from 'node:util';
import { EffectRefused, ValueError } from '@netsplit/simulator';
import { codedError } from './coded-error.ts';
import type { Rescue } from './jobs.ts';
import { EndlessLoop } from './loop-watch.ts';
import { type Process, ServiceExit } from './process.ts';
import { NotSimulated } from './promise.ts';

/** Node.js itself would not have thrown these errors, so no listener gets them. */
const endsTheRun = (error: unknown): boolean =>
  [ServiceExit, NotSimulated, EndlessLoop, EffectRefused, ValueError].some(
    (kind) => error instanceof kind,
  );

/**
 * Passes errors that nobody handles to the listeners of `process`, as Node.js does by default.
 * If a listener exits or fails, the run ends with the first error, which is the cause.
 *
 * @param survived is told each error that a listener has taken, and returns a sentence about it
 */
export function rescueBy(process: Process, survived: (error: unknown) => string): Rescue {
  let lastTaken: string | undefined;
  const exception = (error: unknown, origin = 'uncaughtException'): void => {
    // Many listeners close their server first, and exit in a later event.
    if (error instanceof ServiceExit && lastTaken !== undefined)
      error.message += `. Before that, ${lastTaken}`;
    if (endsTheRun(error)) throw error;
    const told = origin === 'unhandledRejection' ? asError(error) : error;
    const isTaken = orThrow(error, () => {
      process.emit('uncaughtExceptionMonitor', told, origin);
      return process.emit('uncaughtException', told, origin);
    });
    if (!isTaken) throw error;
    lastTaken = survived(error);
  };
  const rejection: Rescue['rejection'] = (promise) => {
    const { reason } = promise;
    if (endsTheRun(reason)) return exception(reason);
    let isTaken: boolean;
    try {
      isTaken = process.emit('unhandledRejection', reason, promise);
    } catch (thrown) {
      return orThrow(reason, () => exception(thrown));
    }
    if (isTaken) lastTaken = survived(reason);
    else exception(reason, 'unhandledRejection');
  };
  return { exception, rejection };
}

/** Node.js makes an error for a rejection whose reason has no stack. */
function asError(reason: unknown): unknown {
  if (Object.hasOwn(Object(reason) as object, 'stack')) return reason;
  return codedError('ERR_UNHANDLED_REJECTION', `a promise was rejected with ${inspect(reason)}`);
}

/** Throws `first` in place of any error of `call`. */
function orThrow<Result>(first: unknown, call: () => Result): Result {
  try {
    return call();
  } catch {
    throw first;
  }
}
