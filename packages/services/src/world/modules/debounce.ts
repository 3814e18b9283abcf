import { abortError, type Abortable } from '../abortable.ts';
import type { Timeout, Timers } from '../timers.ts';
import { type Call, expectArguments, PendingCalls } from './pending-calls.ts';
import { SimulatedPromise } from '../promise.ts';

interface Options extends Abortable {
  readonly leading?: boolean;
  readonly rejectOnCancel?: boolean;
}

/** `debounce` of `node:util`, on the timers of a service. */
export function debounceOn(timers: Timers) {
  return (call: Call, waitMs: number, options: Options = {}): Call => {
    expectArguments('debounce', call, waitMs, options);
    const { leading, rejectOnCancel, signal } = options;
    const pending = new PendingCalls();
    let timer: Timeout | undefined;
    const stop = (): void => {
      timer?.close();
      timer = undefined;
    };
    /** The last call runs, and all get its result. */
    const runPending = (): void => {
      const all = pending.calls.splice(0);
      const last = all.at(-1);
      if (last === undefined) return;
      const result = SimulatedPromise.try(() => call.apply(debounced, last.args));
      for (const { resolve } of all) resolve(result);
    };
    const end = (): void => {
      stop();
      runPending();
    };
    const cancel = (reason?: unknown): void => {
      stop();
      pending.rejectAll(abortError(reason));
    };
    const flush = (): void => {
      if (pending.calls.length > 0) end();
    };
    function debounced(...args: unknown[]): unknown {
      if (signal?.aborted === true) return SimulatedPromise.reject(abortError(signal.reason));
      // Nobody need handle the error of a call that a later one replaces.
      pending.calls.at(-1)?.promise.catch(() => {});
      if (rejectOnCancel === true)
        pending.rejectAll(
          Object.assign(abortError(), { message: 'The debounced call was superseded' }),
        );
      const isFirst = timer === undefined;
      timer = timer?.refresh() ?? timers.set('timeout', end, waitMs);
      const promise = pending.add(args);
      if (leading === true && isFirst) runPending();
      return promise;
    }
    signal?.addEventListener('abort', () => cancel(signal.reason));
    return pending.shownOn(debounced, call, { cancel, flush });
  };
}
