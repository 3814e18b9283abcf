import { createHmac } from 'node:crypto';
import type { HandIn } from '../class/records.ts';
import type { Gradebook } from './gradebook.ts';
import type { StudentGrade } from './student-grade.ts';
import { keyOf } from './name-search.ts';
import { platformStudentOf, type Redact, redactor } from './redaction.ts';
import type { Student } from './roster.ts';
import type { Comment, Rulings } from './rulings.ts';

/** Without letters and digits that look alike. */
const LETTERS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const LENGTH = 8;
/** The roster no longer has the address of a student who has left. */
const EMAIL = /(?<![\w.+-])[\w.+-]+@(?:[\w-]+\.)+\p{L}{2,}/gu;

/**
 * A student's pseudonym. The same secret gives the same pseudonym; without the secret it cannot be traced back,
 * not even with the roster.
 *
 * @example
 * pseudonymOf(secret, 'ada'); // 'Student 7K3Q-9XM2'
 */
export function pseudonymOf(secret: string, id: string): string {
  const digest = createHmac('sha256', secret).update(id.trim().toLowerCase()).digest();
  const letters = [...digest.subarray(0, LENGTH)].map((byte) => LETTERS[byte % LETTERS.length]);
  return `Student ${letters.slice(0, 4).join('')}-${letters.slice(4).join('')}`;
}

/**
 * Replaces the names of students, groups and files in a gradebook, also in comments. Sections stay.
 *
 * @param secret the same secret gives the same pseudonyms; without it nobody can trace them back
 * @param seen the students of earlier rosters, whose names are replaced, too
 */
export function anonymised(
  book: Gradebook,
  secret: string,
  seen: readonly Student[] = [],
): Gradebook {
  const known = book.students.map(({ student }) => student);
  const strangers = book.unclaimed.flatMap(({ handIn }) => platformStudentOf(handIn));
  // Of equal spellings the last one counts, and that is the roster's.
  const redactNames = redactor([...strangers, ...seen, ...known], (id) => pseudonymOf(secret, id));
  const redactAll: Redact = (text) => redactNames(text).replace(EMAIL, '[email]');
  // The name of a student who has left may be unknown, so a text about that student is left out.
  const ids = new Set(book.students.map(({ student }) => keyOf(student.id)));
  const isListed = ({ student }: { readonly student: string }): boolean => ids.has(keyOf(student));
  const anonymousRulings = ({ voided, overrides, comments }: Rulings): Rulings => ({
    voided: new Map(
      [...voided].map(
        ([test, voidedTest]) => [test, { ...voidedTest, why: redactAll(voidedTest.why) }] as const,
      ),
    ),
    overrides: overrides.filter(isListed).map((override) => ({
      ...override,
      student: pseudonymOf(secret, override.student),
      why: redactAll(override.why),
    })),
    comments: comments
      .filter(isListed)
      .map((comment) => anonymousComment(comment, secret, redactAll)),
  });
  return {
    ...book,
    // In the order of the roster, the places would tell the names.
    students: book.students
      .map((grade) => anonymousGrade(grade, secret, redactAll))
      .sort((one, other) => (one.student.id < other.student.id ? -1 : 1)),
    unclaimed: book.unclaimed.map((entry) => ({
      ...entry,
      // The reason why a hand-in waits may have ids, numbers and names.
      why: entry.isDecided ? entry.why : 'its student is unknown',
      handIn: anonymousHandIn(entry.handIn, pseudonymOf(secret, entry.handIn.student), redactAll),
    })),
    unusedTimes: (book.unusedTimes ?? []).map((time) => ({
      ...time,
      name: pseudonymOf(secret, time.name),
    })),
    rulings: anonymousRulings(book.rulings),
    stranded: [],
    isAnonymous: true,
  };
}

function anonymousGrade(grade: StudentGrade, secret: string, redactAll: Redact): StudentGrade {
  // Replace only the student's own names: another student's name may be an ordinary word in a message.
  const uploaders = grade.attempts.flatMap(({ handIn }) => platformStudentOf(handIn));
  const redact = redactor([...uploaders, grade.student, ...grade.partners], (id) =>
    pseudonymOf(secret, id),
  );
  const anonymousStudent = ({ id, section }: Student): Student => {
    const name = pseudonymOf(secret, id);
    return { id: name, name, ...(section === undefined ? {} : { section }) };
  };
  const student = anonymousStudent(grade.student);
  const attempts = grade.attempts.map((attempt) => ({
    ...attempt,
    handIn: anonymousHandIn(attempt.handIn, student.id, redact),
  }));
  return {
    ...grade,
    student,
    partners: grade.partners.map(anonymousStudent),
    attempts,
    attempt: attempts.find(({ isCounted }) => isCounted),
    lines: grade.lines.map((line) => ({
      ...line,
      text:
        line.kind === 'override' || line.kind === 'voided'
          ? redactAll(line.text)
          : redact(line.text),
    })),
    tests: grade.tests.map((test) => ({
      ...test,
      because: test.because === undefined ? undefined : redactAll(test.because),
      verdict: test.verdict && {
        ...test.verdict,
        message: redact(test.verdict.message),
        ...(test.verdict.detail === undefined ? {} : { detail: redact(test.verdict.detail) }),
        ...(test.verdict.place === undefined ? {} : { place: redact(test.verdict.place) }),
      },
    })),
    comments: grade.comments.map((comment) => anonymousComment(comment, secret, redactAll)),
  };
}

function anonymousHandIn(handIn: HandIn, student: string, redact: Redact): HandIn {
  const {
    problem,
    who: _who,
    belongsTo: _belongsTo,
    files: _files,
    passedOver: _passedOver,
    ...rest
  } = handIn;
  return { ...rest, student, path: '', ...(problem && { problem: redact(problem) }) };
}

function anonymousComment(comment: Comment, secret: string, redactAll: Redact): Comment {
  return {
    ...comment,
    student: pseudonymOf(secret, comment.student),
    text: redactAll(comment.text),
  };
}
