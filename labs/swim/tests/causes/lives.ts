// Finds what a member has left out at the end of one life, or at the beginning of the next.

import type { Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';
import { periods, type GroupAct } from '../group.ts';
import { lastBelief } from './evidence.ts';

/** For runs without a join: a member sent a message more than a period after it had answered its `leave`. */
export const activeAfterLeaving: Explainer<Swim> = (cluster) => {
  const left = cluster.acts.find((act) => act.kind === 'responded' && act.response.kind === 'left');
  if (left === undefined) return undefined;
  const [at] = cluster.sent(
    ({ node, atMs }) => node === left.node && atMs >= left.atMs + periods(1),
  );
  return (
    at && {
      sentence: `${at.node} answered the leave at #${left.event}, and still sent a ${at.message.kind} message at #${at.event}`,
      advice:
        "Answer 'leave' only when the news of your departure has been passed on often enough. From then on send nothing: stop your timers, and ignore all messages.",
    }
  );
};

/** A member has output a new name, and puts the name of its node into a later message. */
export const firstNameInAMessage: Explainer<Swim> = (cluster) => {
  const renamed = new Map<NodeId, string>();
  for (const act of cluster.acts) {
    const { node } = act;
    if (act.kind === 'started') renamed.delete(node);
    if (act.kind === 'output' && act.data.member !== node && nodeOf(act.data.member) === node) {
      renamed.set(node, `${act.data.member} (#${act.event})`);
    }
    const field = renamed.has(node) ? fieldWithFirstName(act) : undefined;
    if (field === undefined) continue;
    return {
      sentence: `${node} had become ${renamed.get(node)}, and sent a message with "${node}" as \`${field}\``,
      isWhole: true,
      at: act,
      advice:
        'this.id names the node, and so only its first life. Put your present name, identity(this.id, generation), into `from` of every message and into `member` of your own acks.',
    };
  }
  return undefined;
};

function fieldWithFirstName(act: GroupAct): string | undefined {
  if (act.kind !== 'sent') return undefined;
  const { node, message } = act;
  if (message.from === node) return 'from';
  return message.kind === 'ack' && message.member === node ? 'member' : undefined;
}

/** A member has answered a `join`, and sent nothing since. */
export const silentAfterJoining: Explainer<Swim> = (cluster) => {
  const at = cluster.acts.findLast(
    (act) => act.kind === 'responded' && act.response.kind === 'joined',
  );
  if (at === undefined || cluster.nowMs - at.atMs < periods(2)) return undefined;
  if (cluster.sent(({ node, event }) => node === at.node && event >= at.event).length > 0)
    return undefined;
  return {
    sentence: `${at.node} has sent no message since it answered the join at #${at.event}`,
    at,
    advice:
      "The departure has stopped your timers. Begin your periods again on 'join', under the next name, and send 'hello' in each until a 'welcome' comes.",
  };
};

/** The test failed at a ping to a member whose departure the sender knew. */
export const contactAfterLeaving: Explainer<Swim> = (cluster, { event }) => {
  for (const at of cluster.sent((act) => act.event === event && act.message.kind === 'ping')) {
    const known = lastBelief(cluster, at.node, at.to);
    if (known?.data.state !== 'left' || known.event >= at.event) continue;
    return {
      sentence: `${at.node} has known since #${known.event} that ${at.to} left`,
      advice:
        'Do not probe a member that has left, and do not contact it as you contact the failed.',
    };
  }
  return undefined;
};
