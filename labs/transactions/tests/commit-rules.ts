// The rules of atomic commitment, for parts A and B.

import {
  type Act,
  invariant,
  type Liveness,
  requests,
  type SceneCase,
  type Workload,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { Transactions } from '../contract.ts';
import { COORDINATOR, participantsOf } from '../given.ts';
import { lastCrash } from './causes/last-crash.ts';
import { mentions } from './causes/mentions.ts';
import { undecidedAlone } from './causes/missing-decision.ts';
import { owedDecisions } from './owed-decisions.ts';
import { allAnswered, type Asked, type Run, WITHIN_MS } from './run.ts';

export const ATOMIC_COMMITMENT = {
  work: 'bernstein-1987',
  section: 'Chapter 7, Distributed Recovery',
};

/** The decision that an act shows: the output of a participant, or the answer of the coordinator. */
function decisionOf(act: Act<Transactions>, { operations }: Run) {
  if (act.kind === 'output' && act.output === 'decided') return { ...act.data };
  if (act.kind !== 'responded') return undefined;
  const request = operations.find(({ id }) => id === act.id)?.request;
  return request?.kind === 'commit'
    ? { transaction: request.transaction, outcome: act.response?.kind }
    : undefined;
}

/** Names two equal messages that a node got from one sender since the request to commit a transaction. */
function repeatedMessage(cluster: Run, node: string, transaction: string): string {
  const asked = cluster.acts.find(
    (act) =>
      act.kind === 'requested' &&
      act.request.kind === 'commit' &&
      act.request.transaction === transaction,
  );
  if (node !== asked?.node) return '';
  const firsts = new Map<string, number>();
  for (const { from, message, event } of cluster.delivered((act) => act.node === node)) {
    if (event < asked.event) continue;
    const text = `${from} ${JSON.stringify(message)}`;
    const first = firsts.get(text);
    if (first !== undefined)
      return `. It got the same message from ${from} twice, in #${first} and #${event}`;
    firsts.set(text, event);
  }
  return '';
}

function changedItsMind(node: string): string {
  return `${node} changed its own decision without a crash. Record every decision, also an abort after a timeout. Look for that record before you act on a request, a message or a timer.`;
}

export function agreement(advice: string) {
  return invariant<Transactions>(
    'all nodes that decide a transaction decide the same, and never change it',
    (report, cluster) => {
      const first = new Map<string, { outcome: string; act: Act }>();
      return (act) => {
        const decision = decisionOf(act, cluster);
        if (decision === undefined) return;
        const { transaction, outcome } = decision;
        const before = first.get(transaction) ?? { outcome, act };
        first.set(transaction, before);
        if (before.outcome === outcome) return;
        const crash = lastCrash(cluster, [COORDINATOR, before.act.node, act.node]);
        report(
          `${act.node} ${outcome} ${transaction}, but ${before.act.node} had ${before.outcome} it in #${before.act.event}${crash}`,
          act,
          act.node === before.act.node && crash === '' ? changedItsMind(act.node) : undefined,
        );
      };
    },
    { advice },
  );
}

function lastMessage(cluster: Run, from: string, to: string, transaction: string) {
  return cluster
    .delivered((act) => act.from === from && act.node === to && mentions(act.message, transaction))
    .at(-1);
}

/** A message about a transaction from a handler that a crash has cut short. */
function sentInCrash(cluster: Run, from: string, transaction: string) {
  return cluster
    .sent(({ node, message }) => node === from && mentions(message, transaction))
    .find(({ event }) => cluster.acts.some((act) => act.kind === 'crashed' && act.event === event));
}

const OUTPUT_FIRST =
  "If that message is a yes, the participant has to output 'prepared' before it sends it. Otherwise the coordinator has committed without the yes of every participant.";

export const validity = invariant<Transactions>(
  'a transaction commits only after all participants voted yes, and each then makes its change',
  (report, cluster) => {
    const changes = new Map<string, string>();
    const votes = new Map<string, number>();
    return (act) => {
      const { node } = act;
      if (act.kind === 'requested' && act.request.kind === 'work')
        changes.set(`${node} ${act.request.transaction}`, act.request.change);
      if (act.kind === 'output' && act.output === 'prepared') {
        const share = `${node} ${act.data?.transaction}`;
        if (!votes.has(share)) votes.set(share, act.event);
        if (!changes.has(share))
          report(
            `${node} voted yes on ${act.data?.transaction} without having its work`,
            act,
            'A participant that does not know the transaction votes no.',
          );
      }
      const decision = decisionOf(act, cluster);
      if (decision === undefined || decision.outcome === 'aborted') return;
      const { transaction, outcome } = decision;
      if (outcome !== 'committed')
        return report(
          `${node} decided '${outcome}'`,
          act,
          "An outcome is 'committed' or 'aborted'.",
        );
      for (const voter of participantsOf(cluster.nodes)) {
        const vote = votes.get(`${voter} ${transaction}`);
        const reply =
          vote === undefined ? lastMessage(cluster, voter, node, transaction) : undefined;
        if (reply !== undefined)
          report(
            `${node} committed ${transaction} after a message of ${voter} in #${reply.event}, but ${voter} has not output 'prepared' for it`,
            act,
            changes.has(`${voter} ${transaction}`)
              ? OUTPUT_FIRST
              : `${voter} has no work for ${transaction}, so it must not vote yes. The coordinator commits only with a yes from every participant, and a no is none.`,
          );
        if (vote !== undefined && cluster.happenedBefore(vote, act)) continue;
        const hidden = sentInCrash(cluster, voter, transaction);
        report(
          `${node} committed ${transaction} before it could know of a yes from ${voter}${repeatedMessage(cluster, node, transaction)}`,
          act,
          hidden &&
            `In #${hidden.event}, ${voter} sent a message about ${transaction} and crashed. ${OUTPUT_FIRST}`,
        );
      }
      const change = changes.get(`${node} ${transaction}`);
      if (act.kind === 'output' && act.output === 'decided' && act.data.change !== change) {
        report(
          `${node} committed ${transaction} with the change ${JSON.stringify(act.data.change)}, but its work was "${change}"`,
          act,
          cluster.acts.some((one) => one.kind === 'crashed' && one.node === node)
            ? 'A yes promises that the participant can commit even after a crash. Write the change and sync before you vote. Keep it in the record of the commit too, because onStart repeats that output.'
            : "Keep the change of each transaction, and output it with 'decided' when that transaction commits.",
        );
      }
    };
  },
  {
    advice:
      "Commit only with a yes from every participant. A repeated vote counts once. A participant outputs 'prepared' before it sends its yes.",
  },
);

export const TO_AGREE =
  'Find the node that decided without knowing, or that forgot. Sync a vote or a decision before another node can hear of it. After its yes, a participant never decides alone.';

export const twoPhaseRules = [validity, agreement(TO_AGREE)];

export const termination: Liveness<Transactions> = {
  goal: (cluster) => allAnswered(cluster) && owedDecisions(cluster).length === 0,
  withinMs: WITHIN_MS,
  what: "the coordinator answers, and every running participant with work outputs 'decided'",
};

export async function settle(cluster: Run): Promise<void> {
  await cluster.runFor(COMMIT_AT_MS);
  await cluster.runUntil(() => allAnswered(cluster), {
    withinMs: WITHIN_MS,
    what: 'the coordinator answers',
  });
  for (const node of participantsOf(cluster.nodes)) {
    await cluster.runUntil(() => owedDecisions(cluster).every((one) => one.node !== node), {
      withinMs: WITHIN_MS,
      what: `${node} learns the outcome and outputs 'decided'`,
      cause: () => {
        const alone = undecidedAlone(cluster, node);
        if (alone !== undefined) return alone;
        const at = cluster.acts.findLast((act) => act.kind === 'started' && act.incarnation > 0);
        return (
          at && {
            sentence: `The last restart was that of ${at.node}${lastCrash(cluster, [at.node])}`,
            at,
          }
        );
      },
    });
  }
}

/** Only this participant is told its change, and it cannot be made again from the name of the transaction. */
export function work(cluster: Run, node: string, transaction: string, atMs = cluster.nowMs): void {
  const change = `pay ${10 + 7 * cluster.operations.length}`;
  cluster.request(node, { kind: 'work', transaction, change }, { atMs });
}

/** The time between the work and the request to commit. */
export const COMMIT_AT_MS = 10;

/** Gives work to all participants but `without`, and asks the coordinator to commit. */
export function begin(cluster: Run, transaction = 't1', without?: string): Asked {
  for (const node of participantsOf(cluster.nodes))
    if (node !== without) work(cluster, node, transaction);
  return cluster.request(
    COORDINATOR,
    { kind: 'commit', transaction },
    { atMs: cluster.nowMs + COMMIT_AT_MS },
  );
}

export async function untilPrepared(cluster: Run, ...nodes: readonly string[]): Promise<void> {
  await cluster.runUntil(
    () => nodes.every((node) => cluster.outputs('prepared').some((act) => act.node === node)),
    {
      withinMs: WITHIN_MS,
      what: `there is an output 'prepared' of ${nodes.join(', ')}`,
    },
  );
}

export function commitRequests(to: string): Workload<Transactions> {
  const transaction = fc.constantFrom('t1', 't2', 't3', 't4');
  return requests<Transactions>({
    to,
    request: fc.record({ kind: fc.constant('commit' as const), transaction }),
  });
}

/** Gives out the work for the requests of a random case. The work of t4 comes too late for p2. */
export function giveWork(cluster: Run, { operations }: SceneCase<Transactions>): void {
  const given = new Set<string>();
  for (const { request, atMs } of operations) {
    if (request.kind !== 'commit' || given.has(request.transaction)) continue;
    given.add(request.transaction);
    for (const node of participantsOf(cluster.nodes)) {
      work(
        cluster,
        node,
        request.transaction,
        request.transaction === 't4' && node === 'p2' ? atMs + 30 : atMs,
      );
    }
  }
}
