import type { Act } from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import type { Run } from './run.ts';

export interface OwedDecision {
  readonly node: string;
  readonly transaction: string;
  /** The first yes, or the work. A participant repeats `prepared` after a restart, and that is no vote. */
  readonly since: Act<Transactions>;
  readonly hasVoted: boolean;
}

/** The decisions that running participants owe: they voted yes, or have work that no crash has erased. */
export function owedDecisions(cluster: Run): OwedDecision[] {
  const owed = new Map<string, OwedDecision>();
  const decided = new Set<string>();
  for (const act of cluster.acts) {
    const { node } = act;
    if (act.kind === 'requested' && act.request.kind === 'work') {
      const { transaction } = act.request;
      owed.set(`${node} ${transaction}`, { node, transaction, since: act, hasVoted: false });
    } else if (act.kind === 'crashed') {
      for (const [share, one] of owed) if (one.node === node && !one.hasVoted) owed.delete(share);
    } else if (act.kind === 'output') {
      if (act.output === 'prepared') {
        const transaction = act.data?.transaction;
        const share = `${node} ${transaction}`;
        if (owed.get(share)?.hasVoted !== true)
          owed.set(share, { node, transaction, since: act, hasVoted: true });
      }
      if (act.output === 'decided') decided.add(`${node} ${act.data?.transaction}`);
    }
  }
  return [...owed]
    .filter(([share, { node }]) => !decided.has(share) && cluster.isUp(node))
    .map(([, one]) => one);
}
