import type { Student } from './roster.ts';
import { isGiven } from './same-person.ts';
import { keyOf, type StudentIndex } from './student-index.ts';

/** Such an id may be the number of a row, which changes when a student joins or leaves. */
const ROW_NUMBER = /^\d{1,3}$/;

/**
 * The name under which an answer about a student is kept. It is the id, unless another student may get that id.
 *
 * @param index the students of the roster, each alone
 * @param written a person's own word for the student. An email stays.
 */
export function lastingNameOf(student: Student, index: StudentIndex, written = ''): string {
  const { id, email, name } = student;
  const isOwn = (text: string | undefined): text is string =>
    isGiven(text) && index.find(text, text).length === 1;
  if (isOwn(email) && keyOf(email) === keyOf(written)) return email;
  return ROW_NUMBER.test(id) ? ([email, name].find(isOwn) ?? id) : id;
}
