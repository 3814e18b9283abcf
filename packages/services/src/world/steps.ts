import { type Abortable, onAbort } from './abortable.ts';
import { SimulatedPromise } from './promise.ts';

type Step = IteratorResult<unknown, undefined>;

const DONE: Step = { done: true, value: undefined };

/** Queues values for `for await`. */
export class Steps {
  #values: unknown[] = [];
  /** The values that go out first, in reverse order: `shift` would copy a long list each time. */
  #oldest: unknown[] = [];
  readonly #waiting: ((step: Step | PromiseLike<Step>) => void)[] = [];
  readonly #stops: (() => void)[] = [];
  #failure: { readonly error: unknown } | undefined;
  #isOver = false;

  /** @param begin starts the source of the values, and returns a function that stops it */
  constructor(begin: (steps: Steps) => () => void, options: Abortable = {}) {
    this.#stops.push(begin(this));
    this.#stops.push(onAbort(options, (error) => this.fail(error)));
  }

  add(value: unknown): void {
    if (this.#isOver) return;
    const waiting = this.#waiting.shift();
    if (waiting === undefined) this.#values.push(value);
    else waiting({ done: false, value });
  }

  fail(error: unknown): void {
    if (!this.#isOver) this.#failure = { error };
    this.end();
  }

  end(): void {
    this.#isOver = true;
    for (const stop of this.#stops.splice(0)) stop();
    for (const waiting of this.#waiting.splice(0)) waiting(this.next());
  }

  next(): SimulatedPromise<Step> {
    return new SimulatedPromise<Step>((resolve, reject) => {
      if (this.#oldest.length === 0) [this.#oldest, this.#values] = [this.#values.toReversed(), []];
      if (this.#oldest.length > 0) resolve({ done: false, value: this.#oldest.pop() });
      else if (!this.#isOver) this.#waiting.push(resolve);
      else if (this.#failure === undefined) resolve(DONE);
      else {
        reject(this.#failure.error);
        this.#failure = undefined;
      }
    });
  }

  return(): SimulatedPromise<Step> {
    this.end();
    return SimulatedPromise.resolve(DONE);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  [Symbol.asyncDispose](): SimulatedPromise<Step> {
    return this.return();
  }
}

/** Makes an iterator fit for `for await` and `await using`, as that of an async generator is. */
export function iteratorOf(methods: Pick<Steps, 'next' | 'return'>) {
  const iterator = {
    ...methods,
    [Symbol.asyncIterator]: () => iterator,
    [Symbol.asyncDispose]: methods.return,
  };
  return iterator;
}
