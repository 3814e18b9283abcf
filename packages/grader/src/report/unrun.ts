import { isOfOtherVariant } from '../gradebook/other-variant.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { isVariantProblem } from '../intake/variant.ts';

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

/** The first line of {@link whyUnrun}, and the error of the compiler or interpreter if that stands below. */
export function whyUnrunInOneLine(grade: StudentGrade): string | undefined {
  const problem = whyUnrun(grade);
  if (problem === undefined) return undefined;
  const [first = '', ...rest] = problem.split('\n').map((line) => line.trim());
  const cause = first.endsWith(':')
    ? (rest.find((line) => /^\S*error\b|^\S+:\d+:\d+: /i.test(line)) ?? rest[0])
    : rest.findLast((line) => /^([\w.]+Error|panic): /.test(line));
  return cause === undefined ? first : `${first} ${placeOf(cause, rest)}${cause}`;
}

/** A frame of Python in the student's files. The jail has them in `/program`. */
const OWN_FRAME = /^File "(?:\/program\/|(?![/<]))(?!netsplit\.py")/;

/** The file and line of an error, as a prefix. Rust names them below the error, Python in a frame above, and Go in the error itself. */
function placeOf(error: string, lines: readonly string[]): string {
  const at = lines.indexOf(error);
  const frame = lines.slice(0, at).findLast((line) => OWN_FRAME.test(line)) ?? '';
  const place =
    /^--> ([^\s:]+):(\d+):/.exec(lines[at + 1] ?? '') ?? /([^"/]+)", line (\d+)/.exec(frame);
  return place === null ? '' : `${place[1]}:${place[2]}: `;
}

/** The next step for a hand-in of another variant, whose code may be right. Undefined for any other hand-in. */
export function stepForOtherVariant(grade: StudentGrade): string | undefined {
  if (!isVariantProblem(grade.attempt?.handIn.problem)) return undefined;
  return isOfOtherVariant(grade)
    ? 'Ask your instructor: the staff may have graded with the wrong copy of the course.'
    : 'The staff have set your points.';
}

/** Tells a student how to correct code that did not run. */
export function nextStep(lab: string): string {
  return `Correct it, run "npx netsplit submit ${lab}", and hand in the archive that it makes. After the deadline, ask your instructor first.`;
}
