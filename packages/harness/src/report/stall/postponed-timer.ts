import type { TraceEvent } from '@netsplit/simulator';
import type { Asked } from '../events/heartbeats.ts';
import type { Stall } from './stall-explanation.ts';

/** Fewer requests delay a timer only for a moment. */
export const MANY_REQUESTS = 10;

/**
 * Explains a stall in which a timer never fires, because each further request sets it anew.
 *
 * @param own the events of the node, from the request on
 */
export function postponedTimer(asked: Asked, own: readonly TraceEvent[]): Stall | undefined {
  if (own.some(({ kind }) => kind === 'start')) return undefined;
  const ended = new Set(own.flatMap(timersEndedBy));
  const settings = own
    .filter((event) => event.kind === 'request' && event !== asked)
    .flatMap((event) =>
      event.effects.flatMap((effect) => (effect.do === 'timer' ? [{ event, ...effect }] : [])),
    );
  const first = settings.find(({ name }) => !ended.has(name));
  if (first?.dueMs === undefined) return undefined;
  const { name, dueMs } = first;
  const requests = new Set(settings.filter((one) => one.name === name).map((one) => one.event));
  if ([...requests].filter(({ t }) => t / 1000 > dueMs).length < MANY_REQUESTS) return undefined;
  return {
    at: first.event,
    events: [asked],
    conclusion: `${asked.node} set its timer '${name}' anew for each of ${requests.size} further requests, first at #${first.event.n}, and so it never fired`,
    advice:
      'setTimer replaces a running timer of the same name. If an open request needs that timer, leave it alone when a further request comes.',
  };
}

/** A request may cancel a timer only to set it anew, so that does not count. */
function timersEndedBy(event: TraceEvent): readonly string[] {
  if (event.kind === 'request') return [];
  const cancelled = event.effects.flatMap((effect) =>
    effect.do === 'cancel' ? [effect.name] : [],
  );
  return event.kind === 'timer' ? [event.timer, ...cancelled] : cancelled;
}
