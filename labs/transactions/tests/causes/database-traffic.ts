// Part C. An anomaly shows in the answer of a client. The messages of the database are given, so a report can name the statement that caused it.

import { keyText } from '@netsplit/checkers';
import type { Explainer, Finding } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, type Result, type Step } from '../../given.ts';
import type { Run } from '../run.ts';

type Found = Finding<Transactions> | undefined;

/** A statement that the database has ended. A commit or a rollback has no step. */
interface Ended extends Result {
  readonly act: ReturnType<Run['sent']>[number];
  readonly step: Step | undefined;
}

function stepsOf({ operations }: Run, transaction: string): readonly Step[] {
  const request = operations.find(({ id }) => id === transaction)?.request;
  return request?.kind === 'transact' ? request.steps : [];
}

/** The first result of each statement, in the order of the run. */
function endedIn(cluster: Run): Ended[] {
  const firsts = new Map<string, Ended>();
  for (const act of cluster.sent(({ node, to }) => node === DATABASE && to !== DATABASE)) {
    const result = act.message as Result;
    const name = `${result.transaction} ${result.number}`;
    const step = stepsOf(cluster, result.transaction)[result.number];
    if (!firsts.has(name)) firsts.set(name, { ...result, act, step });
  }
  return [...firsts.values()];
}

function isCommit({ kind, step }: Ended): boolean {
  return kind === 'ok' && step === undefined;
}

function appendedKeys(cluster: Run, transaction: string): string[] {
  return stepsOf(cluster, transaction).flatMap(({ kind, key }) => (kind === 'append' ? key : []));
}

/** The event in which the database ended the first statement. The snapshot is no newer than that. */
function beginOf(ended: readonly Ended[], transaction: string): number {
  return ended.find((one) => one.transaction === transaction)?.act.event ?? Infinity;
}

/** The database aborted a transaction at its commit, and a later read shows an append of it. */
function appliedInPart(cluster: Run, ended: readonly Ended[]): Found {
  for (const abort of ended) {
    const { transaction, act } = abort;
    if (abort.kind !== 'aborted' || abort.step !== undefined) continue;
    const request = cluster.operations.find(({ id }) => id === transaction)?.request;
    if (request?.kind !== 'transact' || request.rollsBack === true) continue;
    const read = ended.find(
      (one) => one.transaction !== transaction && one.list?.includes(transaction),
    );
    if (read?.step === undefined || read.act.event < act.event) continue;
    return {
      sentence: `${DATABASE} aborted ${transaction} at its commit in #${act.event}, but ${keyText(read.step.key)} had its append in #${read.act.event}`,
      at: read.act,
      advice:
        'A commit checks all its keys for a conflict first, and adds versions only if none has one. Until then, keep the appends where no other transaction reads them.',
    };
  }
  return undefined;
}

function readAboveTheSnapshot(ended: readonly Ended[]): Found {
  for (const { transaction, step, list, act } of ended) {
    const begin = beginOf(ended, transaction);
    const later = ended.find(
      (one) =>
        isCommit(one) &&
        one.act.event > begin &&
        one.act.event < act.event &&
        list?.includes(one.transaction),
    );
    if (later === undefined || step === undefined) continue;
    return {
      sentence: `${transaction} began in #${begin}, and ${later.transaction} committed only in #${later.act.event}. Yet ${DATABASE} showed ${transaction} that append to ${keyText(step.key)} in #${act.event}`,
      at: act,
      advice:
        'Take the snapshot once, at the first statement of either kind, and read only from it. A key without a version in the snapshot is empty.',
    };
  }
  return undefined;
}

function secondCommitterWins(cluster: Run, ended: readonly Ended[]): Found {
  const commits = ended.filter(isCommit);
  for (const [at, { transaction, act }] of commits.entries()) {
    const begin = beginOf(ended, transaction);
    for (const first of commits.slice(0, at).filter((one) => one.act.event > begin)) {
      const theirs = appendedKeys(cluster, first.transaction);
      const key = appendedKeys(cluster, transaction).find((one) => theirs.includes(one));
      if (key === undefined) continue;
      return {
        sentence: `${transaction} began in #${begin}, and ${first.transaction} committed an append to ${keyText(key)} in #${first.act.event}. Yet ${DATABASE} committed ${transaction} in #${act.event}`,
        at: act,
        advice: `The first committer wins, so ${transaction} has to abort. At the commit, check each key that it appends to, also one that it has not read. Look for a version after its snapshot, which it took at its first statement of either kind.`,
      };
    }
  }
  return undefined;
}

export const brokenSnapshot: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  if (kind !== 'invariant' || cluster.spec.nodes[DATABASE] !== 'database-snapshots')
    return undefined;
  const ended = endedIn(cluster);
  if (sentence.startsWith('G1a')) return appliedInPart(cluster, ended);
  if (!/^(G-single|lost-update|stale read|incompatible-order)/.test(sentence)) return undefined;
  return readAboveTheSnapshot(ended) ?? secondCommitterWins(cluster, ended);
};

interface Wait {
  readonly waiter: string;
  readonly key: string;
  readonly holder: string;
}

/** The waits of the statements that a failure lists, for the locks that the others must have by their finished statements. */
function waitsIn(cluster: Run, sentence: string): Wait[] {
  const waiters = [...sentence.matchAll(/(\w+) waits at '/g)].map(([, id = '']) => id);
  const held = endedIn(cluster).filter(({ transaction }) => waiters.includes(transaction));
  return waiters.flatMap((waiter) => {
    const done = held.filter(({ transaction }) => transaction === waiter).length;
    const wanted = stepsOf(cluster, waiter)[done];
    if (wanted === undefined) return [];
    return held
      .filter(({ transaction, step }) => transaction !== waiter && step?.key === wanted.key)
      .filter(({ step }) => step?.kind === 'append' || wanted.kind === 'append')
      .map(({ transaction: holder }) => ({ waiter, key: wanted.key, holder }));
  });
}

function cycleFrom(start: string, waits: readonly Wait[]): readonly Wait[] | undefined {
  const paths = new Map<string, readonly Wait[]>([[start, []]]);
  for (const [waiter, path] of paths) {
    for (const wait of waits.filter((one) => one.waiter === waiter)) {
      if (wait.holder === start) return [...path, wait];
      if (!paths.has(wait.holder)) paths.set(wait.holder, [...path, wait]);
    }
  }
  return undefined;
}

export const missedDeadlock: Explainer<Transactions> = (cluster, { sentence }) => {
  if (!sentence.startsWith('a statement has had no result')) return undefined;
  if (cluster.spec.nodes[DATABASE] !== 'database-locks') return undefined;
  const waits = waitsIn(cluster, sentence);
  const cycle = waits.map(({ waiter }) => cycleFrom(waiter, waits)).find(Boolean);
  if (cycle === undefined) return undefined;
  const edges = cycle.map(
    ({ waiter, key, holder }) => `${waiter} waits for the lock of ${holder} on ${keyText(key)}`,
  );
  return {
    sentence: `This is a deadlock: ${edges.join('; ')}`,
    advice:
      'Search for a cycle whenever a statement has to wait, a read too, and abort one transaction of each cycle. Follow all holders of a key, and take them from the locks as they are now: a lock may have gone to another transaction since a wait began.',
  };
};
