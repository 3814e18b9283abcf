import { pauseAll } from '@netsplit/harness';
import { PATIENCE_MS } from '../given.ts';
import type { Run } from './run.ts';

/** Shorter than `LONG_PAUSE`, because tests wait at each step of a protocol, and a timer may make up for its missed ticks. */
const PAUSE_MS = 130_000;

/** Lets two minutes pass at the cost of few events. The nodes have time to get stuck before the pause, and to give up after it. */
export async function longWait(cluster: Run): Promise<void> {
  await cluster.runFor(2 * PATIENCE_MS + 100);
  await pauseAll(cluster, { forMs: PAUSE_MS });
  await cluster.runFor(PATIENCE_MS);
}
