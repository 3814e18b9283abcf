// Part D: finds a transfer without a receipt that its sender left out of a round.

import type { Finding, StallCause } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { CYCLE_MS } from '../../given.ts';
import { newTransfers, transfers, type Aggregators } from '../aggregators.ts';
import { nodesWithTimers } from './stopped-timer.ts';

/** For runs with one epoch. A node without a timer has another explainer. */
export function missingRetry(
  cluster: Aggregators,
): (Finding<Aggregation> & StallCause<Aggregation>) | undefined {
  const ticking = nodesWithTimers(cluster);
  for (const { node, to, message } of newTransfers(cluster)) {
    const { number } = message;
    const isConfirmed = cluster
      .delivered()
      .some(
        (act) =>
          act.node === node && act.message.kind === 'receipt' && act.message.number === number,
      );
    const at = transfers(cluster).findLast(
      (act) => act.node === node && act.message.number === number,
    );
    if (isConfirmed || !ticking.has(node)) continue;
    if (at === undefined || cluster.nowMs - at.atMs < 2 * CYCLE_MS) continue;
    return {
      sentence: `${node} has no receipt for its transfer ${number} to ${to}, and last sent it at ${at.atMs} ms`,
      at,
      advice:
        'In each round, send again every transfer that has no receipt, whichever partner you draw for the new one. Never give up on a transfer.',
    };
  }
  return undefined;
}
