// Finds a ping without an answer, where the advice of the test is about something else.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { PERIOD_MS } from '../../given.ts';
import { isReport, probesOf, reportsOf } from '../group.ts';

/** For A4: m1 probed m2 after its crash, heard nothing of it in that period, and let that pass. */
export const forgivenSilence: Explainer<Swim> = (cluster) => {
  const crash = cluster.acts.find(({ kind }) => kind === 'crashed');
  if (crash === undefined) return undefined;
  const probe = probesOf(cluster, 'm1').find(({ to, atMs }) => to === 'm2' && atMs > crash.atMs);
  if (probe === undefined) return undefined;
  const endMs = probe.atMs + PERIOD_MS;
  const arrived = cluster.delivered(
    ({ node, event, atMs }) => node === 'm1' && event > probe.event && atMs <= endMs,
  );
  const isHeard = arrived.some(
    ({ from, message }) => from === 'm2' || (message.kind === 'ack' && message.member === 'm2'),
  );
  const isReported = reportsOf(cluster, 'm2').some(
    ({ node, atMs }) => node === 'm1' && atMs <= endMs,
  );
  if (isHeard || isReported) return undefined;
  return {
    sentence: 'During that probe m1 got no message of m2, and no forwarded ack',
    at: probe,
    advice:
      'One probe without an ack is enough: report its target when the period ends. Do not wait for a second probe, and do not count a message that came before the ping.',
  };
};

/** For D2: a member that knew of a departure did not ack the leaver, which then suspected it. */
export const ignoredLeaver: Explainer<Swim> = (cluster) => {
  const outputs = cluster.outputs('believes');
  const report = outputs.find(isReport);
  if (report === undefined) return undefined;
  const [leaver, target] = [report.node, report.data.member];
  const ping = cluster
    .delivered(
      ({ node, from, event, message }) =>
        node === target && from === leaver && event < report.event && message.kind === 'ping',
    )
    .at(-1);
  if (ping === undefined) return undefined;
  const hasHeard = outputs.some(
    ({ node, event, data }) =>
      node === target && event <= ping.event && data.member === leaver && data.state === 'left',
  );
  const acks = cluster.sent(({ event, message }) => event === ping.event && message.kind === 'ack');
  if (!hasHeard || acks.length > 0) return undefined;
  return {
    sentence: `${target} knew that ${leaver} is leaving, and did not ack its ping (#${ping.event})`,
    at: ping,
    advice:
      'Ack a ping also if you believe that its sender has left. A member probes until its departure is over, and suspects those that do not answer.',
  };
};

/** For E4: m1 hears nothing, its probes fail, and it accuses nobody. */
export const deafAndSilent: Explainer<Swim> = (cluster) => {
  const hold = cluster.acts.find((act) => act.kind === 'fault-began' && act.fault.kind === 'hold');
  if (hold === undefined) return undefined;
  if (cluster.outputs('believes').some((act) => act.node === 'm1' && isReport(act)))
    return undefined;
  const [request] = cluster.sent(
    ({ node, event, message }) =>
      node === 'm1' && event > hold.event && message.kind === 'ping-req',
  );
  if (request === undefined) return undefined;
  return {
    sentence: `It asked proxies (#${request.event}), and got neither ack nor nack`,
    at: request,
    advice:
      'Suspect the target of each failed probe, also if no proxy answered. Silent proxies only make your health worse. The long wait of a suspicion without witnesses protects the target.',
  };
};
