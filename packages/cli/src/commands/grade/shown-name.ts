import type { Gradebook, Student } from '@netsplit/grader';

/** A student's name, with the id if a classmate has the same name. */
export function shownName(student: Student, { students }: Gradebook): string {
  const hasNamesake = students.some(
    (other) => other.student.name === student.name && other.student.id !== student.id,
  );
  return hasNamesake ? `${student.name} (${student.id})` : student.name;
}
