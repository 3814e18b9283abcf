import type { NodeId, Trace, TraceEvent } from '@netsplit/simulator';

/** A lost message, with the event that shows the loss. */
export interface Loss {
  readonly event: TraceEvent;
  readonly to: NodeId;
  readonly message: unknown;
}

type Effect = TraceEvent['effects'][number];

/** Whether an effect sends a message that is lost at once. The network may lose a message and deliver its copy. */
export function isLostSend(effect: Effect): effect is Extract<Effect, { readonly do: 'send' }> {
  return effect.do === 'send' && effect.lost === true && effect.copy === undefined;
}

/** For each trace: the number of an event → the first drop of one of its messages. A report asks about every event. */
const firstDrops = new WeakMap<Trace, ReadonlyMap<number, TraceEvent>>();

/** The first lost message of an event. */
export function lossOf(event: TraceEvent, trace: Trace): Loss | undefined {
  const lost = event.effects.find(isLostSend);
  if (lost !== undefined) return { event, to: lost.to, message: lost.message };
  if (!firstDrops.has(trace)) {
    const drops = trace.events.filter(({ kind }) => kind === 'drop').toReversed();
    firstDrops.set(trace, new Map(drops.map((drop) => [drop.cause[0], drop])));
  }
  const drop = firstDrops.get(trace)?.get(event.n);
  return drop?.kind === 'drop' ? { event: drop, to: drop.node, message: drop.message } : undefined;
}
