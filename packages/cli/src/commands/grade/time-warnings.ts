import type { Gradebook } from '@netsplit/grader';

/** Warns of hand-ins that the rubric's due date cannot apply to. */
export function timeWarnings({ students, rubric, isAnonymous }: Gradebook): readonly string[] {
  if (rubric.dueAt === undefined) return [];
  const untimed = students.flatMap(({ attempt }) =>
    attempt !== undefined && attempt.handIn.handedInAt === undefined ? [attempt.handIn] : [],
  );
  const warnings: string[] = [];
  if (untimed.some(({ localTime }) => localTime !== undefined)) {
    warnings.push(
      'The times of the download name no zone, so its hand-ins count as in time. Add "timeZone" to rubric.json.',
    );
  }
  // Canvas marks late hand-ins, so they need no time.
  const unknown = new Set(
    untimed.filter(
      ({ localTime, isLate, who }) =>
        localTime === undefined && isLate !== true && who?.canvasId === undefined,
    ),
  );
  // An anonymous gradebook does not say which hand-ins are of Canvas.
  if (unknown.size > 0 && !isAnonymous) {
    warnings.push(
      `Hand-ins that count as in time, because their time is unknown: ${unknown.size}. Write their times into times.csv.`,
    );
  }
  return warnings;
}
