/// <reference lib="esnext.temporal" />
import type { NodeContext } from '@netsplit/simulator';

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

/** Returns a `Temporal` whose `Now` reads a node's clock. @param now that clock, in virtual milliseconds */
export function temporalOn(now: () => number): typeof Temporal {
  const instant = () => Temporal.Instant.fromEpochMilliseconds(Math.floor(BEGIN_MS + now()));
  const timeZoneId = () => Temporal.Now.timeZoneId();
  const zoned = (zone: Temporal.TimeZoneLike = timeZoneId()) => instant().toZonedDateTimeISO(zone);
  const Now: typeof Temporal.Now = {
    instant,
    timeZoneId,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone) => zoned(zone).toPlainTime(),
  };
  return Object.create(Temporal, { Now: { value: Now } }) as typeof Temporal;
}

/** Returns a clock of the milliseconds since this call. It drifts with the node's clock, and never jumps. */
export function stopwatchOn(context: NodeContext): () => number {
  const nowUs = () => Math.round((context.monotonicNow?.() ?? context.now()) * 1000);
  const beganUs = nowUs();
  return () => (nowUs() - beganUs) / 1000;
}

/** `performance`, of which only the clock works. */
export function performanceOn(context: NodeContext) {
  const now = stopwatchOn(context);
  // It is never 0 in Node.js, and an entry that lru-cache stores at 0 never expires.
  return {
    now: () => now() || Number.MIN_VALUE,
    timeOrigin: BEGIN_MS + context.now(),
    mark: () => {},
    measure: () => {},
  };
}
