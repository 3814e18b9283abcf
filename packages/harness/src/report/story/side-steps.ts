// The wrong step often lies beside the chain of causes: a node counts a false vote, and a true one completes the quorum. An example
// knows its scene and names that step. For a random or searched run, the report has to find it.

import type { Trace, TraceEvent } from '@netsplit/simulator';
import type { TestKind } from '../../testing/test-description.ts';
import { earlierDeliveryOf } from '../events/doubled-message.ts';
import { isBeside } from '../events/question.ts';

/** A search leaves out needless steps, so a run of at most this many is shown in full. */
const SHORT_RUN = 14;
/** Shrinking leaves out needless requests, so at most this many are all shown. */
const FEW_REQUESTS = 3;

/** The events to add to those that a story shows. `cited` are the events that the violation's sentence names. */
export function sideStepsOf(
  shown: readonly TraceEvent[],
  cited: readonly TraceEvent[],
  trace: Trace,
  kind: TestKind,
): readonly TraceEvent[] {
  const end = shown.at(-1);
  if (end === undefined || kind === 'example') return [];
  const steps = trace.events.filter(
    (event) =>
      event.n <= end.n && !isBeside(event) && (event.kind !== 'start' || event.incarnation > 0),
  );
  if (kind === 'exhaustive' && steps.length <= SHORT_RUN) return steps;
  const sender = shown.filter(({ n }) => passesOn(end) && n === end.cause[0]);
  const earlier = [end, ...sender].flatMap(
    (event) => earlierDeliveryOf(event, trace) ?? lastChangeOfEntries(event, steps) ?? [],
  );
  const requests = steps.filter((event) => event.kind === 'request');
  // A search often ends with two answers that conflict, and either may be the wrong one.
  const otherAnswers = kind === 'exhaustive' ? shown.slice(0, -1).filter(passesOn) : [];
  return [
    ...earlier,
    ...otherAnswers.slice(-1).flatMap((answer) => stepsBehind(answer, trace)),
    ...cited.filter(passesOn).flatMap(({ cause }) => trace.eventAt(cause[0]) ?? []),
    ...(requests.length <= FEW_REQUESTS ? requests : []),
  ];
}

/** The event that sent an answer, and the event that caused that one, such as a backup's confirmation. */
function stepsBehind({ cause }: TraceEvent, trace: Trace): readonly TraceEvent[] {
  const sending = trace.eventAt(cause[0]);
  const before = sending?.kind === 'message' ? trace.eventAt(sending.cause[0]) : undefined;
  return [before, sending].filter((event) => event !== undefined);
}

/** A node that answers a request may only pass on what the sender of its message has computed. */
function passesOn({ kind, effects }: TraceEvent): boolean {
  return kind === 'message' && effects.some((effect) => effect.do === 'respond');
}

/** The last earlier event in the life of a node that changed one of the same entries. A plain field, such as a clock, changes too often. */
function lastChangeOfEntries(
  event: TraceEvent,
  steps: readonly TraceEvent[],
): TraceEvent | undefined {
  const entries = entriesOf(event);
  const last = steps.findLast(
    (step) =>
      step.n < event.n &&
      step.node === event.node &&
      (step.kind === 'start' ||
        entriesOf(step).some((one) => entries.some((other) => overlap(one, other)))),
  );
  return last?.kind === 'start' ? undefined : last;
}

type Path = readonly unknown[];

function entriesOf({ state = [] }: TraceEvent): readonly Path[] {
  return state.map(([path]) => path).filter((path) => path.length > 1);
}

/** Whether one path begins with the other. */
function overlap(one: Path, other: Path): boolean {
  return JSON.stringify(one.slice(0, other.length)) === JSON.stringify(other.slice(0, one.length));
}
