// Finds what a proxy did instead of a nack in time.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS } from '../../given.ts';
import { numberOf } from '../puppets.ts';

/** The test failed at a ping-req that got no nack in time. */
export const missedNack: Explainer<Swim> = (cluster, { event }) => {
  const [asked] = cluster.delivered((act) => act.event === event);
  if (asked?.message.kind !== 'ping-req') return undefined;
  const { node, from, atMs, message } = asked;
  const sent = cluster.sent((act) => act.node === node && act.event >= asked.event);
  const nacks = sent.filter((act) => act.message.kind === 'nack' && act.to === from);
  const ping = sent.find((act) => act.event === event && act.message.kind === 'ping');
  const [at] = nacks;
  if (at === undefined || at.event === event) return undefined;
  const afterMs = Math.round(at.atMs - atMs);
  if (numberOf(at) === message.number && afterMs > ACK_WITHIN_MS) {
    return {
      sentence: `${node} sent the nack after ${afterMs} ms`,
      at,
      advice: 'Set the timer for the nack to 80 % of ACK_WITHIN_MS, when the ping-req arrives.',
    };
  }
  if (ping === undefined || afterMs > ACK_WITHIN_MS || numberOf(at) !== numberOf(ping))
    return undefined;
  return {
    sentence: `The ping-req had the number ${message.number}, and the nack of ${node} has ${numberOf(at)}, the number of its own ping`,
    at,
    advice: "The asker knows only its own number. Send 'nack' with the number of the ping-req.",
  };
};
