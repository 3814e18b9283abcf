import type { StudentGrade } from '../gradebook/student-grade.ts';
import { points, sumOf } from '../gradebook/points.ts';
import { passedOverWarning } from '../intake/passed-over.ts';
import { commentsText } from './comments.ts';
import { scoreSteps } from './score-steps.ts';
import { type ReportedTest, reportedTests } from './reported-test.ts';
import { stepForOtherVariant, whyUnrun } from './unrun.ts';

export interface GradescopeOptions {
  /** Adds a leaderboard, where students appear under names that they choose. */
  readonly leaderboard?: boolean;
  /** Leaves out the entries for the staff, which only Gradescope hides from students. */
  readonly isForStudent?: boolean;
}

/** How a test shows on Gradescope. */
type Visibility = 'visible' | 'hidden' | 'after_published';

const SECRET_SCORE =
  'There are hidden tests, so the score is shown when the grades are published. The points beside each test are those before lateness and the rules of its part.';

/**
 * `results.json` of a Gradescope autograder.
 *
 * A student could read off the total whether hidden tests pass. So hidden tests and the steps of the score are shown once the staff
 * publish the grades: until then Gradescope shows no total. The titles and messages of hidden tests stand in entries of their own,
 * which only the staff see.
 *
 * @see https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
export function gradescopeResults(
  grade: StudentGrade,
  { leaderboard = false, isForStudent = false }: GradescopeOptions = {},
): string {
  const forStaff = reportedTests(grade, isForStudent ? 'student' : 'staff');
  const isSecret = forStaff.some(({ isHidden }) => isHidden);
  const tests = reportedTests(isSecret ? beforeRulesOfParts(grade) : grade, 'student');
  const doubt = passedOverWarning(grade.attempt?.handIn.passedOver);
  const isFailing = tests.some(({ isHidden, status }) => !isHidden && status !== 'passed');
  const steps = scoreSteps(grade);
  const comments = commentsText(grade);
  const unrun = whyUnrun(grade);
  const open = tests.filter(({ isHidden }) => !isHidden);
  // The same reason on every test would bury its line.
  const withShortMessage = (test: ReportedTest): ReportedTest =>
    unrun === undefined ? test : { ...test, message: 'The code could not be run.' };
  const results = {
    score: grade.points,
    execution_time: points(tests.reduce((sum, { seconds }) => sum + seconds, 0)),
    output: [
      unrun === undefined
        ? []
        : [unrun, stepForOtherVariant(grade) ?? 'Correct it, and submit again.'],
      doubt !== undefined && isFailing ? [`Check your files: ${doubt}.`] : [],
      isSecret ? SECRET_SCORE : steps,
    ]
      .flat()
      .join('\n\n'),
    output_format: 'text',
    visibility: 'visible',
    stdout_visibility: 'hidden',
    extra_data: {
      worth: grade.worth,
      waiting: grade.waiting,
      submission: grade.attempt?.handIn.submission ?? '',
      late_days: grade.attempt?.lateness.days ?? 0,
      unsafe: grade.isUnsafe,
    },
    tests: [
      ...tests.map((test, at) => testOf(withShortMessage(test), forStaff[at] ?? test)),
      ...(isSecret ? [noteOf('How the score came about', steps, 'after_published')] : []),
      ...(comments === '' ? [] : [noteOf('Comments', comments, 'after_published')]),
      ...forStaff.flatMap((test, at) => {
        const text = `${outputOf(test)}\n${grade.tests[at]?.verdict?.detail ?? ''}`.trim();
        return test.isHidden && !isForStudent
          ? [noteOf(`For the staff: ${test.name}`, text, 'hidden')]
          : [];
      }),
    ],
    ...(leaderboard && {
      leaderboard: [
        // The leaderboard is public at once, so it leaves hidden tests out.
        {
          name: 'Points',
          value: isSecret ? sumOf(open.map(({ earned }) => earned)) : grade.points,
          order: 'desc',
        },
        {
          name: 'Tests passed',
          value: open.filter(({ status }) => status === 'passed').length,
          order: 'desc',
        },
      ],
    }),
  };
  return `${JSON.stringify(results, undefined, 2)}\n`;
}

/** Points that a rule of a part withholds would tell whether its hidden tests pass. */
function beforeRulesOfParts(grade: StudentGrade): StudentGrade {
  const tests = grade.tests.map((score) =>
    score.isWithheld === true && !score.test.isHidden
      ? { ...score, earned: score.points, because: undefined }
      : score,
  );
  return { ...grade, tests };
}

/** @param forStaff the same test with its id: Gradescope keeps `extra_data`, and shows it to nobody */
function testOf(test: ReportedTest, forStaff: ReportedTest): object {
  return {
    score: test.earned,
    max_score: test.points,
    status: test.status === 'passed' ? 'passed' : 'failed',
    name: test.name,
    number: test.number,
    output: outputOf(test),
    output_format: 'text',
    tags: [`part ${test.part}`, ...(test.isExtra ? ['extra credit'] : [])],
    visibility: visibilityOf(test),
    extra_data: {
      id: forStaff.id,
      why: forStaff.why ?? null,
      fingerprint: forStaff.fingerprint,
    },
  };
}

/** A hidden test without points needs no entry that students see. */
function visibilityOf({ isHidden, points: worth }: ReportedTest): Visibility {
  if (!isHidden) return 'visible';
  return worth > 0 ? 'after_published' : 'hidden';
}

/** An entry in the list of tests that gives no points. */
function noteOf(name: string, output: string, visibility: Visibility): object {
  return { name, output, output_format: 'text', visibility };
}

function outputOf({ message, place }: ReportedTest): string {
  return [message, place === undefined ? '' : `At ${place}`]
    .filter((text) => text !== '')
    .join('\n');
}
