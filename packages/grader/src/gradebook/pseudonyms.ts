import { createHmac } from 'node:crypto';
import type { HandIn } from '../class/records.ts';
import type { Unclaimed } from './attribution.ts';
import type { Gradebook } from './gradebook.ts';
import type { StudentGrade } from './student-grade.ts';
import type { Student } from './roster.ts';
import type { Comment, Rulings } from './rulings.ts';

/** Without letters and digits that look alike. */
const LETTERS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const LENGTH = 8;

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
 */
export function anonymised(book: Gradebook, secret: string): Gradebook {
  const redactAll = redactor(
    // Of equal spellings the last one counts, and that is the roster's.
    [...book.unclaimed.flatMap(platformStudentOf), ...book.students.map(({ student }) => student)],
    secret,
  );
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
      handIn: anonymousHandIn(entry.handIn, pseudonymOf(secret, entry.handIn.student), redactAll),
    })),
    unusedTimes: (book.unusedTimes ?? []).map((time) => ({
      ...time,
      name: pseudonymOf(secret, time.name),
    })),
    rulings: anonymousRulings(book.rulings),
    isAnonymous: true,
  };
}

/** The student of a hand-in that is on no roster, as far as the platform names one. */
function platformStudentOf({ handIn: { student, who } }: Unclaimed): Student[] {
  if (who === undefined) return [];
  const { name = student, email, github, sid: sisId } = who;
  return [
    {
      id: student,
      name,
      ...(email && { email }),
      ...(github && { github }),
      ...(sisId && { sisId }),
    },
  ];
}

type Redact = (text: string) => string;

function anonymousGrade(grade: StudentGrade, secret: string, redactAll: Redact): StudentGrade {
  // Replace only the student's own names: another student's name may be an ordinary word in a message.
  const redact = redactor([grade.student, ...grade.partners], secret);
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

const BETWEEN_WORDS = /[\s_,]+/g;

/** Replaces names that are whole words with pseudonyms, also in capitals, and as names of files spell them: `li_wu`. */
function redactor(students: readonly Student[], secret: string): Redact {
  const names = new Map<string, string>();
  const spellings = new Set<string>();
  for (const student of students) {
    const { id, name, email, login, github, group } = student;
    const pseudonym = pseudonymOf(secret, id);
    const words = name.split(BETWEEN_WORDS);
    const turned = words.toReversed().join(' ');
    for (const spelling of [id, name, turned, ...words, email, login, github, group]) {
      // Names of two letters are often ordinary words.
      if (spelling === undefined || keyOf(spelling).length <= 2) continue;
      const isOfGroup = spelling === group && spelling !== id;
      names.set(keyOf(spelling), isOfGroup ? (names.get(keyOf(spelling)) ?? '[group]') : pseudonym);
      spellings.add(spelling.trim());
    }
  }
  if (names.size === 0) return (text) => text;
  const longestFirst = [...spellings].toSorted((one, other) => other.length - one.length);
  const escaped = longestFirst.map((name) =>
    name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(BETWEEN_WORDS, BETWEEN_WORDS.source),
  );
  const any = new RegExp(`(?<![\\p{L}\\p{N}])(?:${escaped.join('|')})(?![\\p{L}\\p{N}])`, 'giu');
  const redactNumbers = numberRedactor(students, secret);
  return (text) =>
    redactNumbers(
      text.replace(any, (found, at: number) => {
        const isName = spellings.has(found) || !isOrdinaryWord(text, at, at + found.length);
        return isName ? (names.get(keyOf(found)) ?? 'a student') : found;
      }),
    );
}

/** A shorter number is more likely a time or a limit in the code. */
const STUDENT_NUMBER = /\d{6,}/g;

/** Replaces the numbers in a student's identifiers, with or without letters beside them: `s1234567`, `1234567`. */
function numberRedactor(students: readonly Student[], secret: string): Redact {
  const pseudonyms = new Map(
    students.flatMap(({ id, email, login, sisId, canvasId, moodleId }) => {
      const numbers = [id, email, login, sisId, canvasId, moodleId].join(' ').match(STUDENT_NUMBER);
      return (numbers ?? []).map((number) => [number, pseudonymOf(secret, id)] as const);
    }),
  );
  return (text) => text.replace(STUDENT_NUMBER, (number) => pseudonyms.get(number) ?? number);
}

function keyOf(name: string): string {
  return name.toLowerCase().replace(BETWEEN_WORDS, ' ').trim();
}

/** One word in small letters, such as "may" or "long", is no name unless it is part of a file's. */
function isOrdinaryWord(text: string, from: number, to: number): boolean {
  const isInFileName =
    /[_/]/.test(text.charAt(from - 1)) || /^(_|\.\w)/.test(text.slice(to, to + 2));
  return /^\p{Ll}+$/u.test(text.slice(from, to)) && !isInFileName;
}
