// Part F: a log that gives the right list with plain titles must do so with any others.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts, TodoWrite } from '../../contract.ts';
import { toldTasks, toldWrite } from '../todo-rules.ts';
import { expectedTasks } from './spoiler-of-f1.ts';

const RENAMINGS: readonly (readonly [titles: Record<string, string>, advice: string])[] = [
  [{ shop: 'call mum', cook: 'Call' }, 'In todo-list.ts, compare whole titles with ===.'],
  [
    { shop: '2030', cook: 'constructor' },
    'In todo-list.ts, keep the tasks in an array or a Map. A plain object puts keys such as 2030 first, and inherits `constructor`.',
  ],
  [
    { shop: '', cook: 'call ' },
    'In todo-list.ts, take a title as it is. It may be empty, or end with a space.',
  ],
];

export function expectAnyTitleToWork(
  functions: CalledFunctions<Crdts>,
  writes: readonly TodoWrite[],
): void {
  for (const [titles, advice] of RENAMINGS) {
    const renamed = writes.map(({ device, update }) => ({
      device,
      update:
        update.kind === 'undo'
          ? update
          : { ...update, title: titles[update.title] ?? update.title },
    }));
    const expected = toldTasks(expectedTasks(renamed));
    const tasks = functions.call('todoList', renamed);
    functions.expect(
      toldTasks(tasks) === expected,
      `the list of this case is right, but not with other titles. After ${renamed.map(toldWrite).join('; ')}, it is ${toldTasks(tasks)} instead of ${expected}`,
      tasks,
      advice,
    );
  }
}
