// Explains why miners never come together: they ask for the wrong block, answer with the wrong one, or fall silent.

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import { ANNOUNCE_MS, digestOf } from '../../given.ts';

/** The first reaction to a message that keeps a gap open, so that question and answer go round. */
export const wrongBlock: StopExplainer<Mining> = (cluster, { kind }) => {
  if (kind !== 'runaway') return undefined;
  const reactions = new Map<number, Mining['message'][]>();
  for (const { event, message } of cluster.sent()) {
    const messages = reactions.get(event) ?? [];
    messages.push(message);
    reactions.set(event, messages);
  }
  for (const at of cluster.delivered()) {
    const { node, message } = at;
    const sent = reactions.get(at.event) ?? [];
    if (message.kind === 'block') {
      const asked = sent.flatMap((one) => (one.kind === 'get-block' ? [one.hash] : []));
      if (asked.length === 0 || !asked.includes(digestOf(message.block))) continue;
      return {
        sentence: `${node} asked for the very block that it had just got`,
        at,
        advice:
          'Ask for the block that is missing: follow `parent` back through the blocks that you have, and send the first hash that you do not know.',
      };
    }
    const answers = sent.flatMap((one) => (one.kind === 'block' ? [digestOf(one.block)] : []));
    if (answers.length === 0 || answers.includes(message.hash)) continue;
    return {
      sentence: `${node} answered a get-block with another block than the one of that hash`,
      at,
      advice: 'Answer get-block with the block of that hash. If you do not have it, send nothing.',
    };
  }
  return undefined;
};

/** The miners are still apart, and none of them announces its tip any more. */
export const silentMiners: Explainer<Mining> = (cluster, { kind }) => {
  const last = cluster.sent(({ message }) => message.kind === 'block').at(-1);
  if (kind !== 'expectation' || last === undefined) return undefined;
  if (cluster.nowMs - last.atMs < 40 * ANNOUNCE_MS) return undefined;
  return {
    sentence: `No miner has sent a block since ${Math.round(last.atMs)} ms`,
    advice:
      'Broadcast your tip every ANNOUNCE_MS. A timer fires once, so set it again on every path through onTimer, also while your tip is GENESIS.',
  };
};
