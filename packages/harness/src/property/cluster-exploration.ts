import { PropertyFailure, SpaceFailure } from '@netsplit/explorer';
import { AS_SEARCHED, StateError } from '@netsplit/simulator';
import { expectOptions, type OptionNames } from '@netsplit/simulator/parts';
import type { Protocol } from '../contract/contract.ts';
import { LOOK_FOR_A_LOOP } from '../contract/code-violation.ts';
import { HandlerTimeout } from '../contract/hosting.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { partOf, type TestDescription } from '../testing/test-description.ts';
import type { RunOptions, RunReport } from '../testing/test-run.ts';
import { TestExecution } from '../testing/test-execution.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import { playBroken } from './broken-property.ts';
import { checkedSearch, isBroken } from './checked-search.ts';
import type { Exploration } from './exploration.ts';
import { IdleExploration } from './idle-exploration.ts';
import { limitAdvice } from './limit-advice.ts';
import { type RecordedSteps, asCase, type StepsTaken, takeSteps } from './recorded-steps.ts';
import { LabFailure, withVariation } from '../testing/lab-failure.ts';
import { NO_READING } from '../contract/reading.ts';
import { Violated } from '../contract/violation.ts';

/** An exhaustive test: every run of a small cluster, or as many as its bounds allow. */
export interface ClusterExplorationSpec<P extends Protocol>
  extends
    Omit<TestDescription, 'id' | 'reading'>,
    Partial<Pick<TestDescription, 'id' | 'reading'>> {
  /** The rule, in the paper's words: `a request takes effect at most once`. */
  readonly violates: string;
  readonly explore: Exploration<P>;
  /**
   * A scene in virtual time that reaches the goals of the `sometimes` properties. In an exploration the clock seldom advances, so code
   * that compares times may never reach them. If no explored run meets such a property but the code passes this scene, the test
   * passes with a note. Without this scene it fails.
   */
  readonly inTime?: (subject: Subject<P>) => Promise<void>;
  /**
   * The exploration with another number of nodes, for `netsplit explore --nodes`; undefined if it makes no sense with that number.
   * Its properties must fit its own requests.
   */
  readonly sized?: (nodes: number) => Exploration<P> | undefined;
}

const DEFAULT_STATES = 100_000;
/** The default limit of the dives that follow an unfinished search. */
const DIVED_STATES = 300_000;

const EXPLORE_OPTIONS: OptionNames<Exploration> = {
  nodes: true,
  requests: true,
  network: true,
  faults: true,
  timers: true,
  idleTimers: true,
  isLost: true,
  allows: true,
  from: true,
  messages: true,
  draws: true,
  ticks: true,
  tickMs: true,
  outputs: true,
  outputKey: true,
  operations: true,
  properties: true,
  countsNoOps: true,
  keepsOrder: true,
  isMemoised: true,
  isCheckedTwice: true,
  states: true,
};

/**
 * Makes an exhaustive test. It tries all orders of messages, timers, requests and faults. The shortest run that breaks a property is
 * repeated in a cluster, and reported like any other failure. Outside of labs, a search that reaches its limit of states goes on with
 * random dives into longer runs.
 *
 * @example
 * export const inEveryRun = clusterExploration<FirstContact>({
 *   id: 'B10',
 *   title: 'in every run with one loss, one copy and one retry, a line is printed once',
 *   reading: { work: 'saltzer-1984', section: 'Duplicate message suppression' },
 *   violates: 'a request takes effect at most once',
 *   explore: {
 *     nodes: { c1: 'client', s1: 'server' },
 *     requests: [{ node: 'c1', request: { kind: 'print', line: 'one' } }],
 *     faults: { drops: 1, duplicates: 1 },
 *     timers: 1,
 *     outputs: ['printed'],
 *     properties: [{ kind: 'always', name: 'printed once', holds: printedOnce }],
 *   },
 * });
 */
export function clusterExploration<P extends Protocol>(spec: ClusterExplorationSpec<P>): LabTest {
  expectOptions('clusterExploration()', spec, {
    id: true,
    part: true,
    title: true,
    reading: true,
    guide: true,
    violates: true,
    explore: true,
    inTime: true,
    sized: true,
  });
  expectOptions('the "explore" of clusterExploration()', spec.explore, EXPLORE_OPTIONS);
  // An exploration of your own code needs no id and no reading.
  const { id = 'exploration', part = partOf(id), reading = NO_READING } = spec;
  const { title, guide, violates, explore: cluster, sized } = spec;
  return {
    id,
    part,
    title,
    reading,
    guide,
    kind: 'exhaustive',
    exploration: { violates, cluster, ...(sized === undefined ? {} : { sized }) },
    run: (subject, options) =>
      options.case === undefined || subject.lab !== NO_LAB
        ? exploreAll({ ...spec, id, reading }, subject, options)
        : takeCase({ ...spec, id, reading }, subject, options),
  };
}

