import type { Trace, TraceEvent } from '@netsplit/simulator';
import { forgottenBetween } from '../events/provenance.ts';

/** The events that explain why the copy of a message took effect, and the explanation. */
export interface LateCopy {
  readonly events: readonly TraceEvent[];
  readonly conclusion: string;
}

/**
 * Explains a late copy by a value that a node wrote for the first delivery, removed for another reason, and wrote again for the
 * copy. The value should have stopped the copy. Undefined if the event is no copy, or there is no such value.
 */
export function lateCopyAt(copy: TraceEvent, trace: Trace): LateCopy | undefined {
  const original = trace.eventAt(copy.cause[0]);
  if (original?.kind !== 'message' || original.again !== true || copy.cause[1] !== 0) return;
  const second = consequencesOf(copy, trace);
  const first = consequencesOf(original, trace).filter((event) => !second.includes(event));
  for (const again of second) {
    const paths = new Set(pathsWrittenIn(again));
    for (const done of first.filter(({ n, node }) => node === again.node && n < again.n)) {
      const state = done.state?.filter(([path]) => paths.has(JSON.stringify(path)));
      const forgot = forgottenBetween({ ...done, state }, again, trace);
      // A node also removes what it has kept only while it waited for a reply.
      if (forgot === undefined || first.includes(forgot.event)) continue;
      if (forgot.event.kind === 'start' || second.includes(forgot.event)) continue;
      return {
        events: [done, forgot.event, again],
        conclusion: `At #${again.n} ${again.node} did again what it had done at #${done.n}, for a late copy of the message (#${copy.n}). In between, at #${forgot.event.n}, ${again.node} had removed ${forgot.what}`,
      };
    }
  }
  return undefined;
}

/** An event, and all deliveries that follow from it by messages alone. */
function consequencesOf(start: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const found = new Map([[start.n, start]]);
  for (const event of trace.events.slice(trace.positionOf(start.n) + 1)) {
    if (event.kind === 'message' && found.has(event.cause[0])) found.set(event.n, event);
  }
  return [...found.values()];
}

function pathsWrittenIn({ state = [] }: TraceEvent): readonly string[] {
  return state.filter((change) => change.length > 1).map(([path]) => JSON.stringify(path));
}
