// A person names the student of a hand-in once. Later rounds of the same lab use that answer.

import type { HandIn } from './records.ts';
import type { ClassStore, KeptRound } from './store.ts';

/** A class that is graded again in a new round keeps its answers, for the same code under the same name. */
export async function takeOverAnswers(store: ClassStore, round: KeptRound): Promise<void> {
  const earlier = (await store.rounds())
    .filter((one) => one.id < round.id && one.round.lab === round.round.lab)
    .toSorted((one, other) => one.id - other.id);
  const answers = new Map<string, string | undefined>();
  for (const one of earlier) {
    for (const handIn of (await store.handIns(one)).filter(isAnswered))
      answers.set(codeAndName(handIn), handIn.belongsTo);
  }
  if (answers.size === 0) return;
  const handIns = await store.handIns(round);
  const settled = new Set(handIns.filter(isAnswered).map(({ student }) => student));
  for (const handIn of handIns) {
    const student = answers.get(codeAndName(handIn));
    if (student !== undefined && handIn.submission !== '' && !settled.has(handIn.student))
      await store.assign(round, handIn.student, student);
  }
}

const isAnswered = ({ belongsTo, isAnswerTakenBack }: HandIn): boolean =>
  belongsTo !== undefined || isAnswerTakenBack === true;

const codeAndName = ({ submission, student }: HandIn): string => `${submission} ${student}`;
