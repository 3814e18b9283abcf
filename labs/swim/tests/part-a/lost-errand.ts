// Evidence for the report of an errand whose ack m1 did not forward.

import type { NodeId } from '@netsplit/simulator';
import type { Group, GroupAct } from '../group.ts';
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
  if (ping === undefined) return report;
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
