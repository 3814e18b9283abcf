import type { Invariant, Observer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';

/**
 * Checks a rule about a single node anew after each `join` of that node. A member that joins again may forget what it knew,
 * as a restarted one does. Then it hears old updates as news.
 */
export function anewAfterEachJoin(rule: Invariant<Swim>): Invariant<Swim> {
  return {
    ...rule,
    watch: (report, cluster) => {
      const observers = new Map<NodeId, Observer<Swim>>();
      return (act) => {
        if (act.kind === 'requested' && act.request.kind === 'join') observers.delete(act.node);
        const observe = observers.get(act.node) ?? rule.watch(report, cluster);
        observers.set(act.node, observe);
        observe(act);
      };
    },
  };
}
