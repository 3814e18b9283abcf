import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';
import { isBad, isReport } from '../group.ts';

/** A message told a member of a crash, and the member did not report it. Only for scenes in which nobody refutes. */
export const unreadNews: Explainer<Swim> = (cluster) => {
  const reportedAt = new Map<string, number>();
  for (const { node, event, data } of cluster.outputs('believes').filter(isReport).toReversed()) {
    reportedAt.set(`${node} ${data.member}`, event);
  }
  for (const act of cluster.delivered()) {
    const { kind, updates } = act.message;
    const unread = updates.find(
      ({ member, state }) =>
        isBad(state) &&
        nodeOf(member) !== act.node &&
        (reportedAt.get(`${act.node} ${member}`) ?? Infinity) > act.event,
    );
    if (unread === undefined) continue;
    return {
      sentence: `The ${kind} of ${act.from} told ${act.node} that ${unread.member} is ${unread.state}, in update ${updates.indexOf(unread) + 1} of ${updates.length}. That was new to ${act.node}, which did not output it then`,
      at: act,
      advice:
        'Read every update of every message, whatever its kind. If one is old news, skip only that one. B7 and B8 try this on a single member: make them pass first.',
    };
  }
  return undefined;
};
