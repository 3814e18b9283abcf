// Explains why a participant of two-phase commit has not decided a transaction.

import { type Act, invariant, type StallCause } from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import { lastCrash, type OwedDecision, owedDecisions } from './commit-rules.ts';
import { allAnswered, type Run, WITHIN_MS } from './run.ts';

type Cause = StallCause<Transactions>;

/** Undefined if the coordinator owes an answer, or the participant still talks: the harness explains these from the events. */
export function whyUndecided(cluster: Run): Cause | undefined {
  const [owed] = owedDecisions(cluster);
  if (owed === undefined || !allAnswered(cluster)) return undefined;
  const own = cluster.acts.filter(({ node }) => node === owed.node);
  const [stray] = own.flatMap((act) => strayDecision(act, cluster) ?? []);
  if (stray !== undefined) return stray;
  const talk = own.findLast(({ kind }) => kind === 'sent' || kind === 'delivered');
  if (talk !== undefined && talk.atMs > cluster.nowMs - WITHIN_MS / 2) return undefined;
  return whySilent(owed, own);
}

/** @param own the acts of the participant */
function whySilent(
  { node, transaction, since, hasVoted }: OwedDecision,
  own: readonly Act<Transactions>[],
): Cause {
  const later = own.filter(({ event }) => event >= since.event);
  if (!hasVoted) {
    return {
      sentence: `${node} got its work for ${transaction} in #${since.event}, and has neither voted yes nor given up`,
      at: later.findLast(({ kind }) => kind !== 'dropped'),
      advice:
        "A participant that is not asked for its vote aborts on its own, and outputs 'decided'. When work comes, set a timer of PATIENCE_MS. Give each transaction its own timer.",
    };
  }
  const voted = `${node} voted yes on ${transaction} in #${since.event}`;
  const lastSent = own.findLast(({ kind }) => kind === 'sent') ?? since;
  const restart = later.findLast(({ kind }) => kind === 'started');
  if (restart !== undefined && restart.event > Math.max(since.event, lastSent.event)) {
    return {
      sentence: `${voted}, and has sent nothing since its restart in #${restart.event}${lastCrash({ acts: own }, [node])}`,
      at: restart,
      advice:
        'A participant that voted yes has to learn the decision after a crash, too. Write the yes and sync before you output or send it. In onStart, read the journal, and set the timer that asks for each open decision.',
    };
  }
  const last = later.findLast(({ kind }) => kind === 'delivered' || kind === 'dropped');
  if (last?.kind === 'delivered' && last.event > lastSent.event) {
    return {
      sentence: `${voted}. Its last message came in #${last.event}, and it has neither decided nor asked again`,
      at: last,
      advice:
        "If this message tells the outcome, record it and output 'decided'. Otherwise the participant has to ask until it knows.",
    };
  }
  return {
    sentence: `${voted}, and is still in doubt. It has sent nothing since #${lastSent.event}, and no later message has reached it`,
    at: last !== undefined && last.event > lastSent.event ? last : lastSent,
    advice:
      'Each decision and each question may be lost. Let the participant ask until it knows, and set its timer again each time. Or let the coordinator repeat the decision until it is acknowledged.',
  };
}

/** A decision on a name that is no transaction. A timer without the transaction in its name leads to one. */
function strayDecision(act: Act<Transactions>, { operations }: Run): Cause | undefined {
  if (act.kind !== 'output' || act.output !== 'decided') return undefined;
  const transaction = act.data?.transaction;
  const isKnown = operations.some(
    ({ request }) => 'transaction' in request && request.transaction === transaction,
  );
  if (isKnown) return undefined;
  return {
    sentence: `${act.node} output 'decided' for the transaction ${JSON.stringify(transaction)}, which no request has named`,
    at: act,
    advice:
      'Find where this name came from. If a timer fired: give each transaction its own timer, and put the transaction into the name of that timer.',
  };
}

export const decisionsNameTransactions = invariant<Transactions>(
  'a decision names its transaction',
  (report, cluster) => (act) => {
    const stray = strayDecision(act, cluster);
    if (stray !== undefined) report(stray.sentence, act, stray.advice);
  },
);
