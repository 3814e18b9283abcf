// Figures that are measured on many members or runs, and the formulas to compare them with.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../contract.ts';
import { PERIOD_MS, type MemberId } from '../given.ts';
import {
  group,
  isReport,
  JUST_BEFORE_MS,
  names,
  periodAt,
  periods,
  reportsOf,
  type Group,
  probesOf,
} from './group.ts';
import { howOften } from './how-often.ts';

/**
 * The mean time from a crash to its first detection, in periods. In each period, each of `probers` live members probes
 * the victim with probability 1/others. So none does with probability (1 − 1/others)^probers. If nearly all members are
 * alive, that is nearly 1/e, and the mean is e/(e − 1) = 1.58.
 *
 * @see Das, Gupta and Motivala 2002, §3.1
 */
export function meanFirstDetection(probers: number, others: number): number {
  return 1 / (1 - (1 - 1 / others) ** probers);
}

export const E_OVER_E_MINUS_1 = Math.E / (Math.E - 1);

/**
 * Crashes some members just before a period begins, and counts the periods until each is reported for
 * the first time.
 */
export async function firstDetections(
  subject: Subject<Swim>,
  options: {
    size: number;
    victims: number;
    seed: number;
    withinPeriods: number;
    calmPeriods?: number;
  },
): Promise<{ periods: number[]; cluster: Group }> {
  // By default the crash comes in another period with each seed, so at another place of the probing rounds.
  const { size, victims, seed, withinPeriods, calmPeriods = 1 + (seed % 8) } = options;
  const crashedAtMs = periods(calmPeriods) - JUST_BEFORE_MS;
  const crashed = names(victims);
  const cluster = group(subject, size, {
    seed,
    maxEvents: 1_000_000,
    faults: crashed.map((node) => ({ kind: 'crash', atMs: crashedAtMs, node })),
  });
  const untilMs = crashedAtMs + periods(withinPeriods);
  while (cluster.nowMs < untilMs && crashed.some((node) => reportsOf(cluster, node).length === 0)) {
    await cluster.runFor(PERIOD_MS);
  }
  const found = detections(cluster, crashed, crashedAtMs);
  return { periods: found, cluster };
}

/** In which period after its crash each victim was reported for the first time. */
export function detections(
  cluster: Group,
  victims: readonly MemberId[],
  crashedAtMs: number,
): number[] {
  const firstAtMs = new Map<MemberId, number>();
  for (const { atMs, data } of cluster.outputs('believes').filter(isReport)) {
    if (!firstAtMs.has(data.member)) firstAtMs.set(data.member, atMs);
  }
  return victims.map((victim) => {
    const probes = firstAtMs.has(victim)
      ? []
      : cluster.nodes
          .flatMap((node) => probesOf(cluster, node))
          .filter(({ to, atMs }) => to === victim && atMs > crashedAtMs);
    if (!firstAtMs.has(victim) && probes.length === 0) expectDifferentTargets(cluster, victim);
    const atMs = cluster.need(
      firstAtMs.get(victim),
      `nobody has reported ${victim}, which crashed ${periodAt(cluster.nowMs - crashedAtMs) - 1} periods ago and was probed ${howOften(probes.length)} since`,
      probes[0] ?? cluster.sent().at(-1),
    );
    // A failed probe is reported when the next period begins: one period after the crash at the earliest.
    return Math.max(1, periodAt(atMs) - periodAt(crashedAtMs + JUST_BEFORE_MS));
  });
}

/** Explains why nobody has probed a victim, if most members chose one target in the first period. */
function expectDifferentTargets(cluster: Group, victim: MemberId): void {
  const first = cluster.nodes.flatMap((node) => probesOf(cluster, node)[0] ?? []);
  for (const probe of first) {
    const alike = first.filter(({ to }) => to === probe.to).length;
    cluster.expect(
      alike < cluster.nodes.length / 3,
      `nobody has probed ${victim} since its crash, and ${alike} of ${cluster.nodes.length} members probed ${probe.to} in the first period: they go through their lists in the same order`,
      probe,
      'Each member shuffles its own list with this.random.shuffle, at the start and after each round.',
    );
  }
}

/** How many members know of a crash when the first one reports it, and after each period from then on. */
export function curveOf(cluster: Group, member: MemberId, upToPeriods: number): number[] {
  const heardAtMs = new Map<string, number>();
  for (const { node, atMs } of reportsOf(cluster, member)) {
    if (!heardAtMs.has(node)) heardAtMs.set(node, atMs);
  }
  const times = [...heardAtMs.values()];
  const firstMs = cluster.need(times[0], `${member} crashed, and nobody has reported it`);
  return Array.from(
    { length: upToPeriods + 1 },
    (_, period) => times.filter((atMs) => atMs <= firstMs + periods(period)).length,
  );
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** How many members know an update after each period, if one knows it at first, and all contacts of a period are at one moment. */
export function infection(size: number, rounds: number): number[] {
  const curve = [1];
  for (let round = 1; round <= rounds; round++) {
    const infected = curve[round - 1] ?? size;
    // A member stays uninfected if it pings an uninfected one, and no infected one pings it.
    const spared = (1 - infected / (size - 1)) * (1 - 1 / (size - 1)) ** infected;
    curve.push(size - (size - infected) * Math.max(0, spared));
  }
  return curve;
}

/**
 * How many members know an update at a time, by the paper's differential equation. There, contacts are spread over the
 * period:
 * n / (1 + (n − 1) e^−(2 − 4/n) t).
 *
 * @see Das, Gupta and Motivala 2002, §4.1
 */
export function infectionOfThePaper(size: number, atPeriods: number): number {
  return size / (1 + (size - 1) * Math.exp(-(2 - 4 / size) * atPeriods));
}
