import { type ClusterAction, SpaceFailure } from '@netsplit/explorer';
import { nameOf, StateError } from '@netsplit/simulator';
import { HandlerTimeout } from '../contract/hosting.ts';
import type { Subject } from '../subject/subject.ts';
import type { LabExploration } from '../testing/lab-test.ts';
import type { BrokenProperty, Exploration, PlayedCluster } from './exploration.ts';

/** The verdict on a counterexample's property, when today's code takes its steps again. */
export interface Recheck {
  readonly property: string;
  /** `mended`: the steps no longer break it, though others may. `unknown`: only a new search can tell. */
  readonly verdict: 'violated' | 'mended' | 'unknown';
  readonly why?: string;
}

/** The steps of one run, in any order, seldom have more states. */
const MOST_STATES = 20_000;

/**
 * Searches the runs that take only steps like those of a counterexample, and no more of them. The code may have changed, so a step
 * counts by its nodes and the kind of its message. Only an `always` property can be decided by so few runs.
 */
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
  const actions = (run?.steps ?? []).flatMap(({ action }) => action ?? []);
  const untaken = new Set(actions.map(kindOfStep));
  const narrowed = {
    ...limitedTo(actions, cluster, (kind) => untaken.delete(kind)),
    network: played.network,
    properties: [property],
  };
  try {
    const search = subject.search(narrowed, { depth: actions.length + 1, states: MOST_STATES });
    search.advance();
    const { properties, bound } = search.result();
    const found = properties.find(({ verdict }) => verdict === 'violated');
    if (found === undefined) {
      // Code that has only renamed a message cannot take the steps, and may still have the mistake.
      const isWhole = untaken.size === 0 && (bound === undefined || bound === 'depth');
      return isWhole ? { ...unknown, verdict: 'mended' } : unknown;
    }
    // A handler that throws ends the search, too.
    if (found.name !== name) return unknown;
    return { ...unknown, verdict: 'violated', ...(found.why !== undefined && { why: found.why }) };
  } catch (thrown) {
    if ([SpaceFailure, HandlerTimeout, StateError].some((kind) => thrown instanceof kind))
      return unknown;
    throw thrown;
  }
}

/** An exploration with the faults, the timers and the kinds of step of one run. */
function limitedTo(
  actions: readonly ClusterAction[],
  cluster: Exploration,
  onStep: (kind: string) => void,
): Exploration {
  const count = (kind: ClusterAction['kind']): number =>
    actions.filter((action) => action.kind === kind).length;
  const inside = actions.filter((action) => 'crashAfter' in action).length;
  const taken = new Set(actions.map(kindOfStep));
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
    keepsOrder: true,
    allows: (action, before) => {
      const kind = kindOfStep(action);
      const isAllowed = taken.has(kind) && (cluster.allows?.(action, before) ?? true);
      if (isAllowed) onStep(kind);
      return isAllowed;
    },
  };
}

function kindOfStep(action: ClusterAction): string {
  if ('message' in action)
    return [action.kind, action.from, action.to, nameOf(action.message)].join();
  return [action.kind, 'node' in action ? action.node : ''].join();
}
