import { asyncContext } from './async-context.ts';
import { jobs } from './jobs.ts';

type Settled<T> = PromiseSettledResult<T>;
type Reaction<T> = (settled: Settled<T>) => void;
type Perhaps<T> = T | PromiseLike<T>;

/**
 * A promise whose callbacks run in the same event that settles it. It behaves as ECMA-262 says of `Promise`, in the same
 * order; only the queue of its callbacks is another one.
 *
 * Node.js cannot run the callbacks of its own promises at a chosen moment, nor report at once that a rejection has no
 * handler.
 *
 * @see ECMA-262, Promise Objects.
 */
export class SimulatedPromise<T> implements Promise<T> {
  readonly [Symbol.toStringTag] = 'Promise';
  #settled: Settled<T> | undefined;
  // Typed without T, so that a promise of a string can be used as a promise of a string or a number.
  #reactions: Reaction<never>[] = [];
  #isHandled = false;

  constructor(
    executor: (resolve: (value: Perhaps<T>) => void, reject: (reason?: unknown) => void) => void,
  ) {
    const { resolve, reject } = this.#settlers();
    try {
      executor(resolve, reject);
    } catch (error) {
      reject(error);
    }
  }

  /** The reason of its rejection. */
  get reason(): unknown {
    return this.#settled?.status === 'rejected' ? this.#settled.reason : undefined;
  }

  // oxlint-disable-next-line unicorn/no-thenable -- it is a promise
  then<A = T, B = never>(
    onFulfilled?: ((value: T) => Perhaps<A>) | null,
    onRejected?: ((reason: unknown) => Perhaps<B>) | null,
  ): SimulatedPromise<A | B> {
    const context = asyncContext.current;
    return new SimulatedPromise<A | B>((resolve, reject) => {
      this.#react((settled) => {
        asyncContext.current = context;
        try {
          if (settled.status === 'fulfilled') {
            const { value } = settled;
            resolve(typeof onFulfilled === 'function' ? onFulfilled(value) : (value as never));
          } else if (typeof onRejected === 'function') resolve(onRejected(settled.reason));
          else reject(settled.reason);
        } catch (error) {
          reject(error);
        }
      });
    });
  }

  catch<B = never>(onRejected?: ((reason: unknown) => Perhaps<B>) | null): SimulatedPromise<T | B> {
    return this.then(undefined, onRejected);
  }

  finally(onEnd?: (() => void) | null): SimulatedPromise<T> {
    if (typeof onEnd !== 'function') return this.then(undefined);
    return this.then(
      (value) => SimulatedPromise.resolve(onEnd()).then(() => value),
      (reason) =>
        SimulatedPromise.resolve(onEnd()).then(() => {
          throw reason;
        }),
    );
  }

  static resolve(): SimulatedPromise<void>;
  static resolve<T>(value: Perhaps<T>): SimulatedPromise<T>;
  static resolve<T>(value?: Perhaps<T>): SimulatedPromise<T> {
    if (value instanceof SimulatedPromise) return value as SimulatedPromise<T>;
    return new SimulatedPromise<T>((resolve) => resolve(value as T));
  }

  static reject(reason?: unknown): SimulatedPromise<never> {
    return new SimulatedPromise<never>((_, reject) => reject(reason));
  }

  static withResolvers<T>() {
    let resolve: (value: Perhaps<T>) => void = () => {};
    let reject: (reason?: unknown) => void = () => {};
    const promise = new SimulatedPromise<T>((...settlers) => {
      [resolve, reject] = settlers;
    });
    return { promise, resolve, reject };
  }

  static try<T>(run: (...args: unknown[]) => Perhaps<T>, ...args: unknown[]): SimulatedPromise<T> {
    return new SimulatedPromise<T>((resolve) => resolve(run(...args)));
  }

  static all<T>(values: Iterable<Perhaps<T>>): SimulatedPromise<T[]> {
    return gather<T, T, T[]>(values, (found, settled, at, { resolve, reject }) => {
      if (settled.status === 'rejected') return reject(settled.reason);
      found.all[at] = settled.value;
      if (--found.open === 0) resolve(found.all);
    });
  }

  static allSettled<T>(values: Iterable<Perhaps<T>>): SimulatedPromise<Settled<T>[]> {
    return gather<T, Settled<T>, Settled<T>[]>(values, (found, settled, at, { resolve }) => {
      found.all[at] = settled;
      if (--found.open === 0) resolve(found.all);
    });
  }

  static any<T>(values: Iterable<Perhaps<T>>): SimulatedPromise<T> {
    const none = (reasons: unknown[]) => new AggregateError(reasons, 'All promises were rejected');
    return gather<T, unknown, T>(
      values,
      (found, settled, at, { resolve, reject }) => {
        if (settled.status === 'fulfilled') return resolve(settled.value);
        found.all[at] = settled.reason;
        if (--found.open === 0) reject(none(found.all));
      },
      (_resolve, reject) => reject(none([])),
    );
  }

  static race<T>(values: Iterable<Perhaps<T>>): SimulatedPromise<T> {
    return new SimulatedPromise<T>((resolve, reject) => {
      for (const value of values) SimulatedPromise.resolve(value).then(resolve, reject);
    });
  }

  #react(reaction: Reaction<T>): void {
    this.#isHandled = true;
    const settled = this.#settled;
    if (settled === undefined) this.#reactions.push(reaction);
    else {
      if (settled.status === 'rejected') jobs.handled(this);
      jobs.add(() => reaction(settled));
    }
  }

  #settlers(): Settlers<Perhaps<T>> {
    let isResolved = false;
    const reject = (reason?: unknown): void => {
      if (isResolved) return;
      isResolved = true;
      this.#settle({ status: 'rejected', reason });
    };
    const resolve = (value: Perhaps<T>): void => {
      if (isResolved) return;
      isResolved = true;
      this.#follow(value);
    };
    return { resolve, reject };
  }

  #follow(value: Perhaps<T>): void {
    if (value === (this as unknown)) {
      const reason = new TypeError('Chaining cycle detected for promise');
      return this.#settle({ status: 'rejected', reason });
    }
    let then: unknown;
    try {
      then = isObject(value) ? value['then'] : undefined;
      if (value instanceof Promise) {
        // Its rejection would end the whole test program.
        value.catch(() => {});
        throw new NotSimulated('a promise of Node.js itself');
      }
    } catch (reason) {
      return this.#settle({ status: 'rejected', reason });
    }
    if (typeof then !== 'function') return this.#settle({ status: 'fulfilled', value: value as T });
    jobs.add(() => {
      const { resolve, reject } = this.#settlers();
      try {
        (then as PromiseLike<T>['then']).call(value as PromiseLike<T>, resolve, reject);
      } catch (error) {
        reject(error);
      }
    });
  }

  #settle(settled: Settled<T>): void {
    this.#settled = settled;
    const reactions = this.#reactions;
    this.#reactions = [];
    if (settled.status === 'rejected' && !this.#isHandled) jobs.rejected(this);
    for (const reaction of reactions) jobs.add(() => reaction(settled as Settled<never>));
  }
}

