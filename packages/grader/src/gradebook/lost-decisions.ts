import type { Gradebook } from './gradebook.ts';
import { keyOf } from './student-index.ts';

/** A decision that has lost its student, or its test. */
export interface LostDecision {
  readonly decision: number;
  /** Says why it has no effect, and what to do. */
  readonly warning: string;
}

export function lostDecisions(book: Gradebook): LostDecision[] {
  const { round, students, rulings, stranded = [] } = book;
  const ids = new Set(students.map(({ student }) => keyOf(student.id)));
  const ofNobody = [...rulings.overrides, ...rulings.comments]
    .filter(({ student }) => !ids.has(keyOf(student)))
    .map(({ decision, student }) => ({
      decision,
      warning: `Decision ${decision} has no effect: the class has no student ${student}. If that student has another id now, withdraw it, and make it again.`,
    }));
  const ofAnother = stranded.map(({ decision, line, holder }) => {
    const now = holder.name === line.name ? 'another student of that name' : holder.name;
    return {
      decision,
      warning: `Decision ${decision} has no effect: it was about ${line.name} as ${line.id}, and that is now ${now}. Withdraw it, and make it again for the right student.`,
    };
  });
  // A round that began from another may have other tests.
  const ofNoTest = [
    ...rulings.overrides.filter(({ student }) => ids.has(keyOf(student))),
    ...rulings.voided.values(),
  ]
    .filter(({ test }) => test !== undefined && !round.tests.some(({ id }) => id === test))
    .map(({ decision, test }) => ({
      decision,
      warning: `Decision ${decision} has no effect: the round has no test ${test}. If that test has another id now, withdraw the decision, and make it again.`,
    }));
  return [...ofNobody, ...ofAnother, ...ofNoTest];
}
