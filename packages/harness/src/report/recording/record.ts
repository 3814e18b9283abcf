import type { Operation } from '../../contract/operation.ts';
import type { RecordedViolation } from '../../contract/recorded-violation.ts';
import {
  TraceText,
  TraceWriter,
  type Fault,
  type RequestId,
  type TraceViolation,
} from '@netsplit/simulator';
import { TraceFile, TraceFileError } from '@netsplit/simulator/file';
import type { Violation } from '../../contract/violation.ts';
import type { BrokenProperty, PlayedCluster } from '../../property/exploration.ts';
import type { SceneCase } from '../../property/arbitrary/scene.ts';
import type { ClusterRecorder } from '../../cluster/cluster-place.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { NO_LAB, type Subject } from '../../subject/subject.ts';
import { traceAbout } from '../../subject/trace-about.ts';
import { LabFailure } from '../../testing/lab-failure.ts';
import type { LabTest } from '../../testing/lab-test.ts';
import type { RunOptions } from '../../testing/test-run.ts';
import { steeringRequests } from './steering.ts';

/** The test, search or scenario that a trace was recorded from, in the trace's header. `replay` runs it again. */
export type Origin =
  | {
      readonly kind: 'test';
      readonly test: string;
      /** The title of a test outside a lab, whose id may depend on the order of the tests. */
      readonly title?: string;
      readonly seed: number;
      /** The case of a property, the course of a random walk, the steps of an exploration, or the variation of an example. */
      readonly case?: unknown;
      readonly cluster: number;
      /** Event limit, if it overrides the test's own. */
      readonly maxEvents?: number;
      /** The limit of a search, if it overrides the test's own. */
      readonly states?: number;
    }
  | {
      /** A run that a search found. It has the run's steps, so that a replay need not search again. */
      readonly kind: 'exploration';
      readonly test: string;
      readonly cluster: PlayedCluster;
      readonly broken: BrokenProperty;
    }
  | {
      readonly kind: 'scenario';
      readonly scenario: string;
      readonly seed?: number | string;
      readonly faults?: readonly unknown[];
      readonly forMs?: number;
    };

/** A failing run, recorded. */
export interface RecordedFailure {
  /** The trace. */
  readonly text: string;
  /** The faults of the recorded cluster, planned and injected. */
  readonly faults: readonly Fault[];
  /** The requests of the recorded cluster, also those that were due after the failure. */
  readonly operations: readonly Operation[];
  /** Those of the requests that only steer the test. */
  readonly steering: ReadonlySet<RequestId>;
  /** False if the second run did not fail in the same way. */
  readonly repeated: boolean;
  /** The violation of the second run, if it failed. */
  readonly violation?: Violation;
  /** Only for a trace without states: runs the test again up to an event, and returns that trace, with states. */
  readonly recordStart?: (events: number) => Promise<string>;
}

/**
 * Longer runs are recorded without states. The states of a runaway cluster only grow: recording them all takes up to ten
 * seconds. `withAddedStates` adds them for a user who opens the trace.
 */
export const MOST_EVENTS_WITH_STATE = 5000;
/** A test may wait long before it fails. Only the states show where a wrong value came from, or that a handler did nothing. */
const MORE_EVENTS_WITH_STATE: Readonly<Record<string, number>> = {
  expectation: 20_000,
  stalled: 10_000,
};

