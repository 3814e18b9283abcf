import { DAY_MS, instantMs, MINUTE_MS, durationText } from './instant.ts';
import { points } from './points.ts';
import type { Extension, Student } from './roster.ts';
import type { LatePolicy, Rubric } from './rubric.ts';

/** A student's due date, with the reasons if it differs from the common one. */
export interface Due {
  readonly atMs: number;
  readonly why: readonly string[];
}

/** The lateness of a hand-in. */
export interface Lateness {
  readonly due: Due | undefined;
  /** Undefined if the time of the hand-in or the due date is unknown. */
  readonly lateMs: number | undefined;
  /** Days that have begun after the due date; 0 within the grace. */
  readonly days: number;
  /** Too late to count at all. */
  readonly isClosed: boolean;
}

/**
 * The due date of a party: the latest date of its members. A time multiplier stretches the time from the opening. An
 * extension adds to that, or takes its place.
 *
 * @returns undefined if the rubric has no date
 */
export function dueFor(members: readonly Student[], rubric: Rubric): Due | undefined {
  const all = members.flatMap((member) => dueOf(member, rubric) ?? []);
  const [latest] = all.toSorted((one, other) => other.atMs - one.atMs);
  // All members read the reason, and a partner's accommodation is private.
  const isShared = members.length > 1 && latest !== undefined && latest.why.length > 0;
  return isShared ? { ...latest, why: ['the group has more time'] } : latest;
}

function dueOf(student: Student, { opensAt, dueAt }: Rubric): Due | undefined {
  const dueMs = dueAt === undefined ? undefined : instantMs(dueAt);
  if (dueMs === undefined) return undefined;
  const opensMs = opensAt === undefined ? undefined : instantMs(opensAt);
  const why: string[] = [];
  let atMs = dueMs;
  const { timeMultiplier = 1, extension } = student;
  if (opensMs !== undefined && timeMultiplier !== 1) {
    atMs = opensMs + (dueMs - opensMs) * timeMultiplier;
    why.push(`${timeMultiplier} times the time`);
  }
  if (extension !== undefined && withExtension(atMs, extension) !== atMs) {
    atMs = withExtension(atMs, extension);
    why.push(
      extension.kind === 'longer'
        ? `an extension of ${durationText(extension.ms)}`
        : 'an extension',
    );
  }
  return { atMs, why };
}

function withExtension(atMs: number, extension: Extension): number {
  return extension.kind === 'longer'
    ? atMs + extension.ms
    : Math.max(atMs, instantMs(extension.at) ?? atMs);
}

/**
 * Computes how late a hand-in is.
 *
 * @param isCalledLate the platform marks the hand-in as late without a time: it counts as one day late
 */
export function latenessOf(
  handedInAt: string | undefined,
  due: Due | undefined,
  { graceMinutes, closesAfterDays }: Rubric,
  isCalledLate = false,
): Lateness {
  const handedInMs = handedInAt === undefined ? Number.NaN : Date.parse(handedInAt);
  if (due === undefined || Number.isNaN(handedInMs)) {
    // The platform does not know the rubric's grace, nor an extension on the roster.
    const isLate = isCalledLate && graceMinutes === 0 && due?.why.length === 0;
    return {
      due,
      lateMs: undefined,
      days: isLate ? 1 : 0,
      isClosed: isLate && closesAfterDays === 0,
    };
  }
  const lateMs = Math.max(0, handedInMs - due.atMs);
  const isLate = lateMs > graceMinutes * MINUTE_MS;
  return {
    due,
    lateMs,
    days: isLate ? Math.ceil(lateMs / DAY_MS) : 0,
    isClosed:
      closesAfterDays !== undefined && lateMs > closesAfterDays * DAY_MS + graceMinutes * MINUTE_MS,
  };
}

/** The cost of being late. */
export interface Penalty {
  /** At most 0. */
  readonly points: number;
  /** Days taken from the student's allowance. */
  readonly lateDaysUsed: number;
  /** Undefined for a hand-in that is in time. */
  readonly why: string | undefined;
}

/** Computes the penalty for late days. `usedBefore` are the late days of earlier rounds. */
export function penaltyFor(
  days: number,
  earned: number,
  policy: LatePolicy | undefined,
  usedBefore: number,
): Penalty {
  const late = `Handed in late: ${days} ${days === 1 ? 'day' : 'days'} begun`;
  if (days === 0) return { points: 0, lateDaysUsed: 0, why: undefined };
  if (policy === undefined)
    return { points: 0, lateDaysUsed: 0, why: `${late}, which costs nothing` };
  if (policy.kind === 'percent') {
    const percent = Math.min(100, policy.atMostPercent, days * policy.percentADay);
    return {
      points: deduction(earned, percent),
      lateDaysUsed: 0,
      why: `${late}, ${policy.percentADay}% a day${percent < days * policy.percentADay ? `, at most ${percent}%` : ''}`,
    };
  }
  const left = Math.max(0, Math.floor(policy.allowance - usedBefore));
  const covered = Math.min(days, left);
  const beyond = days - covered;
  const percent = Math.min(100, beyond * policy.percentADayBeyond);
  const lateDaysText =
    left === 0
      ? 'no late day is left'
      : `${covered} of ${left} late ${left === 1 ? 'day' : 'days'} left ${covered === 1 ? 'is' : 'are'} used`;
  return {
    points: deduction(earned, percent),
    lateDaysUsed: covered,
    why:
      beyond === 0
        ? `${late}; ${lateDaysText}`
        : `${late}; ${lateDaysText}, and ${beyond} beyond ${beyond === 1 ? 'costs' : 'cost'} ${percent}%`,
  };
}

function deduction(earned: number, percent: number): number {
  // Avoid −0, which would be printed.
  return earned > 0 && percent > 0 ? -points((earned * percent) / 100) : 0;
}
