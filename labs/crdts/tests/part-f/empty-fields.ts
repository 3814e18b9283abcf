// A scene of F13: a device gets updates with an empty title or without hours.

import type { TodoUpdate, TodoWrite } from '../../contract.ts';
import { ask, reboot, type Replicas } from '../replicas.ts';
import { listedBy, plan, toldTasks } from '../todo-rules.ts';
import { expectedTasks } from './spoiler-of-f1.ts';

const UPDATES: readonly (readonly [update: TodoUpdate, story: string])[] = [
  [plan('', 9), 'plans a task with the title ""'],
  [plan('rest'), 'plans a task without hours'],
  [{ kind: 'finish', title: '' }, 'finishes the task with the title ""'],
];

export async function expectEmptyFieldsToCount(cluster: Replicas): Promise<void> {
  const writes: TodoWrite[] = [];
  const expectList = (story: string): void => {
    const listed = listedBy(cluster, 't2');
    const [tasks, expected] = [toldTasks(listed?.data?.tasks), toldTasks(expectedTasks(writes))];
    cluster.expect(
      tasks === expected,
      `t2 ${story}, and lists ${tasks} instead of ${expected}`,
      cluster.acts.findLast(({ node }) => node === 't2'),
      'First make F1 and F18 pass. Log and save each update as it is. A title may be empty, and so may the list of hours: `if (title)` takes the empty title for a missing one.',
    );
  };
  for (const [update, story] of UPDATES) {
    await ask(cluster, 't2', update);
    writes.push({ device: 't2', update });
    expectList(story);
    await reboot(cluster, 't2');
    expectList(`${story}, restarts`);
  }
}
