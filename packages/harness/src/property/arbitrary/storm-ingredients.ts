import { crashes } from './crashes.ts';
import type { FaultArbitrary } from './fault-arbitrary.ts';
import { holds } from './holds.ts';
import { oneWayCuts } from './one-way-cuts.ts';
import { outages } from './outages.ts';
import { pauses } from './pauses.ts';
import { shapedPartitions } from './shaped-partitions.ts';
import type { Ingredient } from './storm.ts';
import { kindsOf, type Swarm, type SwarmKind } from './swarm.ts';
import { badLinks } from './bad-links.ts';

// The figures were tuned with `npm run bench:faults`.
const CRASHES = { chance: 0.75, most: 100, longest: 0.02, isByRole: true };
const OF_LINKS = { chance: 0.4, most: 40, longest: 0.3 };
const OF_NODES = { chance: 0.2, most: 10, longest: 0.2 };

/** The kinds of fault in the storms of a scene. Each is one that the scene admits. */
export function ingredientsOf(
  faults: readonly FaultArbitrary[] | Swarm,
  withinMs: number,
): readonly Ingredient[] {
  return 'except' in faults ? ofSwarm(faults, withinMs) : ofList(faults);
}

function ofList(faults: readonly FaultArbitrary[]): readonly Ingredient[] {
  const repeatable = faults.filter(({ isRepeatable }) => isRepeatable === true);
  return repeatable.map((fault) => {
    const isOfLinks = ['hold', 'one-way cut', 'link fault', 'rule'].includes(fault.kind);
    const usual = fault.kind === 'crash' ? CRASHES : isOfLinks ? OF_LINKS : OF_NODES;
    // Few storms should be without any fault.
    return { ...usual, fault, chance: Math.max(usual.chance, 0.5, 1 / repeatable.length) };
  });
}

function ofSwarm(swarm: Swarm, withinMs: number): readonly Ingredient[] {
  const admitted = new Set(kindsOf(swarm, 'swarm', withinMs).map(({ kind }) => kind));
  const has = (kind: SwarmKind): boolean => admitted.has(kind);
  const links = { loses: has('loss'), duplicates: has('duplication'), delays: has('delay') };
  // Torn writes would fail most code without checksums, and hide its other mistakes.
  const disk = ['synced', 'synced', 'kept', 'reordered'] as const;
  const all: readonly (readonly [boolean, Ingredient])[] = [
    [has('restart loop'), { ...CRASHES, fault: crashes({ afterEffects: 3, disk }) }],
    [has('crash'), { chance: 0.2, most: 4, longest: 0.025, fault: outages() }],
    [Object.values(links).includes(true), { chance: 0.3, most: 1, fault: badLinks(links) }],
    [has('hold'), { ...OF_LINKS, fault: holds({ on: 'link' }) }],
    [has('one-way cut'), { ...OF_LINKS, chance: 0.3, fault: oneWayCuts() }],
    [has('partition'), { ...OF_NODES, fault: { ...shapedPartitions(), kind: 'partition' } }],
    [has('pause'), { ...OF_NODES, chance: 0.1, fault: pauses() }],
  ];
  return all.filter(([isAdmitted]) => isAdmitted).map(([, ingredient]) => ingredient);
}
