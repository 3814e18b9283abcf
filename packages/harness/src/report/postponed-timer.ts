import type { Trace, TraceEvent } from '@netsplit/simulator';
import { didNothing } from './did-nothing.ts';
import type { Asked } from './heartbeats.ts';
import type { Stall } from './stall-explanation.ts';

/** Fewer requests delay a timer only for a moment. */
const MANY_REQUESTS = 10;

/**
 * Explains a stall in which a timer never fires, because each further request sets it anew. No other timer of the node acts.
 *
 * @param own the events of the node, from the request on
 */
export function postponedTimer(
  asked: Asked,
  own: readonly TraceEvent[],
  trace: Trace,
): Stall | undefined {
  const fired = own.filter((event) => event.kind === 'timer');
  if (own.some(({ kind }) => kind === 'start') || fired.some((event) => !didNothing(event, trace)))
    return undefined;
  const settings = own
    .filter((event) => event.kind === 'request' && event !== asked)
    .flatMap((event) =>
      event.effects.flatMap((effect) => (effect.do === 'timer' ? [{ event, ...effect }] : [])),
    );
  const [first] = settings;
  if (first?.dueMs === undefined) return undefined;
  const { name, dueMs } = first;
  const requests = [
    ...new Set(settings.filter((one) => one.name === name).map((one) => one.event)),
  ];
  const overdue = requests.filter(({ t }) => t / 1000 > dueMs);
  const isCancelled = own.some(
    ({ kind, effects }) =>
      kind !== 'request' &&
      effects.some((effect) => effect.do === 'cancel' && effect.name === name),
  );
  const hasFired = fired.some(({ timer }) => timer === name);
  if (overdue.length < MANY_REQUESTS || isCancelled || hasFired) return undefined;
  return {
    at: first.event,
    events: [asked],
    conclusion: `${asked.node} set its timer '${name}' anew for each of ${requests.length} further requests, first at #${first.event.n}, and so it never fired`,
    advice:
      'setTimer replaces a running timer of the same name. Leave that timer alone when a further request comes.',
  };
}
