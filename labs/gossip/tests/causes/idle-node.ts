// Part D: finds a node that has stopped halving, although none of its transfers waits.

import type { Explainer } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { transfers } from '../aggregators.ts';
import { cycles } from '../sites.ts';
import { nodesWithTimers } from './stopped-timer.ts';

/** For runs with one epoch. */
export const idleNode: Explainer<Aggregation> = (cluster, { kind }) => {
  if (kind === 'invariant') return undefined;
  for (const node of nodesWithTimers(cluster)) {
    const receipts = cluster.delivered(
      (act) => act.node === node && act.message.kind === 'receipt',
    );
    const at = receipts.at(-1);
    if (at === undefined || cluster.nowMs - at.atMs < cycles(3)) continue;
    const confirmed = new Set(
      receipts.flatMap(({ message }) => (message.kind === 'receipt' ? [message.number] : [])),
    );
    const own = transfers(cluster).filter((act) => act.node === node);
    if (own.some(({ event, message }) => event > at.event || !confirmed.has(message.number)))
      continue;
    return {
      sentence: `${node} has a receipt for each of its transfers since #${at.event}, and has made no new one`,
      at,
      advice:
        'After a receipt, its sender can be your partner again. Delete the waiting transfer: a key that you set to undefined or null is still in its Map or object. Then go on halving in each round.',
    };
  }
  return undefined;
};
