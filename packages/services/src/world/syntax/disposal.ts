import { SimulatedPromise } from '../promise.ts';
import { type Awaiting, runAwaiting } from './awaiting.ts';

/** A resource of `using` or `await using`, as esbuild notes it. That of `await using _ = null` has no method. */
export type Resource = readonly [isAsync?: boolean, dispose?: () => unknown, value?: unknown];

/**
 * Disposes of the last resource first.
 *
 * @param errors the error that ends the block, if there is one
 * @see ECMA-262, DisposeResources.
 */
export function* disposing(resources: Resource[], errors: unknown[] = []): Awaiting<void> {
  let needsAwait = false;
  let hasAwaited = false;
  for (const [isAsync, dispose, value] of resources.splice(0).toReversed()) {
    if (isAsync !== true && needsAwait && !hasAwaited) {
      yield;
      needsAwait = false;
    }
    if (dispose === undefined) needsAwait = true;
    else {
      try {
        const result = dispose.call(value);
        if (isAsync !== true) continue;
        hasAwaited = true;
        yield result;
      } catch (error) {
        errors.push(error);
      }
    }
  }
  if (needsAwait && !hasAwaited) yield;
  if (errors.length === 0) return;
  throw errors.reduce(
    (earlier, error) =>
      new SuppressedError(error, earlier, 'An error was suppressed during disposal'),
  );
}

/** The code after a block waits for this. It goes on in the turn of the last disposal, where a promise would take one more. */
class EndOfBlock extends SimulatedPromise<void> {
  goOn: () => unknown = () => {};
  fail: (error: unknown) => unknown = () => {};

  // oxlint-disable-next-line unicorn/no-thenable -- it is a promise
  override then(goOn?: (() => unknown) | null, fail?: ((error: unknown) => unknown) | null) {
    this.goOn = goOn ?? this.goOn;
    this.fail = fail ?? this.fail;
    return new SimulatedPromise<never>(() => {});
  }
}

/** Ends a block that has `using` or `await using`. Returns a promise only if it has to wait. */
export function leaveBlock(resources: Resource[], error: unknown, hasError?: boolean): unknown {
  const end = new EndOfBlock(() => {});
  let isOver = false;
  end.goOn = () => (isOver = true);
  end.fail = (thrown) => {
    throw thrown;
  };
  runAwaiting(
    disposing(resources, hasError === true ? [error] : []),
    () => end.goOn(),
    (thrown) => end.fail(thrown),
  );
  return isOver ? undefined : end;
}
