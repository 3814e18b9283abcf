// Finds a node in the place of a member, and a member in the place of a node.

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';

/** A handler failed because it sent a message to a name such as `m3#2`. */
export const sentToAMember: StopExplainer<Swim> = (cluster, { sentence }) => {
  const name = /send\('(\w+#\d+)'/.exec(sentence)?.[1];
  const at = cluster.outputs('believes').find(({ data }) => data.member === name);
  if (name === undefined || at === undefined) return undefined;
  return {
    sentence: `the node ${nodeOf(name)} became the member ${name}`,
    at,
    advice:
      'Messages go to nodes. Use nodeOf(member) for the receiver, and for the `target` of a ping-req. Reply to the first argument of onMessage: message.from names a member.',
  };
};

/** A member heard only of a later life of a node, and output that its first life is alive. */
export const nodeInAnOutput: Explainer<Swim> = (cluster) => {
  const arrivals = new Map(cluster.delivered(() => true).map((act) => [act.event, act.message]));
  for (const at of cluster.outputs('believes')) {
    const { member, state } = at.data;
    const message = arrivals.get(at.event);
    if (message === undefined || state !== 'alive' || member === at.node) continue;
    const heard = [message.from, ...message.updates.map((update) => update.member)];
    const later = heard.find((name) => nodeOf(name) === member);
    if (later === undefined || heard.includes(member)) continue;
    return {
      sentence: `${at.node} heard of ${later} at #${at.event}, and output "${member}" as \`member\``,
      at,
      advice:
        'Keep and output the whole name in an update. The name of a node stands only for its first life.',
    };
  }
  return undefined;
};
