import util from 'node:util';
import { jobs } from '../jobs.ts';
import { SimulatedPromise } from '../promise.ts';

type Call = (...args: unknown[]) => unknown;

export const typesModule = {
  ...util.types,
  isPromise: (value: unknown) => value instanceof SimulatedPromise,
};

/** `node:util` with the promises of the simulation. @param promised functions such as `setTimeout`, with their own promised forms */
export function utilModule(promised: ReadonlyMap<unknown, unknown>): object {
  const promisify = (call: Call): unknown =>
    promised.get(call) ?? Reflect.get(call, util.promisify.custom) ?? promising(call);
  return {
    ...util,
    types: typesModule,
    aborted,
    callbackify,
    markPromiseAsHandled: (promise: SimulatedPromise<unknown>) => void promise.catch(() => {}),
    promisify: Object.assign(promisify, { custom: util.promisify.custom }),
  };
}

function aborted(signal: AbortSignal): SimulatedPromise<unknown> {
  return new SimulatedPromise((resolve) => {
    if (signal.aborted) resolve(undefined);
    else signal.addEventListener('abort', resolve, { once: true });
  });
}

function callbackify(call: (...args: unknown[]) => PromiseLike<unknown>) {
  return function callingBack(this: unknown, ...args: unknown[]): void {
    const tell = args.pop() as (error: unknown, value?: unknown) => void;
    call.apply(this, args).then(
      (value) => jobs.addTick(() => tell(null, value)),
      (error: unknown) => jobs.addTick(() => tell(error)),
    );
  };
}

function promising(call: Call) {
  return function promised(this: unknown, ...args: unknown[]) {
    return new SimulatedPromise((resolve, reject) => {
      const done = (error: unknown, value: unknown) => (error ? reject(error) : resolve(value));
      call.call(this, ...args, done);
    });
  };
}
