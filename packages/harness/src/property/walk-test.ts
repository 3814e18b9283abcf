import type { NodeId } from '@netsplit/simulator';
import type { Protocol } from '../contract/contract.ts';
import { isSlow } from '../contract/violation.ts';
import { mannerOf } from '../diagnosis/manner.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { partOf, type TestDescription } from '../testing/test-description.ts';
import { TestExecution } from '../testing/test-execution.ts';
import type { RunOptions, RunReport } from '../testing/test-run.ts';
import { RandomWalk } from './random-walk.ts';
import type { WalkCourse } from './walk-course.ts';
import { shrinkWalk } from './walk-shrinking.ts';

/** A test that takes random walks through one scene. */
export interface WalkTestSpec<P extends Protocol> extends TestDescription {
  /** The nodes of the cluster, in its order. */
  readonly nodes: readonly NodeId[];
  /** The node that plays a `ReplicatedLog`. */
  readonly log: NodeId;
  /** The number of walks. */
  readonly walks: number;
  /**
   * Plays the scene once: makes a cluster with the walk as its `scheduler`, calls `walk.play`, and checks the result. Right code must
   * also pass if the last requests of a list are not made.
   */
  run(subject: Subject<P>, walk: RandomWalk): Promise<void>;
}

/**
 * Makes a test of random walks. The first walk that fails is shrunk: it loses steps and requests while the test fails in the same way.
 * The report lists the steps that are left.
 */
export function walkTest<P extends Protocol>(spec: WalkTestSpec<P>): LabTest {
  const { id, part = partOf(id), title, reading, guide } = spec;
  const test = { id, part, title, reading, guide };
  return {
    ...test,
    kind: 'example',
    run: (subject, options) => takeWalks(spec, new TestExecution(test, subject, options), options),
  };
}

async function takeWalks<P extends Protocol>(
  spec: WalkTestSpec<P>,
  session: TestExecution,
  options: RunOptions,
): Promise<RunReport> {
  const { seed, shrink = true, recorder, scheduler } = options;
  const walkOf = (ordinal: number, course?: WalkCourse): RandomWalk =>
    new RandomWalk(spec.nodes, { seed, ordinal, log: spec.log, course });
  const follow = (walk: RandomWalk): Promise<void> =>
    session.attempt(() => spec.run(session.subject<P>(), walk));

  if (options.case !== undefined) {
    const course = options.case as WalkCourse;
    await follow(walkOf(course.ordinal, course));
    return session.report();
  }

  let latest = walkOf(0);
  const first = await failureOf(
    session.attempt(async () => {
      for (let ordinal = 0; ordinal < spec.walks; ordinal++) {
        latest = walkOf(ordinal);
        await spec.run(session.subject<P>(), latest);
      }
    }),
  );
  if (first === undefined) return session.report();
  const isWatched = recorder !== undefined || scheduler !== undefined;
  if (!shrink || isWatched || first.cluster === undefined || isSlow(first.violation)) throw first;

  // A diagnosis compares the manner of a failure with those of the mutants, which are recorded without shrinking.
  const manner = mannerOf(first.violation, 'example');
  const drawn = latest.course;
  let smallest = first;
  let followed = drawn;
  let taken = drawn;
  const fails = async (course: WalkCourse): Promise<WalkCourse | undefined> => {
    const walk = walkOf(course.ordinal, course);
    const failure = await failureOf(follow(walk));
    if (failure === undefined || mannerOf(failure.violation, 'example') !== manner)
      return undefined;
    [smallest, followed, taken] = [failure, course, walk.course];
    return taken;
  };
  const shrinks = await shrinkWalk(drawn, fails);
  if (shrinks === 0) throw first;
  const { test, violation, cluster } = smallest;
  const walk = {
    case: followed,
    told: linesOf(taken, drawn),
    events: taken.steps.flatMap(({ at }) => at ?? []),
    seed,
    run: drawn.ordinal + 1,
    shrinks,
  };
  throw new LabFailure({ test, violation, cluster, walk, ran: session.report() });
}

async function failureOf(attempt: Promise<void>): Promise<LabFailure | undefined> {
  try {
    await attempt;
    return undefined;
  } catch (thrown) {
    if (thrown instanceof LabFailure) return thrown;
    throw thrown;
  }
}

/** A longer list of steps is cut short. */
const MOST_TOLD = 12;

function linesOf({ steps }: WalkCourse, drawn: WalkCourse): readonly string[] {
  const more = steps.length - MOST_TOLD;
  return [
    `steps out of order: ${steps.length === 0 ? 'none' : steps.length} (${drawn.steps.length} before shrinking)`,
    ...steps.slice(0, MOST_TOLD).map(({ told }) => `  · ${told}`),
    ...(more > 0 ? [`  · … and ${more} more`] : []),
  ];
}
