import { SimulatedPromise } from '../promise.ts';

type Method = ((...value: unknown[]) => unknown) | null | undefined;

/** An iterator of a service. Any of its methods may be missing or wrong. */
export interface SomeIterator {
  readonly next: (...value: unknown[]) => unknown;
  readonly throw?: Method;
  readonly return?: Method;
}

/** Returns the iterator that `for await` and `yield*` take from a value. */
export function asyncIteratorOf(source: unknown): SomeIterator {
  const methods = Object(source) as Readonly<Record<symbol, (() => SomeIterator) | undefined>>;
  const own = methods[Symbol.asyncIterator];
  if (own) return own.call(source);
  const synchronous = methods[Symbol.iterator];
  if (synchronous) return awaitingValues(synchronous.call(source));
  const what = source instanceof SimulatedPromise ? 'a promise' : typeof source;
  throw new TypeError(`${source === null ? 'null' : what} is not async iterable`);
}

/** Checks the result of an iterator's method. */
export function stepOf(result: unknown): { readonly done?: unknown; readonly value?: unknown } {
  if (Object(result) === result) return result as object;
  throw new TypeError(`Iterator result ${String(result)} is not an object`);
}

export const NO_THROW = "The iterator does not provide a 'throw' method";

/** @see ECMA-262, Async-from-Sync Iterator Objects. */
function awaitingValues(iterator: SomeIterator): SomeIterator {
  const awaited = (call: () => unknown, closesOnRejection: boolean) =>
    new SimulatedPromise((resolve, reject) => {
      const step = stepOf(call());
      const done = Boolean(step.done);
      SimulatedPromise.resolve(step.value).then(
        (value) => resolve({ value, done }),
        (error) => {
          reject(error);
          try {
            if (closesOnRejection && !done) iterator.return?.();
          } catch {
            // The first error counts.
          }
        },
      );
    });
  const throwInto = (error: unknown): unknown => {
    if (iterator.throw) return iterator.throw(error);
    iterator.return?.();
    throw new TypeError(NO_THROW);
  };
  return {
    next: (...value) => awaited(() => iterator.next(...value), true),
    throw: (error) => awaited(() => throwInto(error), true),
    return: (...value) =>
      iterator.return
        ? awaited(() => iterator.return?.(...value), false)
        : SimulatedPromise.resolve({ value: value[0], done: true }),
  };
}
