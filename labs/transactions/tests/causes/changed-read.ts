// Part C. A key changed between two reads of a transaction, although the first read has to leave a shared lock.

import { keyText } from '@netsplit/checkers';
import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, type Result } from '../../given.ts';

export const changedRead: Explainer<Transactions> = (cluster, { sentence }) => {
  const reader = /^internal: transaction (\w+) read/.exec(sentence)?.[1];
  if (reader === undefined || cluster.spec.nodes[DATABASE] !== 'database-locks') return undefined;
  const stepsOf = new Map(
    cluster.operations.map(({ id, request }) => [
      id,
      request.kind === 'transact' ? request.steps : [],
    ]),
  );
  const results = cluster
    .sent(({ node }) => node === DATABASE)
    .map((act) => ({ act, ...(act.message as Result) }))
    .filter(({ kind }) => kind === 'ok');
  const stepOf = ({ transaction, number }: Result) => stepsOf.get(transaction)?.[number];
  const firstReads = new Map<string, (typeof results)[number]>();
  for (const read of results) {
    const step = stepOf(read);
    if (read.transaction !== reader || step?.kind !== 'read') continue;
    const first = firstReads.get(step.key) ?? read;
    firstReads.set(step.key, first);
    const writer = read.list?.find((name) => name !== reader && !first.list?.includes(name));
    if (writer === undefined) continue;
    const append = results.find(
      (one) =>
        one.transaction === writer &&
        stepOf(one)?.kind === 'append' &&
        stepOf(one)?.key === step.key,
    );
    const commit = results.find((one) => one.transaction === writer && stepOf(one) === undefined);
    // If the writer had ended before the first read, that read was stale, and no lock is to blame.
    if (append === undefined || (commit?.act.event ?? 0) <= first.act.event) return undefined;
    const [readAt, appendAt] = [first.act.event, append.act.event];
    const found = `${DATABASE} finished the first read of ${keyText(step.key)} by ${reader} in #${readAt}, and the append of ${writer} in #${appendAt}, while both were open`;
    if (readAt === appendAt)
      return {
        sentence: found,
        at: first.act,
        advice:
          'One handler let two conflicting statements go on. After each lock that you grant, check the next waiter against the locks as they are then.',
      };
    return {
      sentence: found,
      at: readAt > appendAt ? first.act : append.act,
      advice:
        'A shared lock and an exclusive lock of two transactions exclude each other, so the later statement has to wait. Every read takes a lock. A transaction keeps each lock to its end, and a read of its own append leaves the lock exclusive.',
    };
  }
  return undefined;
};
