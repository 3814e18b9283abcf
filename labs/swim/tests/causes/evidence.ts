// Finds the event at which a probe or a piece of news went wrong. A report lists each event that its sentence names as `#12`.

import type { SentAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { type Message, nodeOf, PERIOD_MS, type State } from '../../given.ts';
import { live, probesOf, type Group, type GroupAct, type Report } from '../group.ts';

/** The output with the present belief of `node` about the node `other`. */
export function lastBelief(cluster: Group, node: NodeId, other: NodeId): Report | undefined {
  return cluster
    .outputs('believes')
    .findLast((act) => act.node === node && nodeOf(act.data.member) === other);
}

/** The first message since a moment that told a member its own state. */
export function toldOfItself(
  cluster: Group,
  state: State,
  { node, sinceMs = 0 }: { node?: string; sinceMs?: number },
): GroupAct | undefined {
  return cluster.delivered(
    (act) =>
      act.atMs >= sinceMs &&
      act.node === (node ?? act.node) &&
      act.message.updates.some((one) => nodeOf(one.member) === act.node && one.state === state),
  )[0];
}

/** The first ack that reached a member in the period of this probe, and claims to answer for its target. */
export function ackDuring(cluster: Group, probe: SentAct<Swim> | undefined): GroupAct | undefined {
  if (probe === undefined) return undefined;
  return cluster.delivered(
    ({ node, event, atMs, message }) =>
      node === probe.node &&
      event > probe.event &&
      atMs < probe.atMs + PERIOD_MS &&
      message.kind === 'ack' &&
      nodeOf(message.member) === probe.to,
  )[0];
}

/** Follows the indirect probe before a wrong report through one proxy, up to the last step that happened. */
export function indirectProbe(cluster: Group, report: Report): StallCause<Swim> {
  const {
    node: asker,
    data: { member: target },
  } = report;
  const probe = probesOf(cluster, asker).findLast(
    ({ to, atMs }) => to === target && atMs < report.atMs,
  );
  const since = cluster.delivered(
    ({ event }) => event > (probe?.event ?? Infinity) && event < report.event,
  );
  const request = since.find(({ from, message }) => from === asker && message.kind === 'ping-req');
  if (request === undefined) return { sentence: 'No proxy had got its ping-req', at: report };
  const proxy = request.node;
  const ack = (sender: NodeId, receiver: NodeId) =>
    since.find(
      ({ from, node, event, message }) =>
        from === sender && node === receiver && event > request.event && message.kind === 'ack',
    );
  const [answer, forwarded] = [ack(target, proxy), ack(proxy, asker)];
  const asked = `It had asked ${proxy} (#${request.event})`;
  if (answer === undefined) {
    return {
      sentence: `${asked}, which got no ack from ${target}`,
      at: report,
      advice:
        'On a ping-req, ping the target under a number of your own, and remember the asker and its number.',
    };
  }
  return {
    sentence:
      forwarded === undefined
        ? `${asked}, which got the ack (#${answer.event}) and did not forward it`
        : `${asked}, ${forwardingOf(request.message, forwarded.message)} (#${forwarded.event})`,
    at: report,
    advice:
      'A proxy forwards the ack with the number of the ping-req, and with the target as `member`. The asker counts it like a direct ack.',
  };
}

/** Says whether the proxy has forwarded a wrong ack, or the asker has ignored a right one. */
function forwardingOf(request: Message, ack: Message): string {
  if (request.kind === 'ping-req' && ack.kind === 'ack') {
    if (ack.number !== request.number) {
      return `which forwarded the ack under the number ${ack.number}, and the ping-req had ${request.number}`;
    }
    if (nodeOf(ack.member) !== request.target) {
      return `which forwarded the ack with the member ${ack.member}, not ${request.target}`;
    }
  }
  return 'and did not count the forwarded ack';
}

/** Explains why the sides of a partition have not merged since it healed. */
export function stillApart(
  cluster: Group,
  side: readonly NodeId[],
  healedMs: number,
): StallCause<Swim> {
  const [contact] = cluster.delivered(
    ({ from, node, atMs }) => atMs >= healedMs && side.includes(from) !== side.includes(node),
  );
  if (contact === undefined) {
    return {
      sentence: 'No message has gone from one side to the other since the healing',
      at: cluster.outputs('believes').at(-1),
      advice: 'In one of RECONTACT_PERIODS periods, ping a member that you have confirmed.',
    };
  }
  const told = toldOfItself(cluster, 'confirmed', { sinceMs: healedMs });
  if (told === undefined) {
    return {
      sentence: `${contact.from} reached ${contact.node}, but no message has told its receiver that it is confirmed`,
      at: contact,
      advice:
        'A ping to a confirmed member always says that it is confirmed, even after you have stopped spreading that update.',
    };
  }
  return {
    sentence: `${told.node} heard at #${told.event} that it is confirmed`,
    at: told,
    advice:
      'A member that hears that it is confirmed takes the name of its next generation, and spreads that it is alive. The others then probe it again.',
  };
}

/** A suspicion that is still open, with the next news of the suspect: that may have cancelled its timer. */
export function openSuspicion(cluster: Group): StallCause<Swim> | undefined {
  const open = live(cluster)
    .flatMap((node) => cluster.nodes.map((other) => lastBelief(cluster, node, other)))
    .find((act) => act?.data.state === 'suspect');
  if (open === undefined) return undefined;
  const { member } = open.data;
  const news = cluster.delivered(
    ({ node, event, message }) =>
      node === open.node &&
      event > open.event &&
      message.updates.some((one) => one.member === member),
  );
  return {
    sentence: `${open.node} has suspected ${member} since #${open.event}, and no timer has ended that`,
    at:
      news.find(({ message }) =>
        message.updates.some((one) => one.member === member && one.state === 'alive'),
      ) ??
      news[0] ??
      open,
    advice:
      'Each suspicion needs a running timer. Cancel it only for news that overrides the suspicion, not for outdated news.',
  };
}

/** A crashed member that a live one still takes for alive after a refutation: a suspicion of an earlier incarnation overrides nothing. */
export function unsuspectedCrash(cluster: Group): StallCause<Swim> | undefined {
  const down = cluster.nodes.filter((node) => !cluster.isUp(node));
  const at = live(cluster)
    .flatMap((node) => down.map((victim) => lastBelief(cluster, node, victim)))
    .find((act) => act?.data.state === 'alive' && act.data.incarnation > 0);
  if (at === undefined) return undefined;
  const { member, incarnation } = at.data;
  return {
    sentence: `${member} is down, and ${at.node} has believed since #${at.event} that it is alive with incarnation ${incarnation}`,
    at,
    advice:
      'When a probe fails, suspect the incarnation that you know of its target. A suspicion of an earlier incarnation overrides nothing.',
  };
}
