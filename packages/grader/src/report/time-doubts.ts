// Finds scores that rest on a doubtful time. Only the staff can tell which time is right.

import { basename } from 'node:path';
import { instantMs } from '../gradebook/instant.ts';
import { latenessOf } from '../gradebook/lateness.ts';
import { pointsText } from '../gradebook/points.ts';
import type { Rubric } from '../gradebook/rubric.ts';
import type { Attempt, StudentGrade } from '../gradebook/student-grade.ts';
import { keyOf } from '../gradebook/student-index.ts';
import { canvasUpload } from '../intake/platforms/canvas.ts';

/** The reasons to check the times of a student's hand-ins. */
export function timeDoubts(grade: StudentGrade, rubric: Rubric): readonly string[] {
  const { attempts } = grade;
  const last = grade.attempt ?? attempts.at(-1);
  if (last === undefined) return [];
  const earlier = attempts.slice(0, attempts.indexOf(last));
  return [
    unusedExtraTime(grade, rubric),
    unusedExtension(attempts),
    earlyExtension(grade, last, rubric),
    unusedLateMark(last) ?? changedTime(last, earlier, rubric) ?? missingLateMark(last),
    changedLateMark(last),
    sharedTime(last, earlier) ?? timeOfLater(last, attempts.slice(earlier.length + 1)),
    sameCodeEarlier(last, earlier),
    laterUpload(last, earlier, rubric),
  ].filter((doubt) => doubt !== undefined);
}

function unusedExtraTime(
  { student, partners, attempts }: StudentGrade,
  { opensAt }: Rubric,
): string | undefined {
  const hasMore = [student, ...partners].some(({ timeMultiplier = 1 }) => timeMultiplier > 1);
  const isLate = attempts.some(({ lateness }) => lateness.days > 0);
  return hasMore && isLate && opensAt === undefined
    ? 'counts as late, because a time multiplier needs "opensAt" in the rubric'
    : undefined;
}

function unusedExtension(attempts: readonly Attempt[]): string | undefined {
  const late = attempts.findLast(
    ({ handIn: { extendedUntil = '' }, lateness: { days, due } }) =>
      days > 0 && due !== undefined && Date.parse(extendedUntil) > due.atMs,
  );
  return (
    late &&
    `counts as late, but the table of times has an extension until ${late.handIn.extendedUntil}. To grant it, write that into the roster's column "extension"`
  );
}

/** The date may have the wrong year, or be that of an earlier assignment. */
function earlyExtension(
  { student: { extension } }: StudentGrade,
  { lateness }: Attempt,
  { dueAt = '' }: Rubric,
): string | undefined {
  if (extension?.kind !== 'until' || lateness.days === 0) return undefined;
  return (instantMs(extension.at) ?? NaN) <= (instantMs(dueAt) ?? NaN)
    ? `counts as late: the extension until ${extension.at} ends before the due date, and has no effect`
    : undefined;
}

function unusedLateMark({ handIn, lateness: { due, lateMs, days } }: Attempt): string | undefined {
  return handIn.isLate === true && due !== undefined && lateMs === undefined && days === 0
    ? 'Canvas marks it as late, but it may be within the grace or an extension, so it counts as in time. Write its time into times.csv'
    : undefined;
}

/** The same code again is no new hand-in, so the table may have the time of a later upload. */
function missingLateMark({ handIn, lateness }: Attempt): string | undefined {
  const isUnmarked = handIn.who?.canvasId !== undefined && handIn.isLate !== true;
  return isUnmarked && lateness.days > 0
    ? `counts as late by its time ${handIn.handedInAt}, but Canvas did not mark this upload as late. If the same code was uploaded again, write the first time into the table`
    : undefined;
}

function changedLateMark({
  handIn: { hasLateMarkChanged, isLate },
  lateness,
}: Attempt): string | undefined {
  return hasLateMarkChanged === true && lateness.lateMs === undefined
    ? `Canvas' downloads disagree on whether it is late. By the one that was graded last, it is ${isLate === true ? 'late' : 'in time'}`
    : undefined;
}

