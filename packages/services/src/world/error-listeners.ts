import type { EventEmitter } from 'node:events';
import { EffectRefused, ValueError } from '@netsplit/simulator';
import type { Rescue } from './jobs.ts';
import { ServiceExit } from './process.ts';
import { NotSimulated } from './promise.ts';

/** Node.js itself would not have thrown these errors, so no listener gets them. */
const endsTheRun = (error: unknown): boolean =>
  [ServiceExit, NotSimulated, EffectRefused, ValueError].some((kind) => error instanceof kind);

/**
 * Passes errors that nobody handles to the listeners of `process`, as Node.js does by default.
 * Many listeners only log and exit. The run then ends with the first error, which is the cause.
 *
 * @param survived is told each error that a listener has taken
 */
export function rescueBy(process: EventEmitter, survived: (error: unknown) => void): Rescue {
  const exception = (error: unknown, origin = 'uncaughtException'): void => {
    if (endsTheRun(error)) throw error;
    let isTaken: boolean;
    try {
      process.emit('uncaughtExceptionMonitor', error, origin);
      isTaken = process.emit('uncaughtException', error, origin);
    } catch (thrown) {
      throw thrown instanceof ServiceExit ? error : thrown;
    }
    if (!isTaken) throw error;
    survived(error);
  };
  const rejection: Rescue['rejection'] = (promise) => {
    const { reason } = promise;
    if (endsTheRun(reason)) throw reason;
    let isTaken: boolean;
    try {
      isTaken = process.emit('unhandledRejection', reason, promise);
    } catch (thrown) {
      if (thrown instanceof ServiceExit) throw reason;
      return exception(thrown);
    }
    if (isTaken) survived(reason);
    else exception(reason, 'unhandledRejection');
  };
  return { exception, rejection };
}
