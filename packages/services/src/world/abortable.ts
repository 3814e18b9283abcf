import { SimulatedPromise } from './promise.ts';

export interface Abortable {
  readonly signal?: AbortSignal;
}

/**
 * A wait that a signal ends with an `AbortError`, as in `node:timers/promises` and `node:events`.
 *
 * @param begin returns the function that gives the wait up
 */
export function abortable<T>(
  { signal }: Abortable,
  begin: (resolve: (value: T) => void, reject: (reason: unknown) => void) => () => void,
): SimulatedPromise<T> {
  return new SimulatedPromise<T>((resolve, reject) => {
    if (signal?.aborted === true) throw abortError(signal);
    const giveUp = begin(resolve, reject);
    signal?.addEventListener('abort', () => {
      giveUp();
      reject(abortError(signal));
    });
  });
}

function abortError(signal: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: signal.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}
