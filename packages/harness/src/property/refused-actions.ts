import type { ClusterAction, ExploredCluster } from '@netsplit/explorer';
import { warnOnce } from '@netsplit/simulator/parts';

/** Without these actions, a search shows next to nothing. */
const NEEDED = [
  ['request', 'request'],
  ['deliver', 'delivery'],
] as const;

/** Watches the `allows` of an exploration, which may refuse more than its author means. */
export class RefusedActions {
  readonly #refused = new Set<ClusterAction['kind']>();
  readonly #allowed = new Set<ClusterAction['kind']>();

  watching<Explored extends Pick<ExploredCluster, 'allows'>>(cluster: Explored): Explored {
    const { allows } = cluster;
    if (allows === undefined) return cluster;
    const watched: typeof allows = (action, before) => {
      const isAllowed = allows(action, before);
      (isAllowed ? this.#allowed : this.#refused).add(action.kind);
      return isAllowed;
    };
    return { ...cluster, allows: watched };
  }

  warn(): void {
    for (const [kind, word] of NEEDED) {
      if (this.#refused.has(kind) && !this.#allowed.has(kind))
        warnOnce(`allows refuses every ${word} in this exploration: let it return true for them`);
    }
  }
}
