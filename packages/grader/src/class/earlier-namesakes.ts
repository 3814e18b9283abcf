// Brightspace gives a personal name, and a number that no roster has. That number is the same in each assignment, so a round
// learns from the earlier ones of any lab which students share a name.

import type { Student } from '../gradebook/roster.ts';
import { isSamePerson, PersonIndex } from '../gradebook/same-person.ts';
import { alone, StudentIndex } from '../gradebook/student-index.ts';
import { type HandIn, isAnswered } from './records.ts';
import { rememberStudents, seenStudents } from './seen-students.ts';
import type { KeptRound } from './kept.ts';
import type { ClassStore } from './store.ts';

/**
 * Takes over the answers that told namesakes apart, and the lines of namesakes who have left since. Marks a hand-in
 * whose student had another number.
 *
 * @param earlier the earlier rounds, the newest last
 */
export async function takeOverNamesakes(
  store: ClassStore,
  round: KeptRound,
  earlier: readonly KeptRound[],
): Promise<void> {
  const open = (await store.handIns(round)).filter(
    (handIn) => handIn.who?.brightspaceId !== undefined && !isAnswered(handIn),
  );
  if (open.length === 0 || earlier.length === 0) return;
  const own = await seenStudents(store, round);
  const [known, today] = [new PersonIndex(own), indexOf(own)];
  const answers = new Map<string, string | undefined>();
  const numbers = new Map<Student, Set<string>>();
  for (const one of earlier) {
    const handIns = await store.handIns(one);
    for (const { student, belongsTo } of handIns.filter(isAnswered))
      answers.set(student, belongsTo);
    const then = indexOf(await seenStudents(store, one));
    for (const handIn of handIns) {
      const number = handIn.who?.brightspaceId;
      if (number === undefined) continue;
      // Classes that share a database may give one id to different students, so the name must fit today, too.
      const same = namedBy(handIn, then).flatMap((old) => known.linesOf(old));
      const named = namedBy(handIn, today).flatMap((line) => known.linesOf(line));
      for (const line of named.filter((candidate) => same.includes(candidate)))
        numbers.set(line, (numbers.get(line) ?? new Set<string>()).add(number));
    }
    const left = open
      .flatMap((handIn) => namesakesOf(handIn, then))
      .filter((line) => known.linesOf(line).length === 0);
    if (left.length > 0) await rememberStudents(store, round, left);
  }
  for (const handIn of open) {
    const answer = answers.get(handIn.student);
    // Other answers, such as a partner or nobody, are about one assignment.
    const fitting = today.ownersOf(handIn);
    if (answer !== undefined && today.byIdentifier(answer).some((line) => fitting.includes(line))) {
      await store.assign(round, handIn.student, answer);
      continue;
    }
    const hadOtherNumber = namedBy(handIn, today)
      .flatMap((line) => known.linesOf(line))
      .flatMap((line) => [...(numbers.get(line) ?? [])])
      .some((number) => number !== handIn.who?.brightspaceId);
    if (hadOtherNumber && handIn.hadOtherNumber !== true) await store.markOtherNumber(handIn);
  }
}

/** The lines with the personal name of a hand-in. The file of a group has the group's name and number, and fits none. */
function namedBy({ who }: HandIn, index: StudentIndex): readonly Student[] {
  return who?.name === undefined ? [] : index.byName(who.name).flat();
}

const indexOf = (lines: readonly Student[]): StudentIndex =>
  new StudentIndex(lines.map((line) => [alone(line)]));

/** The lines that a hand-in fits, if they are of several people. */
function namesakesOf(handIn: HandIn, index: StudentIndex): readonly Student[] {
  const lines = index.ownersOf(handIn).flat();
  const [first] = lines;
  return first !== undefined && lines.some((line) => !isSamePerson(line, first)) ? lines : [];
}
