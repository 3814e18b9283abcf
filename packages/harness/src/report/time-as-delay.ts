// A timer whose delay grows with the clock: the code gives setTimer a point in time. The failure may then show as anything.

import type { Trace } from '@netsplit/simulator';

interface Setting {
  readonly n: number;
  readonly node: string;
  readonly name: string;
  readonly atMs: number;
  readonly delayMs: number;
  /** Whether the timer was set when it fired itself. */
  readonly isRenewal: boolean;
}

/** Advice for the first timer whose delays are the time on the clock and a little more. */
export function timeAsDelay({ events }: Trace): string | undefined {
  const byName = new Map<string, Setting[]>();
  for (const event of events) {
    const { n, node, t, effects } = event;
    for (const effect of effects) {
      if (effect.do !== 'timer' || effect.dueMs === undefined || typeof node !== 'string') continue;
      if (effect.localDueMs !== undefined) continue;
      const { name, dueMs } = effect;
      const atMs = t / 1000;
      const isRenewal = event.kind === 'timer' && event.timer === name;
      // Each request may have a timer of its own.
      const kind = name.replaceAll(/\d+/g, '');
      const settings = byName.get(kind) ?? [];
      byName.set(kind, settings);
      settings.push({ n, node, name, atMs, delayMs: dueMs - atMs, isRenewal });
    }
  }
  for (const settings of byName.values()) {
    const [early, late] = followsTheClock(settings) ?? [];
    if (early === undefined || late === undefined) continue;
    return `First look at the timer '${late.name}', whose delay grows with the clock: ${told(early)}, and ${told(late)}. setTimer takes a delay from now, so do not add this.now() to it.`;
  }
  return undefined;
}

/** Returns an early and a late setting as evidence. A wait that doubles from the start of a run looks alike, and gives none. */
function followsTheClock(settings: readonly Setting[]): readonly Setting[] | undefined {
  const ahead = settings.filter(({ delayMs, atMs }) => delayMs > atMs);
  const [first] = ahead;
  const last = ahead.at(-1);
  if (first === undefined || last === undefined || ahead.length < 3) return undefined;
  const meantMs = ahead.reduce((most, { delayMs, atMs }) => Math.max(most, delayMs - atMs), 0);
  if (last.atMs < 3 * meantMs || last.delayMs < 2 * first.delayMs) return undefined;
  // Other calls may set the timer rightly, but not to such long delays.
  if (settings.some(({ delayMs, atMs }) => delayMs <= atMs && delayMs > 2 * meantMs))
    return undefined;
  const late = ahead.find((one, at) => {
    const before = ahead[at - 1];
    if (before === undefined || one.isRenewal || one.atMs < 2 * meantMs) return false;
    return !Number.isInteger(Math.round(1000 * Math.log2(one.delayMs / before.delayMs)) / 1000);
  });
  return late && [first, late];
}

function told({ n, node, atMs, delayMs }: Setting): string {
  return `${node} set it to ${Math.round(delayMs)} ms at ${Math.round(atMs)} ms (#${n})`;
}
