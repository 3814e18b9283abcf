import type { Gradebook } from '../gradebook/gradebook.ts';
import { pointsText } from '../gradebook/points.ts';
import type { Student } from '../gradebook/roster.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { commentsText } from './comments.ts';
import { csvLine, isFormula } from './csv.ts';
import { scoreSteps } from './score-steps.ts';
import { whyNoScore } from './imported-score.ts';
import { whyUnrunInOneLine } from './unrun.ts';

/** A column that Moodle can find a student by. */
interface Key {
  readonly title: string;
  readonly of: (student: Student) => string | undefined;
}

const KEYS: readonly Key[] = [
  { title: 'Email address', of: ({ email }) => email },
  { title: 'ID number', of: ({ moodleId }) => moodleId },
  { title: 'Username', of: ({ login }) => login },
];

/** For a roster without ID numbers: its own ids may be Moodle's ID numbers. */
const OWN_ID: Key = { title: 'ID number', of: ({ id }) => id };

/** The rows of an import file, and the students who cannot have one. */
interface MoodleRows {
  /** Every row has a value in each of them. */
  readonly keys: readonly Key[];
  readonly grades: readonly StudentGrade[];
  readonly leftOut: readonly { readonly student: Student; readonly why: string }[];
}

/**
 * A gradebook as Moodle's "Import CSV" takes it. Map "Email address", or another of the first columns, to the student, and the last
 * two to the grade and its feedback.
 *
 * Moodle imports nothing if one row lacks the student: each row has all columns, and `moodleRows` names the students without a row.
 *
 * @see https://docs.moodle.org/en/Grade_import
 */
export function moodleCsv(book: Gradebook, assignment: string = book.round.name): string {
  const { keys, grades } = moodleRows(book);
  const titles = keys.map(({ title }) => title);
  const head = [...titles, 'Full name', assignment, `${assignment} (feedback)`];
  const rows = grades.map((grade) => [
    ...keys.map((key) => key.of(grade.student) ?? ''),
    grade.student.name,
    grade.points,
    feedbackOf(grade),
  ]);
  return [head, ...rows].map(csvLine).join('');
}

export function moodleRows({
  students,
  rubric,
}: Pick<Gradebook, 'students' | 'rubric'>): MoodleRows {
  const final = students.filter((grade) => whyNoScore(grade, rubric) === undefined);
  const found = KEYS.map((key) => ({ key, having: uniquelyNamed(final, key) }));
  const most = Math.max(0, ...found.map(({ having }) => having.size));
  if (most === 0)
    found.splice(0, found.length, { key: OWN_ID, having: uniquelyNamed(final, OWN_ID) });
  const best = found.find(({ having }) => having.size >= most) ?? found[0];
  const chosen = best?.having ?? new Set<StudentGrade>();
  // The own ids get a column, but choose no rows: Moodle may not know them.
  if (most > 0 && students.every(({ student }) => student.moodleId === undefined))
    found.push({ key: OWN_ID, having: uniquelyNamed(final, OWN_ID) });
  const grades = final.filter((grade) => chosen.has(grade));
  return {
    keys: found
      .filter(({ having }) => grades.every((grade) => having.has(grade)))
      .map(({ key }) => key),
    grades,
    leftOut: final
      .filter((grade) => !chosen.has(grade))
      .map(({ student }) => ({ student, why: whyWithout(student, best?.key ?? OWN_ID) })),
  };
}

/** The students whose value in a column no other student has. */
function uniquelyNamed(grades: readonly StudentGrade[], { of }: Key): ReadonlySet<StudentGrade> {
  const byValue = new Map<string, StudentGrade[]>();
  for (const grade of grades) {
    const value = of(grade.student)?.toLowerCase() ?? '';
    // `csvLine` puts an apostrophe before a formula, so Moodle would not find the value.
    if (value === '' || isFormula(value)) continue;
    byValue.set(value, [...(byValue.get(value) ?? []), grade]);
  }
  return new Set([...byValue.values()].filter(({ length }) => length === 1).flat());
}

function whyWithout(student: Student, { title, of }: Key): string {
  const name = title === 'Email address' ? 'email address' : title;
  const value = of(student) ?? '';
  if (value === '') return `the roster has no ${name}`;
  return isFormula(value)
    ? `a spreadsheet would run the ${name} ${value}`
    : `others have the ${name} ${value}, too`;
}

/** Begins with the score, so that no comment can begin a formula. Moodle shows feedback as HTML. */
function feedbackOf(grade: StudentGrade): string {
  const steps = scoreSteps(grade)
    .split('\n')
    .map((line) => line.trim());
  // The steps already say why a hand-in could not be read. An excerpt of code would lose its alignment in HTML.
  const unloaded =
    grade.attempt?.handIn.problem === undefined ? whyUnrunInOneLine(grade) : undefined;
  return [
    `${pointsText(grade.points)} of ${pointsText(grade.worth)} points`,
    ...grade.comments.map((comment) => commentsText({ ...grade, comments: [comment] })),
    ...(unloaded === undefined ? [] : [unloaded]),
    ...steps,
  ]
    .join('\n')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
