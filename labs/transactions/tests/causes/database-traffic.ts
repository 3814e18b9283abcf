// Part C. An anomaly shows in the answer of a client. The messages of the database are given, so a report can name the statement that caused it.

import { keyText } from '@netsplit/checkers';
import type { Explainer, Finding } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, type Result, type Statement, type Step } from '../../given.ts';
import type { Run } from '../run.ts';

type Found = Finding<Transactions> | undefined;

/** A statement that the database has ended. A commit or a rollback has no step. */
export interface Ended extends Result {
  readonly act: ReturnType<Run['sent']>[number];
  readonly step: Step | undefined;
}

function stepsOf({ operations }: Run, transaction: string): readonly Step[] {
  const request = operations.find(({ id }) => id === transaction)?.request;
  return request?.kind === 'transact' ? request.steps : [];
}

/** The first result of each statement, in the order of the run. */
export function endedIn(cluster: Run): Ended[] {
  const firsts = new Map<string, Ended>();
  for (const act of cluster.sent(({ node, to }) => node === DATABASE && to !== DATABASE)) {
    const result = act.message as Result;
    const name = `${result.transaction} ${result.number}`;
    const step = stepsOf(cluster, result.transaction)[result.number];
    if (!firsts.has(name)) firsts.set(name, { ...result, act, step });
  }
  return [...firsts.values()];
}

function statementsOf(cluster: Run, transaction: string) {
  return cluster
    .delivered(({ node, from }) => node === DATABASE && from !== DATABASE)
    .map(({ event, message }) => ({ event, ...(message as Statement) }))
    .filter((one) => one.transaction === transaction);
}

/** The first event in which the database may free the locks of a transaction: it aborts it, or gets its last statement. */
export function endOf(cluster: Run, transaction: string): number {
  const last = statementsOf(cluster, transaction).find((one) => !('key' in one));
  const abort = endedIn(cluster).find(
    (one) => one.transaction === transaction && one.kind === 'aborted',
  );
  return Math.min(last?.event ?? Infinity, abort?.act.event ?? Infinity);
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

/** The ways in which a check for conflicts can miss this one. */
function missedConflict(own: readonly Ended[], key: string, rivalCommit: number): string {
  const appends = own.filter(({ step }) => step?.kind === 'append');
  const append = appends.find(({ step }) => step?.key === key)?.act.event ?? 0;
  const later = own.find(({ step, act }) => step !== undefined && act.event > rivalCommit);
  const isRead = own.some(({ step }) => step?.kind === 'read' && step.key === key);
  return [
    append < rivalCommit &&
      `Its append in #${append} came before that commit, so a check at the append is not enough: check at the commit.`,
    later !== undefined &&
      `Its snapshot is that of its first statement of either kind, and the statement in #${later.act.event} must not renew it.`,
    appends.length > 1 && 'It appends to several keys, and a conflict on one of them is enough.',
    !isRead && `It has not read ${keyText(key)}, and the conflict counts all the same.`,
    'Compare the snapshot with the time at which a version was committed, not with the start of its writer.',
  ]
    .filter(Boolean)
    .join(' ');
}

function secondCommitterWins(cluster: Run, ended: readonly Ended[]): Found {
  const commits = ended.filter(isCommit);
  for (const [at, { transaction, act }] of commits.entries()) {
    const begin = beginOf(ended, transaction);
    for (const first of commits.slice(0, at).filter((one) => one.act.event > begin)) {
      const theirs = appendedKeys(cluster, first.transaction);
      const key = appendedKeys(cluster, transaction).find((one) => theirs.includes(one));
      if (key === undefined) continue;
      const own = ended.filter((one) => one.transaction === transaction);
      return {
        sentence: `${transaction} began in #${begin}, and ${first.transaction} committed an append to ${keyText(key)} in #${first.act.event}. Yet ${DATABASE} committed ${transaction} in #${act.event}`,
        at: act,
        advice: `The first committer wins, so ${transaction} has to abort. ${missedConflict(own, key, first.act.event)}`,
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

/** The features of a cycle that a search for deadlocks may overlook. */
function hardPartsOf(cluster: Run, cycle: readonly Wait[]): string[] {
  const granted = endedIn(cluster).filter(({ kind }) => kind === 'ok');
  const parts = cycle.flatMap(({ waiter, key, holder }) => {
    const last = statementsOf(cluster, waiter).at(-1);
    const began = statementsOf(cluster, waiter).find(({ number }) => number === last?.number);
    if (began === undefined) return [];
    const users = granted.filter(({ step }) => step?.key === key);
    const holders = new Set(
      users
        .filter(
          (one) => one.act.event < began.event && endOf(cluster, one.transaction) > began.event,
        )
        .map(({ transaction }) => transaction),
    );
    const isUpgrade = holders.delete(waiter);
    if (!holders.has(holder))
      return `${holder} got its lock on ${keyText(key)} only after ${waiter} had begun to wait in #${began.event}: take the holders from the locks as they are now.`;
    if (holders.size > 1)
      return `${holders.size} transactions shared ${keyText(key)} when ${waiter} began to wait in #${began.event}: follow all holders of a key.`;
    if (isUpgrade) return 'An upgrade waits for the other readers of its key, so it has edges too.';
    return began.kind === 'read'
      ? 'A read waits in this cycle: follow the wait of a read too.'
      : [];
  });
  if (cycle.length > 2)
    parts.unshift(
      `This cycle has ${cycle.length} transactions: follow the waits as far as they go.`,
    );
  return [...new Set(parts)];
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
    advice: [
      ...hardPartsOf(cluster, cycle),
      'Search for a cycle whenever a statement has to wait, and abort one transaction of each cycle.',
    ].join(' '),
  };
};
