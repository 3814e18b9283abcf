// A search of nodes on a replicated log, in which each group has one server.

import type { ClusterResult, ClusterSearch, ExploredCluster } from '@netsplit/explorer';
import type { Protocol } from '../../contract/contract.ts';
import type { Subject } from '../../subject/subject.ts';
import type { LabTest } from '../../testing/lab-test.ts';
import { clusterExploration, type ClusterExplorationSpec } from '../cluster-exploration.ts';
import { Effort } from './effort.ts';
import { type Limits, limitsOf } from './limits.ts';
import type { LogScene } from './log-scene.ts';
import { NodeStates } from './node-states.ts';
import { RealRun } from './real-run.ts';
import { DRAWS } from './running-node.ts';
import { SceneSearch } from './scene-search.ts';
import { requestsOf, SceneStates } from './scene-states.ts';

/** An exhaustive test of a scene on a replicated log. */
export interface LogSearchSpec<P extends Protocol> extends Omit<
  ClusterExplorationSpec<P>,
  'explore' | 'sized'
> {
  readonly scene: LogScene<P>;
}

type Verdict = ClusterResult['properties'][number];

const STUCK: Verdict = {
  kind: 'sometimes',
  name: 'all requests are answered',
  verdict: 'violated',
};

/**
 * Makes an exhaustive test in which, at each step, any timer may fire, any message that was ever sent may arrive, and any entry that
 * was ever appended may be stored again. The log stores a new entry in the step that appends it.
 *
 * Only a step that changes a node counts. These do not change it: a repeated entry that the server ignores, and a timer that changes
 * only numbers in the node's own fields and sends the same ten times in a row. Before the test fails, new nodes take the run again
 * with all these changes.
 */
export function logSearch<P extends Protocol>({ scene, ...spec }: LogSearchSpec<P>): LabTest {
  const anyScene = scene as unknown as LogScene;
  const test = clusterExploration({
    ...spec,
    explore: {
      nodes: scene.nodes,
      requests: requestsOf(anyScene),
      network: 'set',
      draws: DRAWS,
      properties: [],
    },
  });
  return {
    ...test,
    // `netsplit explore` knows no stages.
    exploration: undefined,
    run: (subject, options) => {
      const search: Subject['search'] = (exploration, limits) =>
        subject.search(exploration, limits, (cluster) =>
          inSlices(
            searchScene(cluster, anyScene, limitsOf(anyScene, subject, options), spec.violates),
          ),
        );
      return test.run({ ...subject, search }, options);
    },
  };
}

/** If the real nodes do not take the run that it finds, it searches again and forgets nothing. */
function* searchScene(
  { nodes, values }: ExploredCluster,
  scene: LogScene,
  limits: Limits,
  rule: string,
): Generator<void, ClusterResult> {
  const cluster = { nodes, values, log: scene.log, names: Object.keys(scene.nodes) };
  // Both searches share it, so that together they keep to the limits of a jail.
  const effort = new Effort(limits.effortScale);
  for (const isExact of [false, true]) {
    const space = new SceneStates(scene, new NodeStates(cluster, isExact, effort));
    const search = new SceneSearch(space, limits.statesOf);
    yield* search.run();
    const { states, steps, wrong, isStuck } = search;
    if (wrong === undefined) return resultOf(states, steps, isStuck ? STUCK : undefined);
    const real = new RealRun(cluster, space, wrong).take();
    if (real !== undefined)
      return resultOf(states, steps, { kind: 'always', name: rule, verdict: 'violated', ...real });
  }
  // The code depends on more than its fields, so no search can judge it.
  return resultOf(0, 0, STUCK);
}

function resultOf(states: number, steps: number, broken?: Verdict): ClusterResult {
  const complete = steps === Infinity && broken === undefined;
  return {
    distinct: states,
    generated: states,
    // The depth counts the first state and the unfinished level, too.
    depth: steps === Infinity ? 0 : steps + 2,
    ms: 0,
    bytes: 0,
    handlerRuns: 0,
    complete,
    properties: broken === undefined ? [] : [broken],
    ...(steps < Infinity && broken === undefined && { bound: 'states' }),
  };
}

function inSlices(work: Generator<void, ClusterResult>): ClusterSearch {
  let result: ClusterResult | undefined;
  return {
    advance: (forMs = Infinity) => {
      const untilMs = performance.now() + forMs;
      while (result === undefined && performance.now() < untilMs) {
        const next = work.next();
        if (next.done === true) result = next.value;
      }
      return result === undefined;
    },
    stop: () => undefined,
    progress: { ...resultOf(0, 0), queue: 0, phase: 'searching' },
    result: () => result ?? resultOf(0, 0),
    canHappen: () => true,
  };
}
