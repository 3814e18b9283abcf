import { codedError } from './coded-error.ts';
import { SimulatedPromise } from './promise.ts';

export interface Abortable {
  readonly signal?: AbortSignal;
}

/**
 * A wait that a signal ends with an `AbortError`, as in `node:timers/promises` and `node:events`.
 *
 * @param begin returns the function that cleans up when the wait is over. It must not end the wait at once
 */
export function abortable<T>(
  options: Abortable,
  begin: (resolve: (value: T) => void, reject: (reason: unknown) => void) => () => void,
): SimulatedPromise<T> {
  return new SimulatedPromise<T>((resolve, reject) => {
    expectSignal(options.signal);
    if (options.signal?.aborted === true) throw abortError(options.signal.reason);
    const ending =
      <Value>(settle: (value: Value) => void) =>
      (value: Value) => {
        for (const stop of stops) stop();
        settle(value);
      };
    const stops = [begin(ending(resolve), ending(reject)), onAbort(options, ending(reject))];
  });
}

/** Calls `fail` when the signal aborts, or at once if it has. Returns a function that stops listening. */
export function onAbort({ signal }: Abortable, fail: (error: Error) => void): () => void {
  if (!signal) return () => {};
  const abort = () => fail(abortError(signal.reason));
  if (signal.aborted) abort();
  else signal.addEventListener('abort', abort);
  return () => signal.removeEventListener('abort', abort);
}

/** Throws before any work begins if the option is no signal, such as its controller. */
export function expectSignal(signal: unknown): void {
  if (!signal || 'aborted' in Object(signal)) return;
  const message = 'The "options.signal" property must be an instance of AbortSignal';
  throw codedError('ERR_INVALID_ARG_TYPE', message, TypeError);
}

export function abortError(cause?: unknown): Error {
  const error = new Error('The operation was aborted', cause === undefined ? {} : { cause });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}
