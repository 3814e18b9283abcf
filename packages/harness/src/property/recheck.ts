import { type ClusterAction, SpaceFailure } from '@netsplit/explorer';
import { StateError } from '@netsplit/simulator';
import { HandlerTimeout } from '../contract/hosting.ts';
import type { Subject } from '../subject/subject.ts';
import type { LabExploration } from '../testing/lab-test.ts';
import type { BrokenProperty, Exploration, PlayedCluster } from './exploration.ts';
import { stepsOf, takeSteps } from './recorded-steps.ts';

/** The verdict on a counterexample's property, when today's code takes its steps again. */
export interface Recheck {
  readonly property: string;
  /** `mended`: the steps no longer break it, though others may. `unknown`: only a new search can tell. */
  readonly verdict: 'violated' | 'mended' | 'unknown';
  readonly why?: string;
  /** The first recorded step that today's code cannot take. */
  readonly impossible?: string;
}

/** Takes the steps of a counterexample that `explore` has found in a lab. One run can decide only an `always` property. */
export function recheck(
  subject: Subject,
  { cluster: own, sized }: LabExploration,
  played: PlayedCluster,
  { kind, name, run }: BrokenProperty,
): Recheck {
  const unknown = { property: name, verdict: 'unknown' } as const;
  const size = Object.keys(played.nodes).length;
  const cluster = Object.keys(own.nodes).length === size ? own : sized?.(size);
  const property = cluster?.properties.find((one) => one.name === name);
  if (kind !== 'always' || cluster === undefined || property === undefined) return unknown;
  const recorded = stepsOf(run);
  const fitted = {
    ...withFaultsOf(recorded.steps, cluster),
    network: played.network,
    properties: [property],
  };
  try {
    const { broken, impossible } = takeSteps(subject, fitted, recorded);
    // Code that has only renamed a message cannot take the steps, and may still have the mistake.
    if (broken === undefined)
      return { ...unknown, ...(impossible === undefined ? { verdict: 'mended' } : { impossible }) };
    // A handler that throws breaks a property of its own.
    if (broken.name !== name) return unknown;
    return {
      ...unknown,
      verdict: 'violated',
      ...(broken.why !== undefined && { why: broken.why }),
    };
  } catch (thrown) {
    if ([SpaceFailure, HandlerTimeout, StateError].some((kind) => thrown instanceof kind))
      return unknown;
    throw thrown;
  }
}

/** An exploration with the faults and timers of one run. The options of `explore` may have allowed more than the test does. */
function withFaultsOf(actions: readonly ClusterAction[], cluster: Exploration): Exploration {
  const count = (kind: ClusterAction['kind']): number =>
    actions.filter((action) => action.kind === kind).length;
  const inside = actions.filter((action) => 'crashAfter' in action).length;
  return {
    ...cluster,
    faults: {
      ...cluster.faults,
      drops: count('drop'),
      duplicates: count('duplicate'),
      crashes: count('crash') + inside,
      partitions: actions.flatMap((action) => (action.kind === 'cut' ? [action.partition] : [])),
      splits: count('cut'),
    },
    timers: count('timer'),
  };
}