/** Runs a failing test again and records the cluster that failed. Undefined if the failure concerns no cluster. */
export async function recordFailure(
  test: LabTest,
  subject: Subject,
  failure: LabFailure,
  options: Pick<RunOptions, 'seed' | 'maxEvents' | 'states' | 'case'>,
): Promise<RecordedFailure | undefined> {
  const { seed, maxEvents, states } = options;
  const { cluster: ordinal, counterexample } = failure;
  if (ordinal === undefined) return undefined;
  const scene = counterexample?.scene ?? failure.walk?.case ?? failure.variation ?? options.case;
  const origin: Origin = {
    kind: 'test',
    test: test.id,
    ...(subject.lab === NO_LAB && { title: test.title }),
    seed,
    ...(scene === undefined ? {} : { case: scene }),
    cluster: ordinal,
    ...(maxEvents !== undefined && { maxEvents }),
    ...(states !== undefined && { states }),
  };
  const text = new TraceText();
  const { kind, event = 0, noticedAt = event } = failure.violation;
  const isShort = noticedAt <= (MORE_EVENTS_WITH_STATE[kind] ?? MOST_EVENTS_WITH_STATE);
  const recorderTo =
    (sink: TraceText, withState: boolean): ClusterRecorder =>
    (cluster) =>
      cluster === ordinal
        ? new TraceWriter(sink, traceAbout(subject, origin), { withState })
        : undefined;
  const run = { seed, runs: 1, case: scene, maxEvents, states };
  const recordStart = async (events: number): Promise<string> => {
    const start = new TraceText();
    const cluster: Subject['cluster'] = (spec, place) =>
      subject.cluster(place?.ordinal === ordinal ? { ...spec, maxEvents: events } : spec, place);
    // The limit ends the run with a failure.
    await test
      .run({ ...subject, cluster }, { ...run, recorder: recorderTo(start, true) })
      .catch(() => undefined);
    return start.toString();
  };
  const clusters: Cluster[] = [];
  const watched: Subject = {
    ...subject,
    cluster: (spec, place) => {
      const cluster = subject.cluster(spec, place);
      clusters.push(cluster);
      return cluster;
    },
  };
  let again: unknown;
  try {
    await test.run(watched, { ...run, recorder: recorderTo(text, isShort) });
  } catch (thrown) {
    again = thrown;
  }
  const failed = clusters[ordinal];
  const played = test.property === undefined ? undefined : (scene as SceneCase | undefined);
  return {
    text: text.toString(),
    faults: failed?.faults ?? [],
    operations: failed?.operations ?? [],
    steering: played && failed ? steeringRequests(played, failed) : new Set(),
    repeated: again instanceof Error && again.message === failure.message,
    ...(again instanceof LabFailure && { violation: again.violation }),
    ...(!isShort && { recordStart }),
  };
}

/** The violation of a trace, with the place of its line. */
export function violationIn(
  trace: string,
):
  | { readonly violation: RecordedViolation; readonly lineStart: number; readonly lineEnd: number }
  | undefined {
  const lineStart = trace.lastIndexOf('\n{"violation":') + 1;
  const lineEnd = trace.indexOf('\n', lineStart);
  if (lineStart === 0 || lineEnd === -1) return undefined;
  const { violation } = JSON.parse(trace.slice(lineStart, lineEnd)) as {
    violation: RecordedViolation;
  };
  return { violation, lineStart, lineEnd };
}

/** Adds the findings of a report to the violation of a trace. With `n`, it moves to that event, where the viewer opens. */
export function withFindings(trace: string, { n, ...words }: Partial<TraceViolation>): string {
  const found = violationIn(trace);
  if (found === undefined) return withError(trace, { n, ...words });
  const { violation, lineStart, lineEnd } = found;
  return (
    trace.slice(0, lineStart) +
    JSON.stringify({ violation: { ...violation, n: n ?? violation.n, ...words } }) +
    trace.slice(lineEnd)
  );
}

/** A handler that fails ends the recording before the test can write a violation. This adds one. */
function withError(trace: string, violation: Partial<TraceViolation>): string {
  const end = trace.lastIndexOf('\n{"end":') + 1;
  const isRecorded = trace.includes(`\n{"n":${violation.n},`);
  if (end === 0 || !isRecorded || violation.rule === undefined) return trace;
  return `${trace.slice(0, end)}${JSON.stringify({ violation })}\n${trace.slice(end)}`;
}

/**
 * Writes a trace to a file. The run was recorded in memory, so that a full disk cannot prevent the failure report. Returns an
 * error message if the file cannot be written.
 */
export function saveTrace(path: string, text: string): string | undefined {
  try {
    const file = new TraceFile(path);
    try {
      file.write(text);
    } finally {
      file.close();
    }
    return undefined;
  } catch (error) {
    if (error instanceof TraceFileError) return error.message;
    throw error;
  }
}
