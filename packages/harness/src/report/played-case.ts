// A property may do more than its case says: it may pass a request on to other nodes, add faults, or use the case only to steer a
// scene of its own. The report tells what happened.

import { readTrace, type Trace, type TraceEvent } from '@netsplit/simulator';
import type { Operation } from '../contract/operation.ts';
import type { PlannedOperation, SceneCase } from '../property/arbitrary/scene.ts';
import type { FailureReport } from './failure-report.ts';
import { isHealing } from './events/healing.ts';
import { listed } from './words/listed.ts';
import { requestText } from './script/request-text.ts';
import type { Story } from './story/story.ts';
import { isQuestion } from './events/question.ts';
import type { RecordedFailure } from './recording/record.ts';
import { scriptOf } from './script/script.ts';

/** The script of the run, if the case only steers it or the test added faults. Otherwise the requests of the case, with all nodes that got them, and those that the test added. */
export function playedCase(
  scene: SceneCase,
  recorded: RecordedFailure,
  story: Story,
): Pick<FailureReport, 'script' | 'requests' | 'addedRequests'> {
  const { trace } = readTrace(recorded.text);
  if (trace === undefined) return {};
  const { until = Infinity } = story;
  const { steering } = recorded;
  // A read that is answered at once changes nothing, and may still be the wrong value.
  const inStory = new Set(story.events.map(({ n }) => n));
  const isTold = (event: TraceEvent): boolean =>
    event.kind === 'request' &&
    !steering.has(event.id) &&
    (!isQuestion(event) || inStory.has(event.n));
  const before = trace.events.filter(({ n }) => n <= until);
  if (steering.size > 0 || before.some((event) => isAdded(event, scene, trace)))
    return { script: scriptOf(trace, until, isTold) };
  const told = new Set(before.filter(isTold).flatMap((event) => ('id' in event ? [event.id] : [])));
  const added = addedLines(
    scene.operations,
    recorded.operations.filter(({ id }) => told.has(id)),
  );
  return {
    requests: requestLines(scene.operations, recorded.operations),
    ...(added.length > 0 && { addedRequests: added }),
  };
}

/** Of more equal requests, only the last ones are listed. */
const MOST_EQUAL = 5;

/** A line for all equal requests that are not in the case: `take-snapshot: s1 at 350 ms, s2 at 390 ms`. */
function addedLines(planned: readonly PlannedOperation[], made: readonly Operation[]): string[] {
  const inCase = new Set(planned.map(({ atMs, request }) => `${atMs} ${requestText(request)}`));
  const places = new Map<string, string[]>();
  const inOrder = made.toSorted((one, other) => one.invokedAtMs - other.invokedAtMs);
  for (const { node, request, invokedAtMs } of inOrder) {
    const words = requestText(request);
    if (inCase.has(`${invokedAtMs} ${words}`)) continue;
    const place = `${node} at ${Math.round(invokedAtMs * 10) / 10} ms`;
    places.set(words, [...(places.get(words) ?? []), place]);
  }
  return [...places].map(([words, all]) => {
    const count = all.length > MOST_EQUAL ? `${all.length} times, last ` : '';
    return `${words}: ${count}${all.slice(-MOST_EQUAL).join(', ')}`;
  });
}

/** A line for each request of a case: `at 5 ms s1 and s2 are asked read`. `made` are all requests of the run. */
export function requestLines(
  planned: readonly PlannedOperation[],
  made: readonly Operation[] = [],
): readonly string[] {
  return planned.map(({ atMs, node, request }) => {
    const words = requestText(request);
    const inCase = planned.filter((one) => one.atMs === atMs && requestText(one.request) === words);
    const others = made
      .filter((one) => one.invokedAtMs === atMs && requestText(one.request) === words)
      .map((one) => one.node);
    // The case may ask several nodes for the same at once. Each of these has a line of its own.
    for (const own of inCase) {
      const at = others.indexOf(own.node);
      if (at !== -1) others.splice(at, 1);
    }
    const nodes = [...new Set([node, ...others])].toSorted();
    return `at ${atMs} ms ${listed(nodes)} ${nodes.length === 1 ? 'is' : 'are'} asked ${words}`;
  });
}

/** Whether an event begins a fault that the test added to those of its case. The healing at the end of each case is none. */
function isAdded(event: TraceEvent, { faults }: SceneCase, trace: Trace): boolean {
  if (event.kind !== 'fault' || isHealing(event, trace)) return false;
  // A fault that was added before the first event has no record of its own. It follows those of the case in the header.
  return event.record !== undefined || event.fault >= faults.length;
}
