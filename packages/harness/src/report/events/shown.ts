import type { TraceEvent } from '@netsplit/simulator';

/** Whether an event has an effect that is visible outside the nodes. */
export function isShown({ effects }: TraceEvent): boolean {
  return effects.some((effect) => effect.do === 'output' || effect.do === 'respond');
}
