// A scene of F22: the names of two devices begin like that of the primary, and the primary makes eleven writes.

import type { Explainer, Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { ask, settle } from '../replicas.ts';
import { plan, todoRules, uncommitted } from '../todo-rules.ts';
import { meet } from './meetings.ts';

export async function expectDevicesApart(subject: Subject<Crdts>): Promise<void> {
  for (const writers of [
    ['t3', 't4'],
    ['t11', 't13'],
  ]) {
    const nodes = Object.fromEntries(['t1', 't2', ...writers].map((node) => [node, 'todo']));
    const cluster = subject.cluster({ nodes, network: { delayMs: 5 }, invariants: todoRules });
    cluster.partition(...cluster.nodes.map((node) => [node]));
    for (let made = 0; made < 11; made++) await ask(cluster, 't1', plan('shop', 9));
    for (const writer of writers) await ask(cluster, writer, plan(`call ${writer}`, 9, 10));
    await meet(cluster, 2, ['t2', ...writers]);
    await ask(cluster, 't2', plan('cook', 10));
    await meet(cluster, 3, ['t2', ...writers]);
    cluster.heal();
    await settle(cluster, uncommitted);
  }
}

export const longNames: Explainer<Crdts> = (cluster) =>
  cluster.nodes.includes('t11')
    ? {
        sentence: 'The same scene has passed with t3 and t4 in place of t11 and t13',
        advice:
          "Compare whole names, also with PRIMARY: 't11' begins with 't1'. Keep the name and the timestamp of a write apart: t1 with 11 is not t11 with 1. Sort by the timestamps first, and then by the names.",
      }
    : undefined;
