import { abortError, type Abortable } from '../abortable.ts';
import { codedError } from '../coded-error.ts';
import { type Call, expectArguments, PendingCalls } from './pending-calls.ts';
import { SimulatedPromise } from '../promise.ts';
import type { Timeout, Timers } from '../timers.ts';

interface Options extends Abortable {
  readonly concurrency?: number;
  readonly maxPending?: number;
  readonly overflow?: 'queue' | 'drop';
  readonly strict?: boolean;
}

/** `throttle` of `node:util`, on the timers of a service. @param nowMs a clock that never jumps */
export function throttleOn(timers: Timers, nowMs: () => number) {
  return (call: Call, limit: number, intervalMs: number, options: Options = {}): Call => {
    expectArguments('throttle', call, limit, intervalMs, options);
    const { concurrency = Infinity, maxPending = Infinity, overflow, signal, strict } = options;
    const pending = new PendingCalls();
    /** For each call that counts against the limit, the time at which it stops counting. In whole ms, as in Node.js. */
    const ends: number[] = [];
    let activeCount = 0;
    let timer: Timeout | undefined;
    const now = () => Math.floor(nowMs());
    const waitMs = (): number => {
      while ((ends[0] ?? Infinity) <= now()) ends.shift();
      return ends.length < limit ? 0 : (ends[0] ?? 0) - now();
    };
    const hasImmediateCapacity = (): boolean =>
      signal?.aborted !== true &&
      pending.calls.length === 0 &&
      activeCount < concurrency &&
      waitMs() === 0;
    const settled = (): void => {
      activeCount -= 1;
      runPending();
    };
    const wake = (): void => {
      timer = undefined;
      runPending();
    };
    const runPending = (): void => {
      while (activeCount < concurrency && waitMs() === 0) {
        const next = pending.calls.shift();
        if (next === undefined) return;
        // Without `strict`, all calls of a window stop counting together.
        ends.push((strict === true ? undefined : ends[0]) ?? now() + intervalMs);
        activeCount += 1;
        const result = SimulatedPromise.try(() => call.apply(throttled, next.args));
        next.resolve(result);
        void result.then(settled, settled);
      }
      if (pending.calls.length > 0 && activeCount < concurrency)
        timer ??= timers.set('timeout', wake, waitMs());
    };
    const cancel = (reason?: unknown): void => {
      timer?.close();
      timer = undefined;
      ends.length = 0;
      pending.rejectAll(abortError(reason));
    };
    function throttled(...args: unknown[]): unknown {
      if (signal?.aborted === true) return SimulatedPromise.reject(abortError(signal.reason));
      const mayWait = overflow !== 'drop' && pending.calls.length < maxPending;
      const isFree = hasImmediateCapacity();
      if (!isFree && !mayWait) return dropped();
      const promise = pending.add(args);
      if (isFree || timer === undefined) runPending();
      return promise;
    }
    signal?.addEventListener('abort', () => cancel(signal.reason));
    Object.defineProperty(throttled, 'activeCount', { get: () => activeCount });
    return pending.shownOn(throttled, call, { cancel, hasImmediateCapacity });
  };
}

/** A rejection that nobody need handle. */
function dropped(): SimulatedPromise<never> {
  const error = codedError('ERR_THROTTLED', 'The call was dropped by the throttled function');
  const promise = SimulatedPromise.reject(error);
  promise.catch(() => {});
  return promise;
}
