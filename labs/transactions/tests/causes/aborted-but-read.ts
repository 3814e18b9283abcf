// Part D. A read shows a transaction whose client answered 'aborted'.

import { keyText } from '@netsplit/checkers';
import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { carries, lockOf } from './missed-append.ts';
import { callsOf } from './row-traffic.ts';

export const abortedButRead: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, id = ''] = /^G1a.* (\w+), which appended it/.exec(sentence) ?? [];
  const calls = callsOf(cluster);
  const kept = calls.find((one) => one === lockOf(calls, one.call.key, id).end && carries(one, id));
  // If no write has ended a lock of the transaction, the reader took the list from a lock.
  if (id === '' || kept === undefined) return undefined;
  const answer = cluster.acts.find((act) => act.kind === 'responded' && act.id === id);
  return {
    sentence: `${kept.client} wrote the row ${keyText(kept.call.key)} after the prewrite of ${id}, and kept that append in #${kept.act.event}. ${answer?.node} answered 'aborted' in #${answer?.event}`,
    advice:
      "The reply to a commit may be lost. So no timeout aborts a commit that you have sent. Before you answer 'aborted', search all writes of the primary row for your start timestamp, also if that row has a later write or a new lock. Without such a write, no client may roll a lock of the transaction forward.",
  };
};
