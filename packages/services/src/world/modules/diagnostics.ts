import { NotSimulated } from '../promise.ts';

type Traced = (...args: unknown[]) => unknown;

function subscribe(): never {
  throw new NotSimulated('subscribing to a diagnostics channel', 'its channels publish nothing');
}

function channel(name: unknown) {
  return { name, hasSubscribers: false, publish: () => {}, subscribe };
}

function trace(call: Traced, _context: unknown, self: unknown, ...args: unknown[]): unknown {
  return call.apply(self, args);
}

/** `node:diagnostics_channel` without subscribers. The real channels would be shared by all nodes and runs. */
export const diagnosticsMembers = {
  channel,
  subscribe,
  hasSubscribers: () => false,
  tracingChannel: (name: unknown) => ({
    ...Object.fromEntries(
      ['start', 'end', 'asyncStart', 'asyncEnd', 'error'].map((event) => [
        event,
        channel(`tracing:${String(name)}:${event}`),
      ]),
    ),
    hasSubscribers: false,
    subscribe,
    traceSync: trace,
    tracePromise: trace,
    traceCallback: (call: Traced, _position: unknown, ...rest: [unknown, unknown]) =>
      trace(call, ...rest),
  }),
};