/**
 * Messages about features that the present event used and that are not simulated. They are printed, too,
 * because a service may catch the errors.
 */
export const refusals: string[] = [];

/** A service used a feature that the simulation does not have. */
export class NotSimulated extends Error {
  override readonly name = 'NotSimulated';

  constructor(what: string, advice = 'it would take real time, and each run would differ') {
    super(`${what} is not simulated: ${advice}`);
    refusals.push(this.message);
  }
}

interface Gathered<All> {
  readonly all: All[];
  open: number;
}

interface Settlers<Result> {
  resolve(value: Result): void;
  reject(reason?: unknown): void;
}

function gather<T, Kept, Result>(
  values: Iterable<Perhaps<T>>,
  take: (
    found: Gathered<Kept>,
    settled: Settled<T>,
    at: number,
    settlers: Settlers<Result>,
  ) => void,
  whenEmpty: (resolve: (value: Result) => void, reject: (reason: unknown) => void) => void = (
    resolve,
  ) => resolve([] as Result),
): SimulatedPromise<Result> {
  return new SimulatedPromise<Result>((resolve, reject) => {
    const promises = Array.from(values, (value) => SimulatedPromise.resolve(value));
    const found: Gathered<Kept> = { all: [], open: promises.length };
    if (promises.length === 0) return whenEmpty(resolve, reject);
    for (const [at, promise] of promises.entries()) {
      promise.then(
        (value) => take(found, { status: 'fulfilled', value }, at, { resolve, reject }),
        (reason: unknown) => take(found, { status: 'rejected', reason }, at, { resolve, reject }),
      );
    }
  });
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}
