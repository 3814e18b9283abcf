import events, { type EventEmitter } from 'node:events';
import { type Abortable, abortable } from '../abortable.ts';
import type { SimulatedPromise } from '../promise.ts';
import { Steps } from '../steps.ts';

type Source = EventEmitter | EventTarget;

/** `node:events` with the promises of the simulation. The module is the class itself. */
export const eventsModule: typeof events = new Proxy(events, {
  get(target, member): unknown {
    if (member === 'EventEmitter') return eventsModule;
    if (member === 'once') return once;
    return member === 'on' ? on : Reflect.get(target, member);
  },
});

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
