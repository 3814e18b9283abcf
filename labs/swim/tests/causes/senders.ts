// Finds a member that fills in or reads the `from` of a message wrongly.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf, type MemberId } from '../../given.ts';
import { noNameIsUsedTwice } from '../agreement.ts';
import { FIRST_INCARNATION } from '../group.ts';
import { inWords } from '../puppets.ts';
import { lastBelief } from './evidence.ts';

/** The test failed at a message under the name of another node. The disk has no part in that. */
export const borrowedName: Explainer<Swim> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== noNameIsUsedTwice.rule) return undefined;
  const [at] = cluster.sent(
    ({ event, node, message }) => event === violation.event && nodeOf(message.from) !== node,
  );
  return (
    at && {
      sentence: `${at.node} sent its ${at.message.kind} to ${at.to} with "${at.message.from}" as \`from\``,
      isWhole: true,
      rule: 'a member sends each message under its own name',
      at,
      advice:
        'Put your own present name into `from` of every message, also of an ack that you forward. The target that has answered belongs into `member`.',
    }
  );
};

/** A member gave the sender of a message an incarnation that no message and no output had named. */
export const inventedIncarnation: Explainer<Swim> = (cluster) => {
  const greatest = new Map<MemberId, number>();
  const known = (member: MemberId): number => greatest.get(member) ?? FIRST_INCARNATION;
  const senders = new Map<number, MemberId>();
  for (const act of cluster.acts) {
    if (act.kind === 'delivered') {
      senders.set(act.event, act.message.from);
      for (const { member, incarnation } of act.message.updates)
        greatest.set(member, Math.max(known(member), incarnation));
    }
    if (act.kind !== 'output' || act.data.incarnation <= known(act.data.member)) continue;
    const { member, state, incarnation } = act.data;
    if (nodeOf(member) === act.node) greatest.set(member, incarnation);
    else if (state === 'alive' && senders.get(act.event) === member)
      return {
        sentence: `${act.node} got a message from ${member} (#${act.event}), and output ${inWords(act.data)}. ${member} had not output that incarnation, and no update had named it`,
        isWhole: true,
        at: act,
        advice:
          'Only a member itself raises its incarnation. A message or an ack shows no incarnation of its sender, so it ends no suspicion. In part D, a sender that you did not know is alive with the first incarnation.',
      };
  }
  return undefined;
};

/** A member still takes a node for failed, though the next life of that node has sent it a message. */
export const ignoredLife: Explainer<Swim> = (cluster, { sentence }) => {
  const [, name = '', node = ''] = /should be alive as (\S+), and (\S+) /.exec(sentence) ?? [];
  const held = lastBelief(cluster, node, nodeOf(name))?.data;
  if (held?.state !== 'confirmed' || held.member !== nodeOf(name)) return undefined;
  const [at] = cluster.delivered((act) => act.node === node && act.message.from === name);
  return (
    at && {
      sentence: `${node} got a message from ${name} at #${at.event}`,
      at,
      advice:
        'A confirmation is final for one life, not for its node. Read and answer every message, also if you take its node for failed. Compare the generations first: all news of a later life overrides, and the `from` of a message is news, too.',
    }
  );
};
