// Part C. A read shows an append that its transaction has not made yet. The database gets each statement once, so no retry is the cause.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

export const earlyOwnAppend: Explainer<Transactions> = (_cluster, { sentence }) =>
  /^unwritten-read: .* before it wrote that value itself/.test(sentence)
    ? {
        advice:
          'A read shows the name of its own transaction only if that has appended to this very key. Keep the appends of a transaction by key, and let a read change nothing.',
      }
    : undefined;