/** Takes only the steps of an earlier failure. */
async function takeCase<P extends Protocol>(
  spec: ClusterExplorationSpec<P> & TestDescription,
  anySubject: Subject,
  options: RunOptions,
): Promise<RunReport> {
  const session = new TestExecution(spec, anySubject, options);
  const subject = session.subject<P>();
  let taken: StepsTaken | undefined;
  await session.attempt(async () => {
    taken = explored(() => takeSteps(subject, spec.explore, options.case as RecordedSteps));
    if (taken.broken === undefined) return;
    const played = { ...spec.explore, seed: options.playedSeed ?? AS_SEARCHED };
    await playBroken(subject, played, taken.broken, {
      violates: spec.violates,
      properties: spec.explore.properties,
    });
  });
  return { ...session.report(), recordedSteps: taken };
}

async function exploreAll<P extends Protocol>(
  spec: ClusterExplorationSpec<P> & TestDescription,
  anySubject: Subject,
  options: RunOptions,
): Promise<RunReport> {
  const session = new TestExecution(spec, anySubject, options);
  const subject = session.subject<P>();
  let seen: RunReport['explored'];
  let steps: RecordedSteps | undefined;
  const attempt = session.attempt(async () => {
    const usual = spec.explore.states ?? DEFAULT_STATES;
    const wanted = options.states ?? usual;
    const states = Math.min(wanted, options.maxStates ?? Infinity);
    const idle = subject.lab === NO_LAB ? new IdleExploration(spec.explore) : undefined;
    const cluster = idle?.watched ?? spec.explore;
    const first = explored(() => checkedSearch(subject, cluster, states));
    // With five nodes, 100,000 states hold all runs of about eight steps, and few mistakes show so early. A lab's searches are made to fit their limits.
    const isShallow = subject.lab === NO_LAB && first.bound === 'states' && !isBroken(first);
    const isLimitGiven = (options.states ?? options.maxStates ?? spec.explore.states) !== undefined;
    const deep = isShallow
      ? explored(() =>
          checkedSearch(subject, cluster, isLimitGiven ? states : DIVED_STATES, {
            strategy: 'dives',
            seed: options.seed,
          }),
        )
      : undefined;
    const result = deep !== undefined && (deep.complete || isBroken(deep)) ? deep : first;
    const { properties, distinct, depth, complete, bound, hasHiddenState } = result;
    seen = { states: distinct, complete };
    // The search is breadth first: all levels before the last are complete.
    if (bound === 'states') seen = { ...seen, steps: Math.max(0, depth - 2) };
    if (deep !== undefined && !complete) seen = { ...seen, dived: deep.distinct };
    if (bound === 'states' && wanted < usual) seen = { ...seen, isShortened: true };
    if (hasHiddenState === true) seen = { states: distinct, complete: false, hasHiddenState };
    const broken = properties.find(({ verdict }) => verdict === 'violated');
    if (broken === undefined) return idle?.warn(spec.title, result);
    if (broken.kind === 'sometimes' && (await passesInTime(spec, anySubject, options))) {
      seen = { ...seen, neverMet: broken.name };
      return;
    }
    // Without shrinking, the caller wants only the verdict, or a cluster that can go on by hand.
    const seed = options.playedSeed ?? (options.shrink === false ? options.seed : AS_SEARCHED);
    const advice =
      subject.lab === NO_LAB ? limitAdvice(subject, spec.explore, broken, bound) : undefined;
    const repeatable = subject.lab === NO_LAB ? asCase(subject, spec.explore, broken) : undefined;
    steps = repeatable?.steps;
    await playBroken(subject, { ...spec.explore, seed }, repeatable?.broken ?? broken, {
      violates: spec.violates,
      properties: spec.explore.properties,
      advice,
    });
  });
  await attempt.catch((thrown: unknown) => {
    throw steps !== undefined && thrown instanceof LabFailure
      ? withVariation(thrown, steps)
      : thrown;
  });
  return { ...session.report(), ...(seen === undefined ? {} : { explored: seen }) };
}

/** Whether the code passes the scene in virtual time. */
async function passesInTime<P extends Protocol>(
  spec: ClusterExplorationSpec<P> & TestDescription,
  subject: Subject,
  { seed, runs }: RunOptions,
): Promise<boolean> {
  const { inTime } = spec;
  if (inTime === undefined) return false;
  const scene = new TestExecution(spec, subject, { seed, runs });
  try {
    await scene.attempt(() => inTime(scene.subject<P>()));
    return true;
  } catch (thrown) {
    if (thrown instanceof LabFailure) return false;
    throw thrown;
  }
}

/** Turns an error of the code under test that ends a search into a failure of that code. */
function explored<Result>(explore: () => Result): Result {
  try {
    return explore();
  } catch (error) {
    if (error instanceof HandlerTimeout) {
      throw new Violated({
        kind: 'code',
        sentence: 'in one of the runs of the search, a handler never returned',
        handler: 'handler',
        cure: LOOK_FOR_A_LOOP,
        isHang: true,
      });
    }
    if (error instanceof StateError) {
      const sentence = `in one of the runs of the search, ${error.message}`;
      throw new Violated({ kind: 'code', sentence, handler: 'handler' });
    }
    // A property is code of the test.
    if (error instanceof PropertyFailure) throw error.cause;
    if (!(error instanceof SpaceFailure)) throw error;
    const cure = error.hint === undefined ? '' : ` ${error.hint}`;
    throw new Violated({ kind: 'expectation', sentence: `${error.message}${cure}` });
  }
}
