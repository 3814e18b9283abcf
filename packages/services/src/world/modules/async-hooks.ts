// The two classes of `node:async_hooks` that carry a context.
import { asyncContext, within } from '../async-context.ts';

type Call = (...args: unknown[]) => unknown;

export class AsyncResource {
  readonly #context = asyncContext.current;

  static bind(call: Call, _type?: string, self?: unknown): Call {
    return new AsyncResource().bind(call, self);
  }

  bind(call: Call, self?: unknown): Call {
    const run = this.runInAsyncScope.bind(this);
    function bound(this: unknown, ...args: unknown[]): unknown {
      return run(call, self === undefined ? this : self, ...args);
    }
    // Express tells its handlers apart by the number of their parameters.
    return Object.defineProperty(bound, 'length', { value: call.length });
  }

  runInAsyncScope(call: Call, self?: unknown, ...args: unknown[]): unknown {
    return within(this.#context, () => call.apply(self, args));
  }

  emitDestroy(): this {
    return this;
  }
}

export class AsyncLocalStorage {
  /** Its key in a context. With a new key, all earlier stores are gone. */
  #key = {};
  readonly #defaultValue: unknown;
  readonly name: string;

  constructor({ defaultValue, name = '' }: { defaultValue?: unknown; name?: string } = {}) {
    this.#defaultValue = defaultValue;
    this.name = name;
  }

  static bind(call: Call): Call {
    return AsyncResource.bind(call);
  }

  static snapshot(): Call {
    return AsyncResource.bind((call, ...args) => (call as Call)(...args));
  }

  getStore(): unknown {
    const { current } = asyncContext;
    return current.has(this.#key) ? current.get(this.#key) : this.#defaultValue;
  }

  enterWith(store: unknown): void {
    asyncContext.current = new Map(asyncContext.current).set(this.#key, store);
  }

  run(store: unknown, call: Call, ...args: unknown[]): unknown {
    const before = this.getStore();
    this.enterWith(store);
    try {
      return call(...args);
    } finally {
      // A store that `call` has entered in another storage stays.
      this.enterWith(before);
    }
  }

  withScope(store: unknown): Disposable & { dispose(): void } {
    const before = this.getStore();
    let isOpen = true;
    const dispose = (): void => {
      if (isOpen) this.enterWith(before);
      isOpen = false;
    };
    this.enterWith(store);
    return { dispose, [Symbol.dispose]: dispose };
  }

  exit(call: Call, ...args: unknown[]): unknown {
    return this.run(undefined, call, ...args);
  }

  disable(): void {
    this.#key = {};
  }
}
