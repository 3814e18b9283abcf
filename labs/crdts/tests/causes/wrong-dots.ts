// Advice for a wrong value of the set with a causal context, from the step that made it.

import type { Version } from '../history.ts';
import { elementsOf } from '../rules.ts';
import { written } from '../specifications.ts';

export function adviceOnDots({ value, seen, last }: Version): string {
  if (last?.kind === 'add')
    return 'Mend update or the method value. An add stores its element under a new dot, and puts that dot into the context. The method value returns a list with each element once.';
  if (last !== undefined)
    return 'Mend update. A remove drops every dot of its element and no other dot, and leaves the context as it is.';
  const lost = written([...seen]).find((element) => !elementsOf(value).includes(element));
  if (lost !== undefined)
    return `The merge has dropped an add of ${lost} that no remove had seen. Look at its dot in the call. If neither side has it, an earlier merge has lost it: an element keeps the dots of all concurrent adds. If only one side has the dot and both contexts have it, mend update: each add takes the next number from the context, even if the set has its element. If not, mend merge: a dot stays if both sides have it, or if the context of the other side lacked it before the merge.`;
  return 'The merge has kept a dot that a remove had cancelled. Look at that dot in the call. If the context of the other side has it, mend merge: the dot goes unless that side has the very same dot, with the same replica and number. If not, that context has lost the dot: an add puts it there, a remove leaves it there, and a merge takes the maximum for each replica.';
}
