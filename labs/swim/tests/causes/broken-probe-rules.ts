// Explains a broken rule of A7. Several mistakes break each rule, so the advice follows from the steps before it.

import type { Explainer, SentAct } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf, PERIOD_MS } from '../../given.ts';
import { isReport, type Group, type Report } from '../group.ts';

/** The ping of a probe that had no ack and led to no report. */
function unjudgedPing(cluster: Group, sentence: string): SentAct<Swim> | undefined {
  const [, prober, target, ms] = /^(\S+) probed (\S+) at ([\d.]+) ms/.exec(sentence) ?? [];
  return cluster.sent(
    ({ node, to, atMs, message }) =>
      node === prober && to === target && atMs === Number(ms) && message.kind === 'ping',
  )[0];
}

/** The belief of a message’s sender about its receiver, at the time of sending. */
function beliefAt(cluster: Group, { node, to, event }: SentAct<Swim>): Report | undefined {
  const started = cluster.acts.findLast(
    (act) => act.kind === 'started' && act.node === node && act.event <= event,
  );
  return cluster
    .outputs('believes')
    .filter((act) => act.event >= (started?.event ?? 0) && act.event <= event)
    .findLast((act) => act.node === node && nodeOf(act.data.member) === to);
}

export const severalProbes: Explainer<Swim> = (cluster, { sentence }) => {
  const ping = unjudgedPing(cluster, sentence);
  if (ping === undefined) return undefined;
  const pings = cluster.sent(
    ({ event, message }) => event === ping.event && message.kind === 'ping',
  );
  if (pings.length < 2) return undefined;
  return {
    sentence: `${ping.node} sent ${pings.length} pings in #${ping.event}, and each counts as a probe`,
    advice:
      'A member sends one ping of its own in each period. News rides on the messages that it sends anyway, and gets no ping of its own.',
  };
};

/** Without any ack that could be taken for the right one, the numbers of the pings are not the cause. */
export const noAckAtAll: Explainer<Swim> = (cluster, { sentence }) => {
  const ping = unjudgedPing(cluster, sentence);
  if (ping === undefined || /the ack from|got news/.test(sentence)) return undefined;
  const { node, to } = ping;
  const belief = beliefAt(cluster, ping);
  const hasHeardTarget = sentence.includes('These do not answer');
  const onlyAnAck = `Only its ack answers a probe, and no other message of ${to} does.`;
  if (belief === undefined || belief.data.incarnation === 0) {
    const advice = `${onlyAnAck} Judge each probe when its period is over.`;
    return hasHeardTarget ? { advice } : undefined;
  }
  return {
    sentence: `${node} has known ${to} with incarnation ${belief.data.incarnation} since #${belief.event}`,
    advice: `A failed probe suspects the latest incarnation that you know: the suspicion of an earlier one is old news, and has no effect. If your code does that, look at what ends the probe. ${onlyAnAck}`,
  };
};

export const reportBeforeItsTime: Explainer<Swim> = (cluster, { sentence, event }) => {
  if (!sentence.includes('nor waited a period')) return undefined;
  const report = cluster.outputs('believes').find((act) => act.event === event && isReport(act));
  if (report === undefined) return undefined;
  const { node, atMs, data } = report;
  const ping = cluster
    .sent((act) => act.node === node && act.event < report.event && act.message.kind === 'ping')
    .findLast(({ to }) => to === nodeOf(data.member));
  if (ping === undefined || atMs - ping.atMs > PERIOD_MS + 1) return undefined;
  const pinged = beliefAt(cluster, ping)?.data.member ?? ping.to;
  if (pinged !== data.member) {
    return {
      sentence: `Its last ping to that node (#${ping.event}) was meant for ${pinged}, which is another life`,
      advice:
        'Remember with each probe the whole name of its target. If you have heard of a later life of that node when the period is over, the probe says nothing about it.',
    };
  }
  if (atMs - ping.atMs >= PERIOD_MS) return undefined;
  return {
    sentence: `It had pinged ${ping.to} only ${Math.round(atMs - ping.atMs)} ms before (#${ping.event}), and a period has ${PERIOD_MS} ms`,
    advice:
      'Judge a probe only when its period is over. Until then its ack may still come, directly or through a proxy. A ping that you send as a proxy is no probe of yours.',
  };
};

export const laterLifeAsProxy: Explainer<Swim> = (cluster, { sentence, event }) => {
  if (!sentence.includes('only others can come by another way')) return undefined;
  const [request] = cluster.sent(
    ({ event: sentBy, to, message }) =>
      sentBy === event && message.kind === 'ping-req' && message.target === to,
  );
  const belief = request && beliefAt(cluster, request);
  if (belief === undefined || belief.data.member === request?.to) return undefined;
  return {
    sentence: `${belief.node} has known that node as ${belief.data.member} since #${belief.event}`,
    advice:
      'The name of a later life differs from that of its node. When you leave the target out of the proxies, compare nodes with nodes: nodeOf gives the node of a member.',
  };
};
