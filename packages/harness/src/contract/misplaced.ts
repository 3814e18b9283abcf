import { warnOnce } from '@netsplit/simulator/parts';

/** The options of a test, with their place. */
const PLACES = {
  invariants: 'a cluster or a clusterProperty()',
  faults: 'a cluster or a scene()',
  check: 'a clusterProperty()',
  liveness: 'a clusterProperty()',
  needs: 'a clusterProperty()',
  scene: 'a clusterProperty()',
} as const;

/** Warns of options that belong elsewhere, for an owner whose options may carry other fields of their caller. */
export function warnOfMisplaced(owner: string, given: object, own: readonly string[] = []): void {
  for (const [name, place] of Object.entries(PLACES)) {
    if (name in given && !own.includes(name))
      warnOnce(`${owner} ignores the option "${name}": it belongs to ${place}`);
  }
}
