// Parts A and E. The intervals between repetitions may grow. Then no repetition may fall between the end of a silence and the end of
// the patience, and right code aborts.

import type { NodeId } from '@netsplit/simulator';
import { COORDINATOR, PATIENCE_MS } from '../given.ts';
import type { Run } from './run.ts';

/** A coordinator that doubles its intervals still bridges a silence of this length. */
export const SHORT_SILENCE_MS = 190;

/** A test sees the start and the end of a wait at other nodes, so each may be off by the delay of a message. */
const WAIT_MS = PATIENCE_MS - 20;

/** Whether the coordinator waited for its whole patience, and went on repeating its message to the silent node. */
export function waitedAndRepeated(
  cluster: Run,
  silent: NodeId,
  { fromMs, untilMs }: { readonly fromMs: number; readonly untilMs: number },
): boolean {
  const waits = cluster
    .sent(({ node, to }) => node === COORDINATOR && to === silent)
    .map(({ atMs }) => atMs - fromMs);
  return untilMs - fromMs >= WAIT_MS && waits.some((ms) => ms > PATIENCE_MS / 3 && ms < WAIT_MS);
}
