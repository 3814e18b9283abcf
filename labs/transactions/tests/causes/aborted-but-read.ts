// Part D. A read shows a transaction whose client answered 'aborted'.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

export const abortedButRead: Explainer<Transactions> = (_cluster, { sentence }) => {
  if (!sentence.startsWith('G1a')) return undefined;
  return {
    advice:
      "The reply to a commit may be lost. Before you answer 'aborted', search all writes of the primary row for your start timestamp, also if that row has a later write or a new lock. Without such a write, no client may roll a lock of the transaction forward.",
  };
};
