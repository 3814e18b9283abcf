import type { Gradebook } from './gradebook.ts';
import { keyOf } from './student-index.ts';

/** An override or comment that has lost its student. */
export interface LostDecision {
  readonly decision: number;
  /** Says why it has no effect, and what to do. */
  readonly warning: string;
}

export function lostDecisions({ students, rulings, stranded = [] }: Gradebook): LostDecision[] {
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
  return [...ofNobody, ...ofAnother];
}
