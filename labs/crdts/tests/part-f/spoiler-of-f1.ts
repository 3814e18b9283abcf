// Spoiler: this file computes the list that the tests expect, and so solves step 1 of part F. Write `todoList` before you read on.
// The table of the handout has all of its rules.

import type { NodeId } from '@netsplit/simulator';
import type { Task, TodoWrite } from '../../contract.ts';

export function expectedTasks(writes: readonly TodoWrite[]): readonly Task[] {
  const undos = new Map<NodeId, number>();
  const effective = writes.toReversed().filter(({ device, update }) => {
    const open = undos.get(device) ?? 0;
    undos.set(device, update.kind === 'undo' ? open + 1 : Math.max(0, open - 1));
    return open === 0;
  });
  const hours = new Map<string, number | null>();
  for (const { update } of effective.toReversed()) {
    if (update.kind === 'finish') hours.delete(update.title);
    if (update.kind === 'plan' && !hours.has(update.title)) {
      const taken = new Set(hours.values());
      hours.set(update.title, update.hours.find((hour) => !taken.has(hour)) ?? null);
    }
  }
  return [...hours].map(([title, hour]) => ({ title, hour }));
}
