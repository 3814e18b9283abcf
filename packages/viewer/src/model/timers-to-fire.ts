import { KIND } from './columns.ts';
import type { RunModel } from './run-model.ts';
import { formatMs } from './ticks.ts';

/** The timers of a node that are set after an event, the earliest due first: `election in 218.2 ms`. */
export function timersToFire(model: RunModel, at: number, node: string): readonly string[] {
  const nowUs = model.eventAt(at)?.t ?? 0;
  return model.timers
    .after(at)
    .filter((timer) => timer.node === node)
    .map(({ name, dueMs, from }) => {
      // A trace has only the due time that was expected when the timer was set.
      if (hasClockChanged(model, node, from, at))
        return `${name} (the clock has changed since it was set)`;
      if (dueMs === Infinity) return `${name} (the clock stands still)`;
      // A search, a choice by hand or a pause may hold a timer back.
      const leftUs = Math.round(dueMs * 1000) - nowUs;
      return leftUs < 0
        ? `${name} is ${formatMs(-leftUs)} overdue`
        : `${name} in ${formatMs(leftUs)}`;
    });
}

/** Whether a fault of a node's clock began or ended between two positions. */
function hasClockChanged(model: RunModel, node: string, from: number, to: number): boolean {
  const kinds = model.columns.kind.subarray(0, to + 1);
  for (
    let at = kinds.indexOf(KIND.fault, from);
    at !== -1;
    at = kinds.indexOf(KIND.fault, at + 1)
  ) {
    const event = model.eventAt(at);
    if (event?.node !== node) continue;
    if (model.trace.faultOf(event)?.kind === 'clock') return true;
    // A `resume` ends a fault of the clock, too.
    if (model.faults.some((span) => span.to === at && span.fault.kind === 'clock')) return true;
  }
  return false;
}
