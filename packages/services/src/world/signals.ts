import { jobs } from './jobs.ts';
import type { Timers } from './timers.ts';

type Listener = NonNullable<Parameters<globalThis.EventTarget['addEventListener']>[1]>;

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
  // For the option `signal`, Node.js removes the guard through `removeEventListener`.
  guards.set(listener, guard).set(guard, guard);
  return guard;
}

function withGuards<Target extends globalThis.EventTarget>(target: Target): Target {
  for (const name of ['addEventListener', 'removeEventListener'] as const) {
    const value = (type: string, listener: Listener, options?: object): void =>
      globalThis.EventTarget.prototype[name].call(target, type, guardOf(listener), options);
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
  }
  return target;
}

/** `EventTarget`, whose listeners throw their errors in the service. */
export class EventTarget extends globalThis.EventTarget {
  static override [Symbol.hasInstance](value: unknown): boolean {
    // A signal extends the class of Node.js.
    const { prototype } = this === EventTarget ? globalThis.EventTarget : this;
    return Object.prototype.isPrototypeOf.call(prototype, value as object);
  }

  override addEventListener(type: string, listener: Listener, options?: object): void {
    super.addEventListener(type, guardOf(listener), options);
  }

  override removeEventListener(type: string, listener: Listener, options?: object): void {
    super.removeEventListener(type, guardOf(listener), options);
  }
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
