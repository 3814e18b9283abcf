// Part C. A statement waits for ever, although other open transactions hold no lock that is in its way.

import { keyText } from '@netsplit/checkers';
import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE } from '../../given.ts';
import { endedIn, endOf } from './database-traffic.ts';

const WAKE =
  'When a transaction ends in any way, free all its locks, and then look at every waiting statement again. Do not stop at the first one that gets its lock, or at the first one that does not.';

export const waitsForAFreeLock: Explainer<Transactions> = (cluster, { sentence }) => {
  if (!sentence.startsWith('a statement has had no result')) return undefined;
  if (cluster.spec.nodes[DATABASE] !== 'database-locks') return undefined;
  // An open commit or rollback may still hold its locks.
  if (/waits at '(commit|rollback)'/.test(sentence)) return undefined;
  const held = endedIn(cluster).filter(
    ({ transaction }) => endOf(cluster, transaction) === Infinity,
  );
  const waits = cluster.operations.flatMap(({ id, request }) => {
    if (request.kind !== 'transact' || !sentence.includes(` ${id} waits at '`)) return [];
    const step = request.steps[held.filter(({ transaction }) => transaction === id).length];
    return step === undefined ? [] : { id, ...step };
  });
  for (const { id, kind, key } of waits) {
    const locks = held.filter(({ step }) => step?.key === key);
    const others = locks.filter(({ transaction }) => transaction !== id);
    if (others.some(({ step }) => kind === 'append' || step?.kind === 'append')) continue;
    const name = keyText(key);
    const rival = waits.find(
      (one) => one.id !== id && one.key === key && [kind, one.kind].includes('append'),
    );
    const ifQueued =
      others.length < locks.length
        ? `${id} already holds a lock on ${name}, so it waits neither for itself nor behind other waiters. `
        : rival &&
          `If ${id} queues behind ${rival.id}, your search for a deadlock has to follow that wait too. `;
    return {
      sentence: `No other open transaction holds a lock on ${name} that conflicts with the statement of ${id}`,
      advice: `${ifQueued ?? ''}${WAKE}`,
    };
  }
  return undefined;
};
