import { expectOptions } from '@netsplit/simulator/parts';
import { warnOfMissingReturn } from '../contract/condition.ts';
import { warnOfMisplaced } from '../contract/misplaced.ts';
import { NO_READING } from '../contract/reading.ts';
import type { Protocol } from '../contract/contract.ts';
import type { Invariant } from '../cluster/cluster.ts';
import type { LabTest, PropertyFace } from '../testing/lab-test.ts';
import { partOf } from '../testing/test-description.ts';
import type { ClusterPropertySpec } from './cluster-property-spec.ts';
import { checkCases } from './property-run.ts';

/**
 * Makes a property test: cases are drawn from the run's seed, each runs in a cluster of its own, and
 * the first that fails is shrunk to its essential faults and operations.
 *
 * Each run calls `prepare`, then runs the case for its `durationMs` and checks the invariants at every act. With `liveness`, it then
 * heals the network and waits for that goal. Last it calls `check`, and counts the `needs` that it met.
 *
 * @example
 * export const atMostOnce = clusterProperty<FirstContact>({
 *   id: 'B2',
 *   title: 'a request takes effect once, whatever the network does',
 *   reading: { work: 'waldo-1994', section: '§4.3' },
 *   violates: 'a request takes effect at most once',
 *   scene: scene({
 *     nodes: { client: [1, 3], server: 1 },
 *     workload: requests({ to: 'client', request: fc.constant({ kind: 'increment' }) }),
 *     faults: [partitions(), oneWayCuts()],
 *   }),
 *   invariants: [countedOnce],
 *   liveness: {
 *     goal: (cluster) => cluster.operations.every((operation) => operation.answered),
 *     withinMs: 3000,
 *     what: 'every request is answered',
 *   },
 *   needs: [
 *     {
 *       mark: 'a message met a cut link',
 *       when: (cluster) => cluster.acts.some((act) => act.kind === 'dropped' && act.why === 'cut'),
 *     },
 *   ],
 * });
 */
export function clusterProperty<P extends Protocol>(given: ClusterPropertySpec<P>): LabTest {
  expectOptions('clusterProperty()', given, {
    id: true,
    part: true,
    title: true,
    reading: true,
    guide: true,
    violates: true,
    scene: true,
    invariants: true,
    prepare: true,
    preparedRequests: true,
    check: true,
    liveness: true,
    needs: true,
    faultSet: true,
    maxEvents: true,
  });
  // A property of your own code needs no id and no reading.
  const spec = {
    id: 'property',
    reading: NO_READING,
    faultSet: given.id === undefined ? ('simple' as const) : ('swarm' as const),
    ...given,
    needs: given.needs ?? [],
    namesFaultSet: given.faultSet !== undefined,
  };
  warnOfSlips(spec);
  const { id, part = partOf(id), title, reading, guide } = spec;
  return {
    id,
    part,
    title,
    reading,
    guide,
    kind: 'property',
    property: faceOf(spec),
    run: (subject, options) => checkCases(spec, subject, options),
  };
}

function warnOfSlips<P extends Protocol>({ liveness, needs = [] }: ClusterPropertySpec<P>): void {
  for (const { mark, when } of needs) warnOfMissingReturn(`the need "${mark}"`, when);
  if (liveness === undefined) return;
  warnOfMisplaced('liveness', liveness);
  warnOfMissingReturn('the goal of liveness', liveness.goal);
}

function faceOf<P extends Protocol>(spec: ClusterPropertySpec<P>): PropertyFace {
  const { violates, invariants = [], liveness, scene, preparedRequests = [] } = spec;
  return {
    violates,
    preparedRequests,
    rules: [
      ...invariants.map(({ rule }) => rule),
      ...(liveness === undefined
        ? []
        : [`within ${liveness.withinMs} ms of healing: ${liveness.what}`]),
    ],
    invariants: invariants as readonly unknown[] as readonly Invariant[],
    casesUnder: (set) => scene.casesUnder(set),
  };
}
