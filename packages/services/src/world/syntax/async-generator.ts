import { SimulatedPromise } from '../promise.ts';
import { asyncIteratorOf, NO_THROW, type SomeIterator, stepOf } from './async-iterator.ts';
import type { Awaiting } from './awaiting.ts';

/** The way in which a generator goes on. */
interface Resumption {
  readonly method: 'next' | 'throw' | 'return';
  readonly value: unknown;
}

/** A call that waits for its result. */
interface Call extends Resumption {
  resolve(step: IteratorResult<unknown>): void;
  reject(error: unknown): void;
}

/** The body of an async generator yields this for an `await`. */
export class Await {
  readonly value: unknown;

  constructor(value: unknown) {
    this.value = value;
  }
}

/** The body yields this for a `yield*`. */
class Delegation {
  readonly iterator: SomeIterator;

  constructor(iterator: SomeIterator) {
    this.iterator = iterator;
  }
}

export function* delegateTo(source: unknown): Generator<Delegation, unknown, unknown> {
  return yield new Delegation(asyncIteratorOf(source));
}

/** The generator yields this to itself while it waits for a call. */
const IDLE = Symbol('idle');

/**
 * An async generator on the promises of the simulation. Its body is a plain generator.
 *
 * @see ECMA-262, AsyncGenerator Objects.
 */
export class AsyncGenerator {
  /** The first one is being served. */
  readonly #calls: Call[] = [];
  readonly #life: Awaiting<never>;
  #isIdle = true;

  constructor(body: Generator<unknown, unknown, unknown>) {
    this.#life = this.#serve(body);
  }

  next(value?: unknown) {
    return this.#enqueue('next', value);
  }

  throw(error: unknown) {
    return this.#enqueue('throw', error);
  }

  return(value?: unknown) {
    return this.#enqueue('return', value);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  [Symbol.asyncDispose](): SimulatedPromise<void> {
    return this.return().then(() => undefined);
  }

  get [Symbol.toStringTag](): string {
    return 'AsyncGenerator';
  }

  #enqueue(method: Call['method'], value: unknown): SimulatedPromise<IteratorResult<unknown>> {
    return new SimulatedPromise((resolve, reject) => {
      this.#calls.push({ method, value, resolve, reject });
      if (this.#isIdle) this.#resume('next');
    });
  }

  #resume(method: 'next' | 'throw', input?: unknown): void {
    this.#isIdle = false;
    const { value } = this.#life[method](input);
    if (value === IDLE) this.#isIdle = true;
    else {
      SimulatedPromise.resolve(value).then(
        (result) => this.#resume('next', result),
        (error) => this.#resume('throw', error),
      );
    }
  }

  *#serve(body: Generator<unknown, unknown, unknown>): Awaiting<never> {
    for (let isFirst = true; ; isFirst = false) {
      const call = yield* this.#nextCall();
      try {
        let value: unknown;
        if (call.method === 'throw') throw call.value;
        if (call.method === 'return') value = yield call.value;
        else if (isFirst) value = yield* this.#run(body);
        this.#calls.shift()?.resolve({ value, done: true });
      } catch (error) {
        this.#calls.shift()?.reject(error);
      }
    }
  }

  *#nextCall(): Awaiting<Call> {
    while (this.#calls[0] === undefined) yield IDLE;
    return this.#calls[0];
  }

  /** Runs the body to its end, and answers each call but the last. */
  *#run(body: Generator<unknown, unknown, unknown>): Awaiting<unknown> {
    let resumption: Resumption = { method: 'next', value: undefined };
    for (;;) {
      const { done, value } = body[resumption.method](resumption.value);
      if (done === true) return value;
      try {
        if (value instanceof Await) resumption = { method: 'next', value: yield value.value };
        else if (value instanceof Delegation) resumption = yield* this.#delegate(value.iterator);
        else resumption = yield* this.#answer(yield value);
      } catch (error) {
        resumption = { method: 'throw', value: error };
      }
    }
  }

  /** Answers the present call with a value, and waits for the next call. */
  *#answer(value: unknown): Awaiting<Resumption> {
    this.#calls.shift()?.resolve({ value, done: false });
    const call = yield* this.#nextCall();
    if (call.method !== 'return') return call;
    try {
      return { method: 'return', value: yield call.value };
    } catch (error) {
      return { method: 'throw', value: error };
    }
  }

  /** Passes calls on to the iterator of a `yield*`, until that is done. */
  *#delegate(iterator: SomeIterator): Awaiting<Resumption> {
    let call: Resumption = { method: 'next', value: undefined };
    for (;;) {
      const method = iterator[call.method];
      if (!method && call.method === 'return') return { method: 'return', value: yield call.value };
      if (!method) {
        if (iterator.return) stepOf(yield iterator.return());
        throw new TypeError(NO_THROW);
      }
      const { done, value } = stepOf(yield method.call(iterator, call.value));
      if (done) return { method: call.method === 'return' ? 'return' : 'next', value };
      call = yield* this.#answer(value);
    }
  }
}
