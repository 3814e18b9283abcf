// Node.js passes a listener's rejection on in its own next tick, which comes after the run.
import { captureRejectionSymbol, EventEmitter } from 'node:events';
import { jobs } from '../jobs.ts';
import { refusals } from '../promise.ts';

const { emit: plainEmit } = EventEmitter.prototype;

/** Lets an emitter do what the option `captureRejections` asks for. */
export function captureRejections(emitter: EventEmitter): void {
  if (emitter.emit === plainEmit)
    Object.defineProperty(emitter, 'emit', { value: emit, writable: true, configurable: true });
  else warnOfLostRejections('captureRejections in a class with its own emit');
}

export function warnOfLostRejections(what: string): void {
  refusals.push(`${what} is not simulated: catch errors in each listener`);
}

function emit(this: EventEmitter, name: string | symbol, ...args: unknown[]): boolean {
  if (name === 'error') return plainEmit.call(this, name, ...args);
  const listeners = this.rawListeners(name);
  for (const listener of listeners) {
    const result = Reflect.apply(listener, this, args) as Partial<PromiseLike<unknown>> | undefined;
    if (typeof result?.then !== 'function') continue;
    result.then(undefined, (error: unknown) =>
      jobs.addTick(() => {
        const own: unknown = Reflect.get(this, captureRejectionSymbol);
        if (typeof own === 'function') own.call(this, error, name, ...args);
        else this.emit('error', error);
      }),
    );
  }
  return listeners.length > 0;
}
