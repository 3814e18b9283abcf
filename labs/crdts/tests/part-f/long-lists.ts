// Part F: a log has more hours, tasks and undos than a random one, equal writes, a plan without hours, or similar devices.

import { labTest } from '@netsplit/harness';
import type { Crdts, TodoUpdate, TodoWrite } from '../../contract.ts';
import { CONFLICTS } from '../readings.ts';
import { plan, toldTasks } from '../todo-rules.ts';
import { expectedTasks } from './spoiler-of-f1.ts';

const HOURS = [8, 9, 10, 11, 7];
/** More than the usual limits of a history: 10, 20, 50 and 100. */
const UNDOS = 110;
const UNDO: TodoUpdate = { kind: 'undo' };

const plans = (length: number): TodoUpdate[] =>
  Array.from({ length }, (_, index) => plan(`task${index + 1}`, ...HOURS));

const by = (device: string, ...updates: readonly TodoUpdate[]): TodoWrite[] =>
  updates.map((update) => ({ device, update }));

const LOGS: readonly (readonly [writes: readonly TodoWrite[], story: string, advice: string])[] = [
  [
    by('t1', ...plans(6)),
    `t1 plans 6 tasks, each at ${HOURS.join(' or ')}`,
    'A plan tries all of its hours, in their order.',
  ],
  [
    by('t1', ...plans(UNDOS + 1), ...Array.from({ length: UNDOS }, () => UNDO)),
    `t1 plans ${UNDOS + 1} tasks, and undoes ${UNDOS} times`,
    'Each undo cancels one more write, however old that is.',
  ],
  [
    by('t1', plan('shop', 9), plan('shop', 9), UNDO),
    't1 plans shop at 9 twice, and undoes',
    'An undo cancels exactly one write, even if an equal one stands before it. Find that write by its place in the log.',
  ],
  [
    by('t1', plan('rest')),
    't1 plans rest without any hour',
    'A plan without hours appends its task, too: none of its hours is free.',
  ],
  ...(
    [
      ['t1', 't11'],
      ['t11', 't1'],
    ] as const
  ).map(
    ([one, other]) =>
      [
        [...by(one, plan('shop', 9)), ...by(other, plan('cook', 10)), ...by(one, UNDO)],
        `${one} plans shop, ${other} plans cook, and ${one} undoes`,
        "An undo cancels a write of its own device. Compare whole names: 't11' begins with 't1'.",
      ] as const,
  ),
];

export const longLists = labTest<Crdts>({
  id: 'F18',
  title: 'a plan may have many hours or none, and undos may go far back and keep to their device',
  reading: CONFLICTS,
  guide: 'First make F1 pass.',
  run: async (subject) => {
    const functions = subject.functions();
    for (const [writes, story, advice] of LOGS) {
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
