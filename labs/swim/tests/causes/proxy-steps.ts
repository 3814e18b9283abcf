// Finds a message of an indirect probe that has the wrong kind, receiver or target. For runs in which every member has its first name.

import type { DeliveredAct, Explainer, Finding } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS, PERIOD_MS } from '../../given.ts';
import { isReport, probesOf, type Group } from '../group.ts';
import { numberOf } from '../puppets.ts';

/** Follows the first ping-req. The run may end in the event that sends it. */
export const misdirectedErrand: Explainer<Swim> = (cluster) => {
  const [request] = cluster.sent(({ message }) => message.kind === 'ping-req');
  if (request?.message.kind !== 'ping-req') return undefined;
  const { node, event, to, message } = request;
  const probe = probesOf(cluster, node).findLast((act) => act.event < event);
  if (probe === undefined || request.atMs % PERIOD_MS === 0) return undefined;
  if (message.target !== probe.to)
    return {
      sentence: `${node} probed ${probe.to} (#${probe.event}). Then it sent ${to} a ping-req with "${message.target}" as \`target\``,
      isWhole: true,
      at: request,
      advice:
        'Send the ping-req to a proxy. Its `target` is the member that has not answered your ping.',
    };
  const [asked] = cluster.delivered((act) => act.sentBy === event && act.node === to);
  return asked && wrongStep(cluster, asked, message.target);
};

function wrongStep(
  cluster: Group,
  asked: DeliveredAct<Swim>,
  target: string,
): Finding<Swim> | undefined {
  const { node, from, event } = asked;
  const story = `${from} asked ${node} to ping ${target} (#${event})`;
  const sent = cluster.sent((act) => act.event === event);
  const ping = sent.find(({ to, message }) => to === target && message.kind === 'ping');
  if (ping === undefined) {
    const [at] = sent;
    return (
      at && {
        sentence: `${story}, and ${node} sent its ${at.message.kind} to ${at.to} instead`,
        isWhole: true,
        at,
        advice:
          "On a ping-req, send a 'ping' to its `target`, under a number of your own. Remember the asker and its number.",
      }
    );
  }
  const [answer] = cluster.delivered(
    (act) =>
      act.event > event &&
      act.node === node &&
      act.from === target &&
      act.message.kind === 'ack' &&
      act.message.number === numberOf(ping),
  );
  const acks = cluster.sent((act) => act.event === answer?.event && act.message.kind === 'ack');
  const [at] = acks;
  if (at === undefined || acks.some(({ to }) => to === from)) return undefined;
  const [other] = cluster.delivered(
    (act) =>
      act.node === node &&
      act.from === at.to &&
      act.event < at.event &&
      act.message.kind === 'ping-req',
  );
  const mixedUp =
    other === undefined
      ? ''
      : ` ${at.to} had asked ${node}, too (#${other.event}), so the two errands may be mixed up. Keep each under the very number that you put into its ping.`;
  return {
    sentence: `${story}. ${node} got the ack, and forwarded it to ${at.to}`,
    isWhole: true,
    at,
    advice: `Forward the ack to the member that asked. Remember it when the ping-req comes: the sender of the ack is the target.${mixedUp}`,
  };
}

/** The test failed at a probe without an ack, and nobody has sent a ping-req. */
export const missingAckTimer: Explainer<Swim> = (cluster, { event }) => {
  if (cluster.sent(({ message }) => message.kind === 'ping-req').length > 0) return undefined;
  const [probe] = cluster.sent((act) => act.event === event && act.message.kind === 'ping');
  if (probe === undefined) return undefined;
  const timer = cluster.acts.find(
    ({ kind, node, atMs }) =>
      kind === 'timer' && node === probe.node && atMs > probe.atMs && atMs < probe.atMs + PERIOD_MS,
  );
  if (timer !== undefined) return undefined;
  return {
    sentence: `No timer of ${probe.node} fired between that ping and the end of its period`,
    advice: `With each ping of a probe, set a second timer for ACK_WITHIN_MS, ${ACK_WITHIN_MS} ms. If it fires before the ack, send 'ping-req' to PROXIES others.`,
  };
};

/** The asker ignored a forwarded ack, and its ping-req had another number than its ping. That alone is allowed. */
export const secondNumber: Explainer<Swim> = (cluster, { sentence, event = 0 }) => {
  if (!sentence.includes('did not count the forwarded ack')) return undefined;
  const node = cluster.acts.find((act) => act.event === event)?.node ?? '';
  const probe = probesOf(cluster, node).findLast((act) => act.event < event);
  if (probe === undefined) return undefined;
  const [request] = cluster.sent(
    (act) => act.node === node && act.event > probe.event && act.message.kind === 'ping-req',
  );
  if (request === undefined || numberOf(request) === numberOf(probe)) return undefined;
  return {
    sentence: `Its ping had the number ${numberOf(probe)}, and its ping-req had ${numberOf(request)} (#${request.event})`,
    advice:
      'A proxy forwards the ack under the number of the ping-req. Put the number of your probe into each ping-req.',
  };
};

/** The first report of the run came before the period of its probe was over. */
export const earlyVerdict: Explainer<Swim> = (cluster) => {
  const at = cluster.outputs('believes').find(isReport);
  const probe = at && probesOf(cluster, at.node).findLast(({ event }) => event < at.event);
  if (at === undefined || probe?.to !== at.data.member) return undefined;
  const waitedMs = Math.round(at.atMs - probe.atMs);
  if (waitedMs >= PERIOD_MS) return undefined;
  return {
    sentence: `${at.node} probed ${probe.to} (#${probe.event}), and reported it after only ${waitedMs} ms. The others can reach ${probe.to}`,
    isWhole: true,
    at,
    advice:
      'After ACK_WITHIN_MS, only ask the proxies. Judge a probe when its period ends: an ack may come until then.',
  };
};
