import { SimulatedPromise } from '../promise.ts';
import { runAwaiting } from './awaiting.ts';
import { disposing, type Resource } from './disposal.ts';

/** `AsyncDisposableStack` on the promises of the simulation. */
export class AsyncDisposableStack {
  #resources: Resource[] = [];
  #isDisposed = false;

  get disposed(): boolean {
    return this.#isDisposed;
  }

  use<Value>(value: Value): Value {
    this.#expectOpen('use');
    this.#resources.push(
      value === null || value === undefined ? [true] : [true, disposerOf(value), value],
    );
    return value;
  }

  adopt<Value>(value: Value, dispose: (value: Value) => unknown): Value {
    this.#expectOpen('adopt');
    expectFunction(dispose);
    this.#resources.push([true, () => dispose(value)]);
    return value;
  }

  defer(dispose: () => unknown): void {
    this.#expectOpen('defer');
    expectFunction(dispose);
    this.#resources.push([true, dispose]);
  }

  move(): AsyncDisposableStack {
    this.#expectOpen('move');
    const moved = new AsyncDisposableStack();
    moved.#resources = this.#resources.splice(0);
    this.#isDisposed = true;
    return moved;
  }

  disposeAsync(): SimulatedPromise<void> {
    this.#isDisposed = true;
    return new SimulatedPromise((resolve, reject) =>
      runAwaiting(disposing(this.#resources), resolve, reject),
    );
  }

  [Symbol.asyncDispose](): SimulatedPromise<void> {
    return this.disposeAsync();
  }

  get [Symbol.toStringTag](): string {
    return 'AsyncDisposableStack';
  }

  #expectOpen(method: string): void {
    if (!this.#isDisposed) return;
    throw new ReferenceError(
      `Cannot call AsyncDisposableStack.prototype.${method} on an already-disposed DisposableStack`,
    );
  }
}

function disposerOf(value: Partial<AsyncDisposable & Disposable>): () => unknown {
  const own = value[Symbol.asyncDispose];
  const dispose = own ?? value[Symbol.dispose];
  if (typeof dispose !== 'function') throw new TypeError('Object not disposable');
  // Nobody waits for the result of a synchronous method.
  return own ?? (() => SimulatedPromise.try(() => void dispose.call(value)));
}

function expectFunction(value: unknown): void {
  if (typeof value !== 'function') throw new TypeError(`${String(value)} is not a function`);
}
