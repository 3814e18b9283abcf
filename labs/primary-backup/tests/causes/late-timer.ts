// Explains a wait by a timer whose delay is the time on the clock.

import type { Violation } from '@netsplit/harness';
import { MASTER, VIEW_SERVICE } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';

/** A node may back off to about this wait. */
const LONGEST_WAIT_MS = 600;

const DELAY = 'setTimer takes a delay: do not add this.now() to it.';

/** A wait that doubles from the start of a run looks the same. */
const EITHER = `Either the client doubles its wait without a limit, or it gives setTimer a time. If it backs off, it stops at about half a second. ${DELAY}`;

/** Finds a long timer of the waiting client, the view service or the master that ends at twice the time of its start. */
export function timeAsDelay(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'stalled') return undefined;
  const client = cluster.operations.find(({ answered }) => !answered)?.node;
  for (const { node, name, atMs } of cluster.pending().filter((one) => one.kind === 'timer')) {
    if (![client, VIEW_SERVICE, MASTER].includes(node)) continue;
    const start = cluster.acts.findLast(
      (act) => act.node === node && ['timer', 'requested', 'responded'].includes(act.kind),
    );
    if (start === undefined || start.atMs < LONGEST_WAIT_MS) continue;
    const delayMs = atMs - start.atMs;
    if (delayMs < start.atMs || delayMs > start.atMs + LONGEST_WAIT_MS) continue;
    return {
      sentence: `The timer '${name}' of ${node} does not fire until ${Math.round(delayMs)} ms after #${start.event}, which was at ${Math.round(start.atMs)} ms`,
      at: start,
      advice: `That wait is about the time on the clock. ${node === client ? EITHER : DELAY}`,
    };
  }
  return undefined;
}
