// A person names the student of a hand-in once. Later rounds of the same lab use that answer, and the rosters of that time.

import { isDeepStrictEqual } from 'node:util';
import type { Student } from '../gradebook/roster.ts';
import { PersonIndex } from '../gradebook/same-person.ts';
import { alone, keyOf, StudentIndex } from '../gradebook/student-index.ts';
import { takeOverNamesakes } from './earlier-namesakes.ts';
import { type HandIn, isAnswered } from './records.ts';
import { rememberStudents, seenStudents } from './seen-students.ts';
import type { KeptRound } from './kept.ts';
import type { ClassStore } from './store.ts';

/** A class that is graded again in a new round keeps its answers, for the same code under the same name. */
export async function takeOverAnswers(store: ClassStore, round: KeptRound): Promise<void> {
  const all = (await store.rounds())
    .filter((one) => one.id < round.id)
    .toSorted((one, other) => one.id - other.id);
  const earlier = all.filter((one) => one.round.lab === round.round.lab);
  const answers = new Map<string, string | undefined>();
  for (const one of earlier) {
    for (const handIn of (await store.handIns(one)).filter(isAnswered))
      answers.set(codeAndName(handIn), handIn.belongsTo);
  }
  if (answers.size > 0) await assignAll(store, round, answers);
  await takeOverLines(store, round, earlier);
  await takeOverNamesakes(store, round, all);
}

async function assignAll(
  store: ClassStore,
  round: KeptRound,
  answers: ReadonlyMap<string, string | undefined>,
): Promise<void> {
  const handIns = await store.handIns(round);
  const settled = new Set(handIns.filter(isAnswered).map(({ student }) => student));
  for (const handIn of handIns) {
    const student = answers.get(codeAndName(handIn));
    if (student !== undefined && handIn.submission !== '' && !settled.has(handIn.student))
      await store.assign(round, handIn.student, student);
  }
}

/** A file that is graded again is named by the roster of its first round. The new round gets the lines that the name fits. */
async function takeOverLines(
  store: ClassStore,
  round: KeptRound,
  earlier: readonly KeptRound[],
): Promise<void> {
  if (earlier.length === 0) return;
  // The file of a group may have the name of a forgotten member. It has an answer then.
  const open = (await store.handIns(round)).filter((one) => !isAnswered(one));
  const own = (await seenStudents(store, round)).map(alone);
  const [known, today] = [new PersonIndex(own), new StudentIndex(own.map((line) => [line]))];
  // Otherwise the line of another export would look like that of a namesake.
  const isNeeded = (line: Student, handIn: HandIn): boolean =>
    keyOf(line.id) === keyOf(handIn.student) || today.ownersOf(handIn).length === 0;
  const isNew = (line: Student): boolean =>
    !known.linesOf(line).some((one) => isDeepStrictEqual(one, line));
  for (const one of earlier) {
    const graded = new Set((await store.handIns(one)).map(codeAndName));
    const index = new StudentIndex((await seenStudents(store, one)).map((line) => [alone(line)]));
    const again = open.filter((handIn) => graded.has(codeAndName(handIn)));
    const lines = again.flatMap((handIn) =>
      index
        .ownersOf(handIn)
        .flat()
        .filter((line) => isNeeded(line, handIn) && isNew(line)),
    );
    if (lines.length > 0) await rememberStudents(store, round, lines);
  }
}

const codeAndName = ({ submission, student }: HandIn): string => `${submission} ${student}`;
