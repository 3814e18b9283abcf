// Finds the first wrong step of a probe of a member that is up.

import type { Explainer, Finding } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { PERIOD_MS } from '../../given.ts';
import { isReport, live, probesOf, type Group, type Report } from '../group.ts';
import { numberOf } from '../puppets.ts';
import { ackDuring } from './evidence.ts';

/** A member reported one that is up. It then has fewer targets, so the test may have failed at its count of probes. */
export const needlessReport: Explainer<Swim> = (cluster, { event }) => {
  const report = cluster.outputs('believes').find(isReport);
  if (report === undefined || (event ?? Infinity) < report.event) return undefined;
  return whyReported(cluster, report);
};

/** For a group with a crash: the test failed at the report of a member that is up, when its probe ended. */
export const reportOfTheLiving: Explainer<Swim> = (cluster, { event }) => {
  const up = live(cluster);
  const report = cluster
    .outputs('believes')
    .find((act) => isReport(act) && up.includes(act.data.member));
  if (report === undefined || report.event !== event) return undefined;
  const wasTarget = probesOf(cluster, report.node).some(
    ({ to, atMs }) => to === report.data.member && atMs + PERIOD_MS === report.atMs,
  );
  return wasTarget ? whyReported(cluster, report) : undefined;
};

function whyReported(cluster: Group, report: Report): Finding<Swim> | undefined {
  const found = wrongStep(cluster, report);
  return (
    found && {
      ...found,
      sentence: `${report.node} reported ${report.data.member} (#${report.event}), which is up. ${found.sentence}`,
      isWhole: true,
      at: report,
    }
  );
}

function wrongStep(cluster: Group, report: Report): Finding<Swim> | undefined {
  const { node, data } = report;
  const probes = probesOf(cluster, node).filter(({ to }) => to === data.member);
  const probe =
    probes.findLast(({ event }) => event < report.event) ??
    probes.find(({ event }) => event === report.event);
  if (probe === undefined) return undefined;
  if (probe.event === report.event)
    return {
      sentence: `It sent its first ping to ${probe.to} in the same event, so no ack could have come`,
      advice:
        'When a period begins, first judge the probe of the period before. Then begin the next.',
    };
  const [ping] = cluster.delivered((act) => act.sentBy === probe.event && act.node === probe.to);
  if (ping === undefined || ping.event > report.event) return undefined;
  const [ack] = cluster.sent((act) => act.event === ping.event && act.message.kind === 'ack');
  if (ack?.message.kind !== 'ack')
    return {
      sentence: `${probe.to} got its ping at #${ping.event}, and sent no ack`,
      advice: 'In onMessage, answer each ping with an ack that repeats its number.',
    };
  const answered = `${probe.to} answered its ping at #${ping.event}`;
  if (ack.to !== node)
    return {
      sentence: `${answered}, and sent the ack to ${ack.to}`,
      advice: 'Send the ack to the sender of the ping: the first argument of onMessage.',
    };
  if (ack.message.number !== numberOf(probe))
    return {
      sentence: `${answered} with the number ${ack.message.number}, and the ping had ${numberOf(probe)}`,
      advice: 'An ack repeats the number of the ping that it answers.',
    };
  if (ack.message.member !== probe.to)
    return {
      sentence: `${answered} with "${ack.message.member}" as \`member\``,
      advice: 'The `member` of an ack is the one that answers the ping. Put your own name there.',
    };
  const [arrival] = cluster.delivered((act) => act.sentBy === ack.event && act.node === node);
  if (arrival === undefined || arrival.event > report.event) return undefined;
  return {
    sentence: `${node} had got the ack of that probe at #${arrival.event}`,
    advice:
      'Keep the number that you put into your ping. When an ack has that number, mark the probe as answered. When a period begins, report the target only if that mark is missing. Then begin the next probe.',
  };
}

/** The second ping of m1 came late, exactly one period after a message. */
export const shiftedPeriod: Explainer<Swim> = (cluster) => {
  const [, at] = cluster.sent(({ node, message }) => node === 'm1' && message.kind === 'ping');
  if (at === undefined) return undefined;
  const [heard] = cluster.delivered(
    ({ node, atMs }) => node === 'm1' && atMs + PERIOD_MS === at.atMs,
  );
  return (
    heard && {
      sentence: `m1 sent its second ping at ${at.atMs} ms instead of ${PERIOD_MS} ms. That is one period after the ${heard.message.kind} of #${heard.event}`,
      isWhole: true,
      at,
      advice:
        'Set the timer of the period only in onStart and when it fires. setTimer begins a running timer anew, so do not call it for the period when a message comes.',
    }
  );
};

/** The test failed at an output in which a member reports itself, and no message had accused it. */
export const reportOfItself: Explainer<Swim> = (cluster, { event }) => {
  const report = cluster.outputs('believes').find(isReport);
  if (report === undefined || report.event !== event) return undefined;
  if (report.data.member !== report.node) return undefined;
  return {
    sentence: `The output of ${report.node} has its own name as \`member\``,
    advice:
      'The `member` of an output is the one that the belief is about: the target of your probe. Never probe yourself.',
  };
};

/** A member asked proxies though it had the ack of its ping. The test has taken a forwarded ack for a second one. */
export const needlessRequest: Explainer<Swim> = (cluster, { sentence }) => {
  const [at] = cluster.sent(({ message }) => message.kind === 'ping-req');
  if (at === undefined || !sentence.includes('acks of that number')) return undefined;
  const probe = probesOf(cluster, at.node).findLast(({ event }) => event < at.event);
  const ack = ackDuring(cluster, probe);
  if (probe === undefined || ack?.kind !== 'delivered' || ack.event > at.event) return undefined;
  if (ack.message.kind !== 'ack' || ack.message.number !== numberOf(probe)) return undefined;
  return {
    sentence: `${at.node} pinged ${probe.to} with the number ${numberOf(probe)} (#${probe.event}), got an ack with that number (#${ack.event}), and still sent a ping-req`,
    isWhole: true,
    at,
    advice:
      'Keep the number that you put into your ping. When an ack has that number, mark the probe as answered. Ask proxies only if that mark is missing.',
  };
};
