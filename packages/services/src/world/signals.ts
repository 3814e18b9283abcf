import { jobs } from './jobs.ts';
import type { Timers } from './timers.ts';

type Listener = NonNullable<Parameters<EventTarget['addEventListener']>[1]>;

const guards = new WeakMap<Listener, Listener>();

/** Node.js throws a listener's error in its own next tick, which would end the test program. The guard uses that of the service. */
function guardOf(listener: Listener): Listener {
  if (Object(listener) !== listener) return listener;
  const known = guards.get(listener);
  if (known !== undefined) return known;
  function guard(this: unknown, event: Event): void {
    try {
      if (typeof listener === 'function') listener.call(this, event);
      else listener.handleEvent(event);
    } catch (error) {
      jobs.addTick(() => {
        throw error;
      });
    }
  }
  guards.set(listener, guard);
  return guard;
}

function withGuards(signal: AbortSignal): AbortSignal {
  for (const name of ['addEventListener', 'removeEventListener'] as const) {
    const value = (type: string, listener: Listener, options?: object): void =>
      EventTarget.prototype[name].call(signal, type, guardOf(listener), options);
    Object.defineProperty(signal, name, { value, writable: true, configurable: true });
  }
  return signal;
}

export class AbortController extends globalThis.AbortController {
  constructor() {
    super();
    withGuards(this.signal);
  }
}

/** `AbortSignal`, whose time-outs take virtual time. */
export function abortSignalOn(timers: Timers): typeof AbortSignal {
  const own: Readonly<Record<PropertyKey, unknown>> = {
    timeout: (ms: number): AbortSignal => {
      // Node.js throws for any other delay.
      if (ms !== ms >>> 0) return AbortSignal.timeout(ms);
      const controller = new AbortController();
      const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
      timers.set('timeout', () => controller.abort(reason), ms);
      return controller.signal;
    },
    any: (signals: AbortSignal[]) => withGuards(AbortSignal.any(signals)),
  };
  return new Proxy(AbortSignal, {
    get: (target, name) =>
      Object.hasOwn(own, name) ? own[name] : (Reflect.get(target, name) as unknown),
  });
}
