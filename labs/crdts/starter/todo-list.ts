import type { Task, TodoWrite } from '../contract.ts';

export function todoList(writes: readonly TodoWrite[]): readonly Task[] {
  // Part F, step 1: leave out the undone writes, and execute the others in order.
  return [];
}
