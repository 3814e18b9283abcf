type Call = (...args: unknown[]) => unknown;

/** `AsyncResource` of `node:async_hooks`. It has no context to carry, because `AsyncLocalStorage` is not simulated. */
export class AsyncResource {
  static bind(call: Call, _type?: string, self?: unknown): Call {
    return self === undefined ? call : call.bind(self);
  }

  bind(call: Call, self?: unknown): Call {
    return AsyncResource.bind(call, undefined, self);
  }

  runInAsyncScope(call: Call, self?: unknown, ...args: unknown[]): unknown {
    return call.apply(self, args);
  }

  emitDestroy(): this {
    return this;
  }
}
