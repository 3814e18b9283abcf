// The parts that `debounce` and `throttle` of `node:util` share.
import util from 'node:util';
import { SimulatedPromise } from '../promise.ts';

export type Call = (...args: unknown[]) => unknown;

interface PendingCall extends ReturnType<typeof SimulatedPromise.withResolvers<unknown>> {
  readonly args: unknown[];
}

/** The calls that wait for their turn. */
export class PendingCalls {
  readonly calls: PendingCall[] = [];

  add(args: unknown[]): SimulatedPromise<unknown> {
    const call = { ...SimulatedPromise.withResolvers<unknown>(), args };
    this.calls.push(call);
    return call.promise;
  }

  rejectAll(error: Error): void {
    for (const { reject } of this.calls.splice(0)) reject(error);
  }

  /** Gives the wrapper of a function the members that it has in Node.js. */
  shownOn(wrapper: Call, wrapped: Call, methods: object): Call {
    const itself = () => wrapper;
    return Object.defineProperties(
      Object.assign(wrapper, methods, { ref: itself, unref: itself }),
      {
        name: { value: wrapped.name },
        length: { value: wrapped.length },
        pending: { get: () => this.calls.at(-1)?.promise ?? null },
        pendingCount: { get: () => this.calls.length },
      },
    );
  }
}

/** Lets Node.js check the arguments. Its function sets no timer until it is called. */
export function expectArguments(name: 'debounce' | 'throttle', ...args: unknown[]): void {
  (Reflect.get(util, name) as Call)(...args);
}
