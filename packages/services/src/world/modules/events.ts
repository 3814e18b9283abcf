import events, { type EventEmitter } from 'node:events';
import { type Abortable, abortable } from '../abortable.ts';
import { jobs } from '../jobs.ts';
import type { SimulatedPromise } from '../promise.ts';
import { captureRejections, warnOfLostRejections } from './capture-rejections.ts';
import { Steps } from '../steps.ts';

type Source = EventEmitter | EventTarget;

/** `node:events` with the promises of the simulation. The module is the class itself. */
export const eventsModule: typeof events = new Proxy(events, {
  construct(target, args: [{ readonly captureRejections?: unknown }?], newTarget) {
    const captures = args[0]?.captureRejections === true;
    const emitter = Reflect.construct(target, captures ? [] : args, newTarget) as EventEmitter;
    if (captures) captureRejections(emitter);
    return emitter;
  },
  set(target, member, value, receiver) {
    if (member !== 'captureRejections') return Reflect.set(target, member, value, receiver);
    // The setting would reach all emitters of the test program.
    if (value === true) warnOfLostRejections('captureRejections for all emitters');
    return true;
  },
  get(target, member): unknown {
    if (member === 'EventEmitter') return eventsModule;
    if (member === 'once') return once;
    if (member === 'addAbortListener') return addAbortListener;
    return member === 'on' ? on : Reflect.get(target, member);
  },
});

function addAbortListener(signal: AbortSignal, listener: (event: Event) => void): Disposable {
  if (signal?.aborted !== true) return events.addAbortListener(signal, listener);
  // Node.js would call the listener from its own queue, after the run.
  let isDisposed = false;
  const event = Object.defineProperty(new Event('abort'), 'target', { value: signal });
  jobs.add(() => isDisposed || listener(event));
  return { [Symbol.dispose]: () => void (isDisposed = true) };
}

/** Listens for an event and for errors. Returns a function that stops both. */
function watch(
  source: Source,
  name: string,
  take: (args: unknown[]) => void,
  fail: (error: unknown) => void,
): () => void {
  const listener = (...args: unknown[]) => take(args);
  if (!('on' in source)) {
    source.addEventListener(name, listener);
    return () => source.removeEventListener(name, listener);
  }
  source.on(name, listener);
  if (name !== 'error') source.on('error', fail);
  return () => source.off(name, listener).off('error', fail);
}

function once(source: Source, name: string, options: Abortable = {}): SimulatedPromise<unknown[]> {
  return abortable(options, (resolve, reject) => watch(source, name, resolve, reject));
}

function on(source: Source, name: string, options: Abortable & { close?: string[] } = {}): Steps {
  return new Steps((steps) => {
    const fail = (error: unknown) => steps.fail(error);
    const stops = [
      watch(source, name, (args) => steps.add(args), fail),
      ...(options.close ?? []).map((last) => watch(source, last, () => steps.end(), fail)),
    ];
    return () => stops.forEach((stop) => stop());
  }, options);
}
