// An interval that grows by a fixed step needs many minutes to pass `WITHIN_MS`. Only code with such an interval gets so long a cut.

import type { NodeId } from '@netsplit/simulator';
import { PATIENCE_MS } from '../../given.ts';
import { type Run, WITHIN_MS } from '../run.ts';

/** With a fixed step, the intervals at the end of a cut are 1.4 times those in its middle. */
const GROWTH = 1.2;

function isGrowing(times: readonly number[], middleMs: number): boolean {
  let [earlyMs, lateMs] = [0, 0];
  for (const [at, ms] of times.entries()) {
    const intervalMs = ms - (times[at - 1] ?? ms);
    if (ms <= middleMs) earlyMs = Math.max(earlyMs, intervalMs);
    else lateMs = Math.max(lateMs, intervalMs);
  }
  return lateMs > Math.max(PATIENCE_MS, GROWTH * earlyMs) && lateMs <= WITHIN_MS + PATIENCE_MS;
}

/** Runs from try to try until the intervals stop growing, or one is longer than `WITHIN_MS`. */
export async function whileIntervalsGrow(
  cluster: Run,
  cutAtMs: number,
  isTry: (sent: { readonly node: NodeId; readonly to: NodeId }) => boolean,
): Promise<void> {
  const times: number[] = [];
  let seen = 0;
  const countTries = () => {
    for (const act of cluster.acts.slice(seen))
      if (act.kind === 'sent' && act.atMs >= cutAtMs && isTry(act)) times.push(act.atMs);
    seen = cluster.acts.length;
    return times.length;
  };
  countTries();
  while (isGrowing(times, (cutAtMs + cluster.nowMs) / 2)) {
    const known = times.length;
    for (let ms = 0; countTries() === known; ms += PATIENCE_MS) {
      if (ms > 2 * WITHIN_MS) return;
      await cluster.runFor(PATIENCE_MS);
    }
  }
}
