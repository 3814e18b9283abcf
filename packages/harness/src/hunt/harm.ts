import { type Distribution, type Fault, nodesOf } from '@netsplit/simulator';
import fc from 'fast-check';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import type { LabTest } from '../testing/lab-test.ts';

/** The effects of faults, as a part's fault model lists them. */
export type Harm =
  | 'partition'
  | 'one-way cut'
  | 'loss'
  | 'duplication'
  | 'slow link'
  | 'corruption'
  | 'bandwidth'
  | 'crash'
  | 'damaged writes'
  | 'lost disk'
  | 'damaged disk'
  | 'full disk'
  | 'slow disk'
  | 'lie'
  | 'pause'
  | 'slow node'
  | 'clock that leaps'
  | 'clock that drifts'
  | 'clock that stands still';

/** The effects of a fault. A fault that ends others has none. */
export function harmsOf(fault: Fault): readonly Harm[] {
  switch (fault.kind) {
    case 'partition':
      return ['partition'];
    case 'cut':
      return ['one-way cut'];
    case 'link':
      return [
        ...(fault.delayMs === undefined ? [] : (['slow link'] as const)),
        ...(fault.lossProbability || fault.burstLoss ? (['loss'] as const) : []),
        ...(fault.duplicateProbability ? (['duplication'] as const) : []),
        ...(fault.corruptProbability ? (['corruption'] as const) : []),
        ...(fault.bytesPerSecond === undefined && fault.maxQueued === undefined
          ? []
          : (['bandwidth'] as const)),
      ];
    case 'hold':
      return ['slow link'];
    case 'rule':
      return { drop: ['loss'], delay: ['slow link'], duplicate: ['duplication'], deliver: [] }[
        fault.verdict
      ] as Harm[];
    case 'crash':
      switch (fault.disk) {
        case 'wiped':
          return ['crash', 'lost disk'];
        case 'torn':
        case 'reordered':
          return ['crash', 'damaged writes'];
        default:
          return ['crash'];
      }
    case 'lie':
      return ['lie'];
    case 'pause':
      return ['pause'];
    case 'slow':
      return ['slow node'];
    case 'clock':
      return [
        ...(fault.jumpMs === undefined ? [] : (['clock that leaps'] as const)),
        ...(fault.driftPpm === undefined ? [] : (['clock that drifts'] as const)),
        ...(fault.frozen === undefined ? [] : (['clock that stands still'] as const)),
      ];
    case 'disk-rot':
    case 'disk-misdirect':
      return ['damaged disk'];
    case 'disk-full':
      return ['full disk'];
    case 'disk-slow':
      return ['slow disk'];
    case 'heal':
    case 'restart':
    case 'resume':
      return [];
  }
}

/** Counts the faults of a plan that do harm. */
export function faultCount(faults: readonly Fault[]): number {
  return faults.filter(({ kind }) => kind !== 'heal' && kind !== 'restart' && kind !== 'resume')
    .length;
}

/** Whether the faults of a case can only lose messages. */
export function losesOnly({ faults }: SceneCase): boolean {
  const harms = faults.flatMap(harmsOf);
  return (
    harms.length > 0 &&
    harms.every((harm) => harm === 'partition' || harm === 'one-way cut' || harm === 'loss')
  );
}

/** Enough cases to contain rare kinds of fault. */
const SAMPLED_CASES = 60;

/** Samples of a property's cases, with faults from the sets `swarm` and `harsh`. */
export function sampleCases({ property }: LabTest): readonly SceneCase[] {
  if (property === undefined) return [];
  return (['swarm', 'harsh'] as const).flatMap((set) =>
    fc.sample(property.casesUnder(set), { seed: 1, numRuns: SAMPLED_CASES }),
  );
}

/** The effects that a part's properties draw: its model of faults. */
export function admittedHarms(tests: readonly LabTest[], part: string): ReadonlySet<Harm> {
  const own = tests.filter((test) => test.part === part);
  return new Set(own.flatMap(sampleCases).flatMap(harmsIn));
}

/** The roles of the nodes that the cases' faults do this harm to. Empty for a harm to the network. */
export function rolesHit(cases: readonly SceneCase[], harm: Harm): readonly string[] {
  const roles = cases.flatMap(({ nodes, faults }) =>
    faults.flatMap((fault) =>
      'node' in fault && harmsOf(fault).includes(harm) ? (nodes[fault.node] ?? []) : [],
    ),
  );
  return [...new Set(roles)].toSorted();
}

/** The effects of a case's network and faults. */
export function harmsIn({
  network,
  faults,
}: Pick<SceneCase, 'network' | 'faults'>): readonly Harm[] {
  const { lossProbability, burstLoss, duplicateProbability, corruptProbability } = network;
  return [
    ...faults.flatMap(harmsOf),
    ...(lossProbability || burstLoss ? (['loss'] as const) : []),
    ...(duplicateProbability ? (['duplication'] as const) : []),
    ...(corruptProbability ? (['corruption'] as const) : []),
    // If delays vary, any message may be slow.
    ...(varies(network.delayMs) ? (['slow link'] as const) : []),
  ];
}

function varies(delayMs: Distribution | undefined): boolean {
  if (delayMs === undefined || typeof delayMs === 'number') return false;
  if (delayMs.kind === 'uniform') return delayMs.minMs < delayMs.maxMs;
  return delayMs.kind !== 'constant';
}

/** A node that a fault names and the cluster does not have. */
export function unknownNodeIn(
  fault: Fault,
  nodes: Readonly<Record<string, string>>,
): string | undefined {
  return nodesOf(fault).find((node) => !Object.hasOwn(nodes, node));
}
