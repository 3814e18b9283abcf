// Chooses the part of the rule about health that a wrong period has broken.

import type { Explainer, Finding } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS, nodeOf, PERIOD_MS } from '../../given.ts';
import { FIRST_INCARNATION, probesOf, type Group } from '../group.ts';
import { PACE } from '../part-e/health.ts';
import { toldOfItself } from './evidence.ts';

const STRETCH = 'A period lasts PERIOD_MS * (health + 1), and the health begins at 0.';

const WRONG_PERIOD = /^(\S+) began a period at (\d+) ms that lasted (\d+) ms.* should last (\d+)/;

/** The ping that ends a wrong period may look like a second ping for another member. */
const ENDED_PERIOD = /^(\S+) .*?(?:that lasted|from a timer,) (\d+) ms/;

/** A refutation set the timer of the period to a whole period, counted from that moment. */
export const restartedPeriod: Explainer<Swim> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== PACE) return undefined;
  const [, node, length] = ENDED_PERIOD.exec(violation.sentence) ?? [];
  const lastedMs = Number(length);
  // The broken rule has ended the run.
  const sinceMs = cluster.nowMs - lastedMs;
  const refutation = cluster
    .outputs('believes')
    .findLast(
      ({ node: author, data, atMs }) =>
        author === node &&
        nodeOf(data.member) === node &&
        data.incarnation > FIRST_INCARNATION &&
        atMs > sinceMs,
    );
  if (refutation === undefined || lastedMs % PERIOD_MS === 0) return undefined;
  const afterMs = Math.round(cluster.nowMs - refutation.atMs);
  if (afterMs % PERIOD_MS !== 0) return undefined;
  return {
    sentence: `A period of ${node} lasted ${lastedMs} ms, and ended ${afterMs} ms after ${node} refuted a suspicion (#${refutation.event})`,
    isWhole: true,
    advice:
      'A refutation begins no new period. Leave the timer of the period as it is, or set it to what is left of the longer period, counted from its beginning.',
  };
};

export const wrongPace: Explainer<Swim> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== PACE) return undefined;
  const { sentence } = violation;
  const period = WRONG_PERIOD.exec(sentence);
  // If the other rule fits this period, the mistake may be in an earlier one.
  if (period === null || sentence.includes('the other rule')) return undefined;
  const [, node = '', sinceMs, lastedMs] = period;
  if (Number(lastedMs) % PERIOD_MS !== 0 || sentence.includes('nothing had changed'))
    return { advice: lastedMs === '1' ? `${STRETCH} Mind the parentheses.` : STRETCH };
  // A member may have paid for a refutation that it has not output.
  if (toldOfItself(cluster, 'suspect', { node }) !== undefined) return undefined;
  const shown = Number(lastedMs) / PERIOD_MS - 1;
  const before = Number(/its health had been (\d+)/.exec(sentence)?.[1]);
  if (sentence.includes('had not answered')) {
    if (before > 0) return undefined;
    return shown === 0 && sentence.includes('proxies had sent neither')
      ? unstretched(cluster, node, Number(sinceMs))
      : unreadNacks(sentence, shown);
  }
  if (sentence.includes('another life') || shown >= before - 1) return undefined;
  return {
    advice: `The health fell from ${before} to ${shown}. An acked probe takes away only 1, however many acks came. A ping for another member changes nothing.`,
  };
};

/** A probe failed with a silent proxy, and the next period was as short as before. */
function unstretched(cluster: Group, node: string, sinceMs: number): Finding<Swim> | undefined {
  const isStretched = cluster.nodes.some((one) =>
    probesOf(cluster, one).some(({ atMs }, index) => atMs > index * PERIOD_MS),
  );
  const [request] = cluster.sent(
    (act) => act.node === node && act.atMs > sinceMs && act.message.kind === 'ping-req',
  );
  const order =
    'When a period begins, first judge the last probe and change the health. Only then set the timer, to PERIOD_MS * (health + 1).';
  if (request !== undefined && request.atMs - sinceMs > ACK_WITHIN_MS)
    return {
      sentence: `Its wait for an ack did grow in that period (#${request.event})`,
      advice: order,
    };
  if (isStretched) return undefined;
  return {
    sentence: 'No period of this run has been longer than the first',
    advice: `Either the health was still 0 when the timer was set, or it was below 0 before that probe. An ack never takes the health below 0. ${order} A failed probe with a silent proxy costs a point at least, by either rule.`,
  };
}

/** A failed probe whose proxies all sent a nack cost as much as one with a silent proxy. */
function unreadNacks(sentence: string, points: number): Finding<Swim> | undefined {
  if (!sentence.includes('every proxy had sent') || points < 2) return undefined;
  return {
    advice: `That probe cost ${points} points. It costs 1 by the paper's rule, and none by memberlist's. A proxy that sends a nack with the number of your probe is not silent: take it off your list when the nack comes. A ping for another member costs nothing, also if no ack comes.`,
  };
}
