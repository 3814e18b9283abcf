// Explains a master or server that has replaced a method with which `Replica` reads the log.

import { type Explainer, nameOf } from '@netsplit/harness';
import type { FromLog, NodeId } from '@netsplit/simulator/node';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import type { Store } from '../store.ts';
import { alone, arrivals, isRecent, messages } from './traffic.ts';

/** For scenes in which no node pauses. */
export const unreadLog: Explainer<ShardedStore> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  for (const node of [...cluster.nodesOf('master'), ...cluster.nodesOf('server')]) {
    const found = cluster.isUp(node) ? takenMethod(cluster, node) : undefined;
    if (found === undefined) continue;
    const sentence = `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${found.sentence}`;
    return { ...found, sentence, isWhole: true };
  }
  return undefined;
};

function takenMethod(cluster: Store, node: NodeId): ReturnType<Explainer<ShardedStore>> {
  const start = cluster.acts.findLast((act) => act.kind === 'started' && act.node === node);
  if (start === undefined || isRecent(cluster, start)) return undefined;
  const question = messages(cluster, alone(node), alone(LOG)).findLast(
    ({ event, message }) => event >= start.event && nameOf(message) === 'read-log',
  );
  if (question === undefined) {
    return {
      sentence: `${node} started at #${start.event}, and has never asked its log for entries`,
      at: start,
      advice:
        'Replica makes its ticks in onStart and onTimer. Write onTick instead of onTimer. If your class has an onStart of its own, remove it or call super.onStart() in it.',
    };
  }
  const at = arrivals(cluster, alone(LOG), alone(node)).find(({ event, message }) => {
    const { after, entries } = message as FromLog;
    return event > start.event && event < question.event && after === 0 && entries.length > 0;
  });
  if (at === undefined || (question.message as { after: number }).after > 0) return undefined;
  return {
    sentence: `${node} got its first entries at #${at.event}, and still asks the log for them`,
    at,
    advice:
      'Replica calls onEntry from its onMessage. If your class has an onMessage of its own, rename it to onMessageFrom.',
  };
}