/** The tables of times may have changed, or lack a line. */
function changedTime(
  last: Attempt,
  earlier: readonly Attempt[],
  rubric: Rubric,
): string | undefined {
  const { handIn, lateness } = last;
  const daysAt = (time: string | undefined): number => latenessOf(time, lateness.due, rubric).days;
  // An old table gives a new hand-in the time of the one before.
  const taken = new Set(earlier.map((one) => one.handIn.handedInAt));
  const before = handIn.listedTimes?.find(
    (time) => !taken.has(time) && daysAt(time) < lateness.days,
  );
  if (before !== undefined)
    return `an earlier table gave this hand-in the time ${before}. If the same code was handed in again, write that time into the table`;
  const wasLate = [...earlier, last].some(
    (one) =>
      one.lateness.days > 0 || daysAt(one.handIn.handedInAt ?? one.handIn.listedTimes?.at(-1)) > 0,
  );
  return handIn.handedInAt === undefined && lateness.days === 0 && wasLate
    ? 'counts as in time because its time is unknown, but this or an earlier hand-in was late'
    : undefined;
}

function sharedTime(
  { handIn, lateness }: Attempt,
  earlier: readonly Attempt[],
): string | undefined {
  const { handedInAt, submission } = handIn;
  const isShared = earlier.some(
    ({ handIn: other }) =>
      other.listedTimes?.includes(handedInAt ?? '') === true &&
      other.handedInAt === handedInAt &&
      other.submission !== submission,
  );
  return isShared && lateness.due !== undefined
    ? `a table gave the time ${handedInAt} to this hand-in and to an earlier one with other code. The table may be older than the last download`
    : undefined;
}

/** The best hand-in need not be the latest. */
function timeOfLater({ handIn, lateness }: Attempt, later: readonly Attempt[]): string | undefined {
  const { handedInAt = '', submission, listedTimes = [] } = handIn;
  const isShared = later.some(
    ({ handIn: other }) => other.handedInAt === handedInAt && other.submission !== submission,
  );
  return isShared && listedTimes.includes(handedInAt) && lateness.days > 0
    ? `counts as late, but a table gave the time ${handedInAt} to this hand-in and to a later one with other code. Write its own time into times.csv, with the column "attempt"`
    : undefined;
}

function sameCodeEarlier(last: Attempt, earlier: readonly Attempt[]): string | undefined {
  const same = earlier.find(
    ({ handIn, lateness }) =>
      handIn.submission === last.handIn.submission && lateness.days < last.lateness.days,
  );
  return same !== undefined && last.isCounted && same.points > last.points
    ? `counts as late, but hand-in ${earlier.indexOf(same) + 1} has the same code, and would earn ${pointsText(same.points)}`
    : undefined;
}

/** An older download of Canvas was graded after a newer one. */
function laterUpload(
  last: Attempt,
  earlier: readonly Attempt[],
  { counts }: Rubric,
): string | undefined {
  const uploadOf = ({ handIn: { who, path } }: Attempt): number =>
    (who?.canvasId === undefined ? undefined : canvasUpload(basename(path))) ?? Number.NaN;
  const later = earlier.findLast(
    (one) => uploadOf(one) > uploadOf(last) && one.points !== last.points,
  );
  return later !== undefined && counts === 'last' && last.handIn.handedInAt === undefined
    ? `hand-in ${earlier.indexOf(later) + 1} is a later upload on Canvas than the one that counts, and would earn ${pointsText(later.points)}. Write their times into times.csv`
    : undefined;
}

/** Each name counts its own attempts, so only times tell the order of hand-ins under several names. */
export function guessedOrder({ attempts, attempt: last }: StudentGrade): string | undefined {
  if (last === undefined) return undefined;
  const isTimed = ({ handIn }: Attempt): boolean =>
    (handIn.handedInAt ?? handIn.localTime) !== undefined;
  const latestOfName = new Map(
    attempts
      .filter(({ handIn, lateness }) => handIn.submission !== '' && !lateness.isClosed)
      .map((one) => [keyOf(one.handIn.student), one]),
  );
  const rival = latestOfName
    .values()
    .find((one) => one.points > last.points && !(isTimed(one) && isTimed(last)));
  return (
    rival &&
    `the hand-in named ${last.handIn.student} counts as the latest, but times are missing, and ${rival.handIn.student} would earn ${pointsText(rival.points)}. Write their times into times.csv`
  );
}
