// Parts A and B. A node has synced an abort and told it, and acts against it after a restart. Advice on syncs would mislead.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

export const unreadRecord: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, culprit, told] =
    /^(\w+) (?:committed|voted yes on) \w+(?:, but| after) \w+ had aborted it in #(\d+)/.exec(
      sentence,
    ) ?? [];
  const [message] = cluster.delivered((act) => act.event === Number(told) && act.from === culprit);
  if (message === undefined || sentence.includes('had not synced')) return undefined;
  const own = cluster.acts.filter(({ node }) => node === culprit);
  const handler = own.filter(({ event }) => event === message.sentBy).map(({ kind }) => kind);
  if (!handler.includes('wrote') || handler.lastIndexOf('synced') < handler.lastIndexOf('wrote'))
    return undefined;
  const restart = own.find(({ kind, event }) => kind === 'started' && event > message.sentBy);
  if (restart === undefined) return undefined;
  return {
    sentence: `${culprit} had written and synced its journal when it told that abort in #${message.sentBy}. It restarted in #${restart.event}`,
    advice: `The record is on the disk of ${culprit}. Check that it says "aborted", and that onStart brings back every record, also an abort. Look for that record before you act on a request or a message.`,
  };
};
