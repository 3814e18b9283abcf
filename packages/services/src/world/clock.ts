/** Clocks of services begin here and not at 0, because many programs take 0 for a missing time. */
const BEGIN_MS = Date.UTC(2026, 0, 1);

/**
 * Returns a `Date` that takes the current time from a node's clock. @param now that clock, in virtual
 * milliseconds
 */
export function dateOn(now: () => number): DateConstructor {
  const presentMs = () => Math.floor(BEGIN_MS + now());
  const proxy: DateConstructor = new Proxy(Date, {
    construct(target, args: unknown[], newTarget: unknown) {
      const own = args.length === 0 ? [presentMs()] : args;
      return Reflect.construct(
        target,
        own,
        newTarget === proxy ? target : (newTarget as NewableFunction),
      ) as Date;
    },
    apply: () => new Date(presentMs()).toString(),
    get: (target, name) => (name === 'now' ? presentMs : (Reflect.get(target, name) as unknown)),
  });
  return proxy;
}

/** `performance`, of which only the clock works. */
export function performanceOn(now: () => number) {
  // It is never 0 in Node.js, and an entry that lru-cache stores at 0 never expires.
  return {
    now: () => now() || Number.MIN_VALUE,
    timeOrigin: BEGIN_MS,
    mark: () => {},
    measure: () => {},
  };
}
