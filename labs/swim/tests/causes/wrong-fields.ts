// Finds a message with a wrong field. Such a message often makes another member take the step at which the test fails.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, nodeOf } from '../../given.ts';
import { isBad } from '../group.ts';
import { inWords } from '../puppets.ts';

/** A member answered a ping with another number, or in the name of another node. */
export const wrongAck: Explainer<Swim> = (cluster) => {
  const arrivals = new Map(cluster.delivered().map((act) => [act.event, act]));
  for (const at of cluster.sent()) {
    const { node, to, message, event } = at;
    const ping = arrivals.get(event);
    if (message.kind !== 'ack' || ping?.message.kind !== 'ping' || ping.from !== to) continue;
    const story = `${to} pinged ${node} with the number ${ping.message.number}, and ${node} answered`;
    if (message.number !== ping.message.number)
      return {
        sentence: `${story} with the number ${message.number} (#${event})`,
        isWhole: true,
        at,
        advice:
          'An ack repeats the number of the ping that it answers: message.number. Your own count may equal it for a while, because all members begin with the same number.',
      };
    if (nodeOf(message.member) !== node)
      return {
        sentence: `${story} with "${message.member}" as \`member\` (#${event})`,
        isWhole: true,
        at,
        advice: 'The `member` of an ack is the one that answers the ping. Put your own name there.',
      };
  }
  return undefined;
};

/** A proxy forwarded an ack as it came, under a number that the asker never used. */
export const unchangedAck: Explainer<Swim> = (cluster) => {
  for (const { node, event, message } of cluster.delivered()) {
    if (message.kind !== 'ack') continue;
    const [at] = cluster.sent((act) => act.event === event && act.message.kind === 'ack');
    if (at?.message.kind !== 'ack' || at.message.number !== message.number) continue;
    const numbers = cluster
      .delivered((act) => act.node === node && act.from === at.to && act.event < event)
      .flatMap((act) => (act.message.kind === 'ping-req' ? [act.message.number] : []));
    if (numbers.length === 0 || numbers.includes(message.number)) continue;
    return {
      sentence: `${node} forwarded the ack of ${message.member} to ${at.to} under the number of its own ping, ${message.number} (#${event}). ${at.to} had asked under ${numbers.join(' and ')}`,
      isWhole: true,
      at,
      advice:
        'The asker knows only its own number. Remember the number of each ping-req, and put it into the ack that you forward.',
    };
  }
  return undefined;
};

/** An element of `updates` is no Update. No compiler tells that to a program in another language. */
export const malformedUpdate: Explainer<Swim> = (cluster) => {
  for (const at of cluster.sent()) {
    const wrong = at.message.updates.find(
      (one) => typeof one.member !== 'string' || typeof one.state !== 'string',
    );
    if (wrong === undefined) continue;
    return {
      sentence: `${at.node} put ${JSON.stringify(wrong)} into the \`updates\` of its ${at.message.kind} (#${at.event})`,
      isWhole: true,
      at,
      advice:
        'Each element of `updates` has the fields member, state and incarnation. If you keep an update together with its count, send only the update.',
    };
  }
  return undefined;
};

/** The test failed at a message with one update too many, and one of them tells the receiver of its own failure. */
export const seventhUpdate: Explainer<Swim> = (cluster, { event }) => {
  const [at] = cluster.sent(
    (act) => act.event === event && act.message.updates.length === MOST_UPDATES + 1,
  );
  const own = at?.message.updates.find(
    ({ member, state }) => nodeOf(member) === at.to && isBad(state),
  );
  if (at === undefined || own === undefined || at.message.kind === 'welcome') return undefined;
  return {
    sentence: `One of them is about the receiver: ${inWords(own)}`,
    advice:
      'Send MOST_UPDATES updates at most. If you add one that tells a member of its own failure (part D), it takes one of these places, so take one other update less.',
  };
};
