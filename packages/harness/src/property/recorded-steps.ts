import {
  type ClusterAction,
  clusterSearch,
  ClusterSpace,
  type ClusterState,
  type Standpoint,
  Stepper,
} from '@netsplit/explorer';
import { nameOf } from '@netsplit/simulator';
import type { Protocol } from '../contract/contract.ts';
import type { Subject } from '../subject/subject.ts';
import type { RunReport } from '../testing/test-run.ts';
import type { BrokenProperty, Exploration } from './exploration.ts';

/** The case of an exploration: the steps of a run that has violated an `always` property. */
export interface RecordedSteps {
  readonly steps: readonly ClusterAction[];
}

/** The result of taking recorded steps again. */
export type StepsTaken = NonNullable<RunReport['recordedSteps']> & {
  readonly broken?: BrokenProperty;
};

/** Changed code may offer several steps that are like a recorded one. At most so many runs go on side by side. */
const MOST_RUNS = 100;

export function stepsOf(run: BrokenProperty['run']): RecordedSteps {
  return { steps: (run?.steps ?? []).flatMap(({ action }) => action ?? []) };
}

/**
 * The steps of a counterexample, and the failure that {@link takeSteps} makes of them. The recording takes the steps in place of a
 * second search, so the report has to show that failure. Undefined if the steps alone do not fail.
 */
export function asCase<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  { kind, run }: BrokenProperty,
): { readonly steps: RecordedSteps; readonly broken: BrokenProperty } | undefined {
  if (kind !== 'always' || run === undefined) return undefined;
  const steps = stepsOf(run);
  try {
    const { broken } = takeSteps(subject, cluster, steps);
    return broken && { steps, broken };
  } catch {
    // The stepper also looks one step beyond the run. An error there must not hide the counterexample.
    return undefined;
  }
}

/**
 * Takes recorded steps with today's code, until an `always` property is violated. A message counts by its kind if its fields have
 * changed. A step that can no longer happen is left out.
 */
export function takeSteps<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  recorded: RecordedSteps,
): StepsTaken {
  return walk(subject, cluster, recorded).taken;
}

/** Whether timers could fire after these steps if `timers` had no limit, and none of them would change anything. */
export function areTimersIdleAfter<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  recorded: RecordedSteps,
): boolean {
  const unlimited = { ...cluster, timers: undefined, messages: undefined, properties: [] };
  const { taken, ways } = walk(subject, unlimited, recorded);
  const isIdle = ({ at }: Way): boolean => {
    const firings = at.choices.filter(({ action }) => action.kind === 'timer');
    return firings.length > 0 && firings.every(({ to }) => to === at.number);
  };
  return taken.impossible === undefined && ways.every(isIdle);
}

/** The result of taking steps, and the runs that they have led to. */
interface Walk {
  readonly taken: StepsTaken;
  readonly ways: readonly Way[];
}

function walk<P extends Protocol>(
  subject: Subject<P>,
  cluster: Exploration<P>,
  { steps }: RecordedSteps,
): Walk {
  let walked: Walk = { taken: { count: steps.length }, ways: [] };
  // Mended code may ignore a message, and its delivery is then still a step.
  const exact = { ...cluster, keepsOrder: true, countsNoOps: true };
  subject
    .search(exact, {}, (explored) => ({
      ...clusterSearch(explored),
      // The subject guards this call against endless loops.
      advance: () => {
        walked = follow(new ClusterSpace(explored), steps);
        return false;
      },
    }))
    .advance();
  return walked;
}

/** A run so far: its last state, and the run before its last step. */
interface Way {
  readonly at: Standpoint<ClusterState, ClusterAction>;
  readonly action?: ClusterAction;
  readonly before?: Way;
}

function follow(space: ClusterSpace, steps: readonly ClusterAction[]): Walk {
  const stepper = new Stepper(space);
  let ways: readonly Way[] = stepper.initial.map((number) => ({ at: stepper.at(number) }));
  let impossible: StepsTaken['impossible'];
  let broken = brokenIn(ways, space);
  for (const step of steps) {
    if (broken !== undefined) break;
    const all = ways.flatMap((before) => before.at.choices.map((one) => ({ ...one, before })));
    const alike = all.filter(({ action }) => outlineOf(action) === outlineOf(step));
    const same = alike.filter(({ action }) => JSON.stringify(action) === JSON.stringify(step));
    const byState = new Map((same.length > 0 ? same : alike).map((one) => [one.to, one]));
    if (byState.size === 0) {
      impossible ??= space.label(step);
      continue;
    }
    ways = [...byState.values()]
      .slice(0, MOST_RUNS)
      .map(({ to, action, before }) => ({ at: stepper.at(to), action, before }));
    broken = brokenIn(ways, space);
  }
  const count = steps.length;
  return { taken: { count, ...(impossible && { impossible }), ...(broken && { broken }) }, ways };
}

/** A step with only the kind of its message. */
function outlineOf(action: ClusterAction): string {
  return JSON.stringify(
    'message' in action ? { ...action, message: nameOf(action.message) } : action,
  );
}

function brokenIn(ways: readonly Way[], space: ClusterSpace): BrokenProperty | undefined {
  for (const last of ways) {
    const violated = last.at.properties.find(({ kind, meets }) => kind === 'always' && !meets);
    if (violated === undefined) continue;
    const steps = [{ action: last.action, state: last.at.state }];
    let first = last;
    while (first.before !== undefined) {
      first = first.before;
      steps.push({ action: first.action, state: first.at.state });
    }
    const { kind, name, why } = violated;
    const startChoices = space.startChoices(first.at.state);
    return { kind, name, why, startChoices, run: { steps: steps.toReversed() } };
  }
  return undefined;
}
