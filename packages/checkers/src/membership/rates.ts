import type { MembershipRun } from './run.ts';
import { type Course, courseOf, type Stretch } from './suspicion.ts';

/** How fast a failure detector was and how often it was wrong, in one run, over all pairs of observer and subject. */
export interface DetectorRates {
  /**
   * T_D, detection time: from a crash to the beginning of the suspicion that lasts until the subject restarts or the run
   * ends; 0 if the suspicion began before the crash. A crash counts once for each observer that is up during all that time.
   */
  readonly detection: Samples;
  /** Crashes that an observer did not suspect when the subject restarted or the run ended. No other figure counts them. */
  readonly missed: number;
  /** Premature suspicions: those that began while their subject was up. */
  readonly mistakes: number;
  /** T_MR, mistake recurrence time: from the beginning of a mistake to that of the pair's next. */
  readonly recurrence: Samples;
  /** T_M, mistake duration: until the observer trusts again. Leaves out mistakes that a crash or the run's end cut short. */
  readonly duration: Samples;
  /** T_G, good period duration: from the end of a mistake to the beginning of the pair's next. */
  readonly goodPeriod: Samples;
  /** Time during which observer and subject were both up, summed over pairs. The next two figures are relative to it. */
  readonly observedMs: number;
  /** λ_M, average mistake rate. Undefined if nothing was observed. */
  readonly mistakesPerSecond: number | undefined;
  /** P_A, query accuracy probability: the share of `observedMs` in which the observer trusts. */
  readonly queryAccuracyProbability: number | undefined;
  /** From a restart until an observer that suspected the process trusts it again: an outdated suspicion's duration. */
  readonly recovery: Samples;
}

/** Statistics of some durations in ms. All but `count` are undefined if there are no durations. */
export interface Samples {
  readonly count: number;
  readonly minMs: number | undefined;
  readonly meanMs: number | undefined;
  /** For an even count, the lower of the two middle durations. */
  readonly medianMs: number | undefined;
  readonly maxMs: number | undefined;
}

/**
 * Measures a failure detector. The figures are those of the run; the paper's are expectations over the runs of a
 * system, so that means converge to them when runs are long. The paper measures accuracy without crashes. Here a crash of
 * observer or subject ends each measurement, so that no recurrence time and no good period includes a crash.
 *
 * @throws {MembershipRunError} for an event that cannot happen
 * @see Chen, Toueg and Aguilera 2002, "On the quality of service of failure detectors" (IEEE Transactions on Computers
 *   51(5), which corrects the January printing), on its metrics
 */
export function measureDetector(run: MembershipRun): DetectorRates {
  const course = courseOf(run);
  const detection: number[] = [];
  const recurrence: number[] = [];
  const goodPeriod: number[] = [];
  let missed = 0;
  let observedMs = 0;
  for (const observer of course.processes) {
    for (const subject of course.processes) {
      if (observer === subject) continue;
      const stretches = course.stretchesOf(observer, subject);
      const lasting = groupedByEnd(
        stretches.filter(({ kind, endedBy }) => kind === 'right' && endedBy !== 'trust'),
      );
      for (const [crashMs, untilMs] of absences(course, subject, run.endMs)) {
        if (!isUp(course, observer, crashMs, untilMs)) continue;
        const standing = lasting.get(untilMs)?.find(({ fromMs }) => fromMs >= crashMs);
        if (standing === undefined) missed++;
        else detection.push(standing.fromMs - crashMs);
      }
      observedMs += togetherMs(course, observer, subject);
      // Mistakes count as neighbours only if neither process crashed between them.
      const premature = stretches.filter(({ kind }) => kind === 'premature');
      for (const [index, next] of premature.entries()) {
        const last = premature[index - 1];
        if (last === undefined || last.endedBy !== 'trust') continue;
        if (!isUp(course, observer, last.fromMs, next.fromMs)) continue;
        if (!isUp(course, subject, last.fromMs, next.fromMs)) continue;
        recurrence.push(next.fromMs - last.fromMs);
        goodPeriod.push(next.fromMs - last.untilMs);
      }
    }
  }
  const wrong = course.stretches.filter(({ kind }) => kind !== 'right');
  const premature = wrong.filter(({ kind }) => kind === 'premature');
  const wrongMs = wrong.reduce((sum, one) => sum + lengthOf(one), 0);
  const corrected = (kind: Stretch['kind']) =>
    samples(wrong.filter((one) => one.kind === kind && one.endedBy === 'trust').map(lengthOf));
  return {
    detection: samples(detection),
    missed,
    mistakes: premature.length,
    recurrence: samples(recurrence),
    duration: corrected('premature'),
    goodPeriod: samples(goodPeriod),
    observedMs,
    mistakesPerSecond: observedMs === 0 ? undefined : (premature.length / observedMs) * 1000,
    queryAccuracyProbability: observedMs === 0 ? undefined : 1 - wrongMs / observedMs,
    recovery: corrected('outdated'),
  };
}

function groupedByEnd(stretches: readonly Stretch[]): ReadonlyMap<number, readonly Stretch[]> {
  const groups = new Map<number, Stretch[]>();
  for (const stretch of stretches) {
    const group = groups.get(stretch.untilMs) ?? [];
    groups.set(stretch.untilMs, group);
    group.push(stretch);
  }
  return groups;
}

const lengthOf = ({ fromMs, untilMs }: { readonly fromMs: number; readonly untilMs: number }) =>
  untilMs - fromMs;

/** The times during which a process was down: from each crash to the restart, or to the end of the run. */
function absences({ lives }: Course, process: string, endMs: number): [number, number][] {
  const own = lives.get(process) ?? [];
  return own.flatMap(({ untilMs, endedBy }, at): [number, number][] =>
    endedBy === 'crash' ? [[untilMs, own[at + 1]?.fromMs ?? endMs]] : [],
  );
}

function isUp({ lives }: Course, process: string, fromMs: number, untilMs: number): boolean {
  const own = lives.get(process) ?? [];
  // Only the last life that has begun by then can last so long.
  let [low, high] = [0, own.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((own[middle]?.fromMs ?? Infinity) <= fromMs) low = middle + 1;
    else high = middle;
  }
  const life = own[low - 1];
  return life !== undefined && (life.untilMs > untilMs || life.endedBy === 'end');
}

/** How long two processes were both up. */
function togetherMs({ lives }: Course, one: string, other: string): number {
  const others = lives.get(other) ?? [];
  let sumMs = 0;
  let at = 0;
  for (const life of lives.get(one) ?? []) {
    for (let its = others[at]; its !== undefined; its = others[++at]) {
      sumMs += Math.max(0, Math.min(life.untilMs, its.untilMs) - Math.max(life.fromMs, its.fromMs));
      if (its.untilMs > life.untilMs) break;
    }
  }
  return sumMs;
}

function samples(all: readonly number[]): Samples {
  const sorted = all.toSorted((one, other) => one - other);
  const count = sorted.length;
  const sum = sorted.reduce((one, other) => one + other, 0);
  return {
    count,
    minMs: sorted[0],
    meanMs: count === 0 ? undefined : sum / count,
    medianMs: sorted[Math.floor((count - 1) / 2)],
    maxMs: sorted.at(-1),
  };
}
