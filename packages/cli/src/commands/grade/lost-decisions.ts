import type { Gradebook } from '@netsplit/grader';

/** Names each override and comment that has lost its student. */
export function lostDecisionWarnings({ students, rulings, stranded = [] }: Gradebook): string[] {
  const ids = new Set(students.map(({ student }) => student.id.toLowerCase()));
  const ofNobody = [...rulings.overrides, ...rulings.comments]
    .filter(({ student }) => !ids.has(student.trim().toLowerCase()))
    .map(
      ({ decision, student }) =>
        `Decision ${decision} has no effect: the class has no student ${student}.`,
    );
  const ofAnother = stranded.map(({ decision, line, holder }) => {
    const now = holder.name === line.name ? 'another student of that name' : holder.name;
    return `Decision ${decision} has no effect: it was about ${line.name} as ${line.id}, and that is now ${now}. Withdraw it, and make it again for the right student.`;
  });
  return [...ofNobody, ...ofAnother];
}
