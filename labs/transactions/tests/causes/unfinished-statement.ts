// Part C. A statement has no result, although it needs no lock. Advice on locks and deadlocks would mislead.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, type Statement } from '../../given.ts';

const HANDLERS = {
  read: 'onRead',
  commit: 'onCommit',
  rollback: 'onRollback',
} as const;

export const unfinishedStatement: Explainer<Transactions> = (cluster, violation) => {
  if (!violation.sentence.startsWith('a statement has had no result')) return undefined;
  const hasLocks = cluster.spec.nodes[DATABASE] === 'database-locks';
  const arrivals = cluster
    .delivered(({ node }) => node === DATABASE)
    .map((act) => ({ act, statement: act.message as Statement }));
  const open = cluster.operations.filter(({ answered }) => !answered);
  for (const { id } of open) {
    const own = arrivals.filter(({ statement }) => statement.transaction === id);
    const first = own.find(({ statement }) => statement.number === own.at(-1)?.statement.number);
    if (first === undefined) continue;
    const { kind } = first.statement;
    // A database may take the locks of its appends only at the commit.
    const takesLock = kind === 'read' || (kind === 'commit' && open.length > 1);
    if (kind === 'append' || (hasLocks && takesLock)) continue;
    if (!violation.sentence.includes(`${id} waits at '${kind}`)) continue;
    return {
      sentence: `${DATABASE} got the ${kind} of ${id} in #${first.act.event}, and did not end it`,
      at: first.act,
      advice: `This ${kind} has to wait for no other transaction. Every way through ${HANDLERS[kind]} has to end with this.finish or this.abort.`,
    };
  }
  return undefined;
};
