import { nearest } from '@netsplit/course';
import type { HandIn, KeptRound, Student } from '@netsplit/grader';
import { InputError } from '../../errors.ts';

const MOST_OFFERED = 5;

/**
 * Finds a student by any name that the roster has: id, email, login, number or name.
 *
 * @throws {InputError} for a name that nobody has, or that several share
 */
export async function studentNamed(
  name: string,
  { round }: KeptRound,
  handIns: readonly HandIn[],
  roster: readonly Student[] | undefined,
): Promise<Student> {
  const { studentsNamed } = await import('@netsplit/grader');
  const [student, other] = studentsNamed(name, handIns, roster);
  if (student !== undefined && other === undefined) return student;
  if (other !== undefined) {
    throw new InputError(
      `${name} is a group.`,
      `Name one of its students, as ${student?.id} or ${other.id}.`,
    );
  }
  const known = roster?.map(({ id }) => id) ?? handIns.map((one) => one.student);
  const words = name.toLowerCase().split(/[\s,]+/);
  const namesakes = (roster ?? [])
    .filter((one) => words.every((word) => one.name.toLowerCase().includes(word)))
    .slice(0, MOST_OFFERED)
    .map((one) => `${one.id} (${one.name})`);
  const meant = namesakes.length > 0 ? namesakes.join(' or ') : nearest(name, known);
  throw new InputError(
    roster === undefined
      ? `Round ${round.name} has no hand-in of ${name}.`
      : `${name} does not identify one student of the roster.`,
    meant !== undefined
      ? `Did you mean ${meant}?`
      : roster === undefined
        ? 'No roster was read. To use its names, add --out or --roster.'
        : undefined,
  );
}
