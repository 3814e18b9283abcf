// Part C. The database with locks lets two open transactions use one key, and one of them appends to it.

import { keyText } from '@netsplit/checkers';
import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, type Step } from '../../given.ts';
import { type Ended, endedIn, endOf } from './database-traffic.ts';

function adviceOn(held: readonly Ended[], own: readonly Ended[], step: Step): string {
  const [first] = held;
  const last = held.at(-1);
  if (last?.step?.kind === 'read' && held.some((one) => one.step?.kind === 'append'))
    return `${last.transaction} read its own append in #${last.act.event}. That read must leave its lock exclusive.`;
  if (step.kind === 'read' || last?.step?.kind === 'append')
    return `${first?.transaction} keeps its exclusive lock to its end. Until then, every statement of another transaction on that key waits, a read too.`;
  const keeps = `Every read takes a shared lock, and ${first?.transaction} keeps it to its end.`;
  return own.length > 0
    ? `${keeps} An upgrade waits until all other readers of the key have ended: its own shared lock is not enough.`
    : `${keeps} An append waits for all holders of a shared lock.`;
}

export const conflictingLocks: Explainer<Transactions> = (cluster, { kind }) => {
  if (kind !== 'invariant' || cluster.spec.nodes[DATABASE] !== 'database-locks') return undefined;
  const granted = endedIn(cluster).filter((one) => one.kind === 'ok');
  for (const [at, { transaction, step, act }] of granted.entries()) {
    if (step === undefined) continue;
    const earlier = granted.slice(0, at).filter((one) => one.step?.key === step.key);
    const holder = earlier.find(
      (one) =>
        one.transaction !== transaction &&
        (one.step?.kind === 'append' || step.kind === 'append') &&
        endOf(cluster, one.transaction) > act.event,
    );
    if (holder === undefined) continue;
    const of = (name: string) => earlier.filter((one) => one.transaction === name);
    return {
      sentence: `${DATABASE} finished '${holder.step?.kind} ${keyText(step.key)}' of ${holder.transaction} in #${holder.act.event}, and '${step.kind} ${keyText(step.key)}' of ${transaction} in #${act.event}, while both were open`,
      at: act,
      advice:
        holder.act.event === act.event
          ? 'One handler let two conflicting statements go on. After each lock that you grant, check the next waiter against the locks as they are then.'
          : adviceOn(of(holder.transaction), of(transaction), step),
    };
  }
  return undefined;
};
