// Evidence for the report of an errand whose ack m1 did not forward.

import type { NodeId } from '@netsplit/simulator';
import { periods, type Group, type GroupAct } from '../group.ts';
import { numberOf, sentSince } from '../puppets.ts';

interface Report {
  readonly sentence: string;
  readonly at: GroupAct | undefined;
  readonly advice: string;
}

/** Adds to a report that the ack of another ping came while the errand was open, if one did. That ack may have ended the errand. */
export function withOtherAck(
  cluster: Group,
  asked: GroupAct,
  target: NodeId,
  report: Report,
): Report {
  const ping = sentSince(cluster, asked, 'ping').find(
    ({ event, to }) => event === asked.event && to === target,
  );
  if (ping === undefined) return withOwnProbe(cluster, asked, target, report);
  const acks = cluster.delivered(
    ({ event, node, message }) => node === 'm1' && event > asked.event && message.kind === 'ack',
  );
  const answer = acks.find(
    ({ message }) => message.kind === 'ack' && message.number === numberOf(ping),
  );
  const [other] = acks;
  if (answer === undefined || other === undefined || other === answer) return report;
  // A proxy that forwards a wrong ack has not lost the errand.
  if (sentSince(cluster, answer, 'ack').some(({ event }) => event === answer.event)) return report;
  return {
    sentence: `${report.sentence}. Before the answer (#${answer.event}), m1 got the ack of another ping (#${other.event})`,
    at: answer,
    advice: `${report.advice} Check also whether m1 deleted this errand at #${other.event}: an ack ends only the errand with its number, and all others stay open.`,
  };
}

/** A proxy that never pinged has lost no errand. It may have refused it, because its own probe was waiting for proxies. */
function withOwnProbe(cluster: Group, asked: GroupAct, target: NodeId, report: Report): Report {
  const [own] = cluster.sent(
    ({ node, event, atMs, message }) =>
      node === 'm1' &&
      message.kind === 'ping-req' &&
      event < asked.event &&
      atMs >= asked.atMs - (asked.atMs % periods(1)),
  );
  if (own === undefined || sentSince(cluster, asked, 'ping').some(({ to }) => to === target))
    return report;
  return {
    sentence: `${report.sentence}. m1 did not ping ${target} at all. It had just asked proxies for a probe of its own (#${own.event})`,
    at: asked,
    advice:
      'Ping for each ping-req, also while your own probe waits for proxies, or another errand is open. Keep errands apart from your probe.',
  };
}
