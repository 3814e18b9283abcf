// Explains why a participant has not decided a transaction.

import { type Act, invariant, type StallCause } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { lastCrash } from './last-crash.ts';
import { mentions } from './mentions.ts';
import { type OwedDecision, owedDecisions } from '../owed-decisions.ts';
import { allAnswered, type Run, WITHIN_MS } from '../run.ts';

type Cause = StallCause<Transactions>;

const READ_THE_JOURNAL =
  "In onStart, go through all records of the journal: output 'decided' again for a commit or an abort, and set the timer that asks for each open decision.";

/** Undefined if the coordinator owes an answer, or the participant still talks: the harness explains these from the events. */
export function whyUndecided(cluster: Run): Cause | undefined {
  const [owed] = owedDecisions(cluster);
  if (owed === undefined || !allAnswered(cluster)) return undefined;
  const own = actsAbout(owed, cluster);
  const [stray] = own.flatMap((act) => strayDecision(act, cluster) ?? []);
  if (stray !== undefined) return stray;
  const talk = own.findLast(({ kind }) => kind === 'sent' || kind === 'delivered');
  if (talk !== undefined && talk.atMs > cluster.nowMs - WITHIN_MS / 2) return undefined;
  return withoutVote(owed, own) ?? silentSinceRestart(owed, own) ?? inDoubt(owed, own);
}

/** The causes that lie with the participant alone. They hold for every protocol of parts A and B, also while links are cut. */
export function undecidedAlone(cluster: Run, node: string): Cause | undefined {
  const owed = owedDecisions(cluster).find((one) => one.node === node);
  if (owed === undefined) return undefined;
  const own = actsAbout(owed, cluster);
  return withoutVote(owed, own) ?? silentSinceRestart(owed, own);
}

/** The acts of the participant, without its messages about other transactions. */
function actsAbout(
  { node, transaction }: OwedDecision,
  { acts, operations }: Run,
): Act<Transactions>[] {
  const names = new Set(
    operations.flatMap(({ request }) => ('transaction' in request ? [request.transaction] : [])),
  );
  const isAboutOthers = (message: unknown) =>
    !mentions(message, transaction) && [...names].some((name) => mentions(message, name));
  return acts.filter(
    (act) => act.node === node && !('message' in act && isAboutOthers(act.message)),
  );
}

function withoutVote(
  { node, transaction, since, hasVoted }: OwedDecision,
  own: readonly Act<Transactions>[],
): Cause | undefined {
  if (hasVoted) return undefined;
  const sentence = `${node} got its work for ${transaction} in #${since.event}, and has output neither 'prepared' nor 'decided' for it`;
  const first = own.find(({ kind }) => kind === 'delivered');
  if (first !== undefined && first.event < since.event) {
    return {
      sentence: `${sentence}. A message had come before the work, in #${first.event}`,
      at: since,
      advice:
        "A participant with work outputs 'decided', also if it voted no or learned of the abort before the work came. Output it at the no, or when the work comes.",
    };
  }
  const alone =
    "A participant that is not asked for its vote aborts on its own, and outputs 'decided'. When work comes, set a timer of PATIENCE_MS. Give each transaction its own timer.";
  if (first === undefined) return { sentence, at: since, advice: alone };
  return {
    sentence: `${sentence}, although a message came in #${first.event}`,
    at: first,
    advice: `If that message led to a vote or an abort, its output is missing. Output 'prepared' before a yes, and 'decided' on each abort, also on an abort for an asker. ${alone}`,
  };
}

function silentSinceRestart(
  { node, transaction, since }: OwedDecision,
  own: readonly Act<Transactions>[],
): Cause | undefined {
  const restart = own.findLast((act) => act.kind === 'started' && act.incarnation > 0);
  const lastSent = own.findLast(({ kind }) => kind === 'sent') ?? since;
  if (restart === undefined || restart.event < since.event || restart.event <= lastSent.event)
    return undefined;
  return {
    sentence: `${node} voted yes on ${transaction} in #${since.event}, and has sent nothing about it since its restart in #${restart.event}${lastCrash({ acts: own }, [node])}`,
    at: restart,
    advice: hasSyncedAWrite(own, since.event)
      ? `${READ_THE_JOURNAL} The node synced a write with its yes: check that this record holds the vote.`
      : `Write the yes and sync before you output or send it. ${READ_THE_JOURNAL}`,
  };
}

/** Whether the last write of an event was synced in that event. */
function hasSyncedAWrite(own: readonly Act<Transactions>[], event: number): boolean {
  const kinds = own.filter((act) => act.event === event).map(({ kind }) => kind);
  return kinds.includes('wrote') && kinds.lastIndexOf('synced') > kinds.lastIndexOf('wrote');
}

function inDoubt(
  { node, transaction, since }: OwedDecision,
  own: readonly Act<Transactions>[],
): Cause {
  const later = own.filter(({ event }) => event >= since.event);
  const voted = `${node} voted yes on ${transaction} in #${since.event}`;
  const lastSent = own.findLast(({ kind }) => kind === 'sent') ?? since;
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
    sentence: `${voted}, and is still in doubt. It has sent nothing about it since #${lastSent.event}, and no later message has reached it`,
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
