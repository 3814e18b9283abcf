import type { ClusterAction, ClusterResult } from '@netsplit/explorer';
import { warnOnce } from '@netsplit/simulator/parts';
import type { Protocol } from '../contract/contract.ts';
import type { Exploration } from './exploration.ts';

/** Without these actions, a search shows next to nothing. */
const NEEDED = [
  ['request', 'request'],
  ['deliver', 'delivery'],
] as const;

/** Finds an exploration of one's own that passes because it checks nothing. */
export class IdleExploration<P extends Protocol> {
  /** The exploration to search. Its `allows` notes which actions it refuses. */
  readonly watched: Exploration<P>;
  readonly #refused = new Set<ClusterAction['kind']>();
  readonly #allowed = new Set<ClusterAction['kind']>();

  constructor(cluster: Exploration<P>) {
    const { allows } = cluster;
    const noting: typeof allows =
      allows &&
      ((action, before) => {
        const isAllowed = allows(action, before);
        (isAllowed ? this.#allowed : this.#refused).add(action.kind);
        return isAllowed;
      });
    this.watched = { ...cluster, allows: noting };
  }

  warn(title: string, { complete, depth, properties }: ClusterResult): void {
    const warn = (sentence: string): void => warnOnce(`in "${title}", ${sentence}`);
    if (this.watched.properties.length === 0)
      warn('the exploration has no properties, so only an error fails it');
    const refused = NEEDED.find(([kind]) => this.#refused.has(kind) && !this.#allowed.has(kind));
    if (refused !== undefined)
      warn(`allows refuses every ${refused[1]}: let it return true for those that may happen`);
    else if (complete && depth === 1)
      warn('nothing can happen after the start: does the exploration lack requests?');
    for (const { name, isMetAtStart } of properties) {
      if (isMetAtStart === true)
        warn(
          `the goal "${name}" holds from the start, so it checks no run: let it ask for the end, such as the number of answers`,
        );
    }
  }
}
