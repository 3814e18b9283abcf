import type { StudentGrade } from '../gradebook/student-grade.ts';

/**
 * Why none of a student's code ran: it was refused, or could not be loaded. Undefined if it ran. Every test has this reason, so a
 * report says it once.
 */
export function whyUnrun({ attempt, tests }: StudentGrade): string | undefined {
  if (attempt?.handIn.problem !== undefined) return attempt.handIn.problem;
  const [first] = tests;
  const message = first?.verdict?.message;
  const isUnloaded = tests.every(
    ({ verdict }) =>
      (verdict?.why === 'not-loaded' || verdict?.why === 'refused') && verdict.message === message,
  );
  return isUnloaded ? message : undefined;
}

/** Tells a student how to correct code that did not run. */
export function nextStep(lab: string): string {
  return `Correct it, run "npx netsplit submit ${lab}", and hand in the archive that it makes. After the deadline, ask your instructor first.`;
}
