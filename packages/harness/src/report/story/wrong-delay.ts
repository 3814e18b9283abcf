// Code that gives setTimer a point in time, or seconds. The failure may then show as anything.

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

/** So many short delays in a row are no remainders before a deadline. */
const OFTEN = 10;

/** A shorter delay is rather 0, or an error of rounding. */
const SHORTEST_MS = 0.005;

/** Advice for the first timer whose delays cannot be meant as they are. */
export function wrongDelay(trace: Trace): string | undefined {
  for (const settings of settingsByTimer(trace)) {
    const short = inSeconds(settings);
    if (short !== undefined) {
      return `First look at the timer '${short.name}', which fires again and again within one millisecond: ${told(short)}. setTimer takes milliseconds, not seconds.`;
    }
    const [early, late] = followsTheClock(settings) ?? [];
    if (early === undefined || late === undefined) continue;
    return `First look at the timer '${late.name}', whose delay grows with the clock: ${told(early)}, and ${told(late)}. setTimer takes a delay from now, so do not add this.now() to it.`;
  }
  return undefined;
}

function settingsByTimer({ events }: Trace): Iterable<readonly Setting[]> {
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
  return byName.values();
}

/** The first of many renewals in a row whose delays are fractions of a millisecond. */
function inSeconds(settings: readonly Setting[]): Setting | undefined {
  const rows = new Map<string, Setting[]>();
  for (const setting of settings.filter(({ isRenewal }) => isRenewal)) {
    const isShort = setting.delayMs >= SHORTEST_MS && setting.delayMs < 1;
    const row = isShort ? [...(rows.get(setting.node) ?? []), setting] : [];
    if (row.length === OFTEN) return row[0];
    rows.set(setting.node, row);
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
  const delay = delayMs < 1 ? Number(delayMs.toFixed(3)) : Math.round(delayMs);
  return `${node} set it to ${delay} ms at ${Math.round(atMs)} ms (#${n})`;
}
