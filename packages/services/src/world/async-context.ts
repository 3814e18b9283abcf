/** Each `AsyncLocalStorage` → its store. A context never changes. */
export type AsyncContext = ReadonlyMap<object, unknown>;

export const NO_STORES: AsyncContext = new Map();

/** The context of the code that runs now. One serves all services, because each event begins without stores. */
export const asyncContext = { current: NO_STORES };

/** Runs `call` in a context, and returns to the present one. */
export function within<Result>(context: AsyncContext, call: () => Result): Result {
  const before = asyncContext.current;
  asyncContext.current = context;
  try {
    return call();
  } finally {
    asyncContext.current = before;
  }
}

/**
 * Like {@link carried}, for a callback that no other code of the service has called. The context stays after it, so that a
 * listener on `process` finds the stores of an error.
 */
export function resuming(callback: () => void): () => void {
  const context = asyncContext.current;
  return () => {
    asyncContext.current = context;
    callback();
  };
}

/** Returns a function that calls `call` in the present context. */
export function carried<Args extends unknown[], Result>(
  call: (...args: Args) => Result,
): (...args: Args) => Result {
  const context = asyncContext.current;
  return (...args) => within(context, () => call(...args));
}
