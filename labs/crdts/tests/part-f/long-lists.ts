// Part F: a log has more hours, tasks and undos than a random one.

import { labTest } from '@netsplit/harness';
import type { Crdts, TodoUpdate } from '../../contract.ts';
import { CONFLICTS } from '../readings.ts';
import { plan, toldTasks } from '../todo-rules.ts';
import { expectedTasks } from './spoiler-of-f1.ts';

const HOURS = [8, 9, 10, 11, 7];
/** More than the usual limits of a history: 10, 20, 50 and 100. */
const UNDOS = 110;

const plans = (length: number): TodoUpdate[] =>
  Array.from({ length }, (_, index) => plan(`task${index + 1}`, ...HOURS));

const LOGS: readonly (readonly [updates: readonly TodoUpdate[], story: string, advice: string])[] =
  [
    [
      plans(6),
      `t1 plans 6 tasks, each at ${HOURS.join(' or ')}`,
      'A plan tries all of its hours, in their order.',
    ],
    [
      [...plans(UNDOS + 1), ...Array.from({ length: UNDOS }, () => ({ kind: 'undo' }) as const)],
      `t1 plans ${UNDOS + 1} tasks, and undoes ${UNDOS} times`,
      'Each undo cancels one more write, however old that is.',
    ],
  ];

export const longLists = labTest<Crdts>({
  id: 'F18',
  title: 'a plan may have many hours, and undos may go far back',
  reading: CONFLICTS,
  guide: 'First make F1 pass.',
  run: async (subject) => {
    const functions = subject.functions();
    for (const [updates, story, advice] of LOGS) {
      const writes = updates.map((update) => ({ device: 't1', update }));
      const expected = toldTasks(expectedTasks(writes));
      const tasks = functions.call('todoList', writes);
      functions.expect(
        toldTasks(tasks) === expected,
        `${story}. The list is ${toldTasks(tasks)} instead of ${expected}`,
        tasks,
        `First make F1 pass. ${advice}`,
      );
    }
  },
});
