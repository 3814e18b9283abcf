// Explains a run that ends with a wrong belief about a member that is down, or has left.

import type { Explainer, Finding } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';
import { mayHaveForgotten } from '../agreement.ts';
import { beliefs, FIRST_INCARNATION, live, periods, type Group } from '../group.ts';
import { lastBelief } from './evidence.ts';

/** Only the end of the run is evidence. It has no faults and no requests. */
const LAST_PERIODS = 60;

/** The outputs of a member about itself contradict its last request. */
export const wrongStanding: Explainer<Swim> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  for (const node of live(cluster)) {
    const last = cluster.acts.findLast(
      (act) => act.node === node && ['requested', 'started'].includes(act.kind),
    );
    if (last?.kind !== 'requested') continue;
    const [at] = cluster.responses(({ id }) => id === last.id);
    const own = lastBelief(cluster, node, node);
    if (at?.response.kind === 'left' && own?.data.state !== 'left')
      return {
        isWhole: true,
        sentence: `the members never agree on the group. ${node} answered a leave at #${at.event}, but its outputs do not say that it has left`,
        at,
        advice:
          "On 'leave', output and spread an update with your own name and the state 'left'. From then on ignore news about yourself. Answer when the update has been passed on often enough (D2).",
      };
    if (at?.response.kind === 'joined' && own?.data.state === 'left')
      return {
        isWhole: true,
        sentence: `the members never agree on the group. ${node} answered a join at #${at.event}, but its last output about itself (#${own.event}) says that ${own.data.member} has left`,
        at: own.event > at.event ? own : at,
        advice:
          "A 'join' ends the departure: keep no state of it. Output and spread that you are alive, under the next name (D3).",
      };
  }
  return undefined;
};

/** A member takes one for alive that is down or has left. */
export const unnoticedAbsence: Explainer<Swim> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const held = beliefs(cluster);
  const members = live(cluster).filter((node) => held.of(node, node)?.state !== 'left');
  for (const node of members) {
    const absent = cluster.nodes.find(
      (other) =>
        !members.includes(other) &&
        held.of(node, other)?.state === 'alive' &&
        !mayHaveForgotten(cluster, node, other),
    );
    if (absent !== undefined) return lastProbe(cluster, node, absent);
  }
  return undefined;
};

function lastProbe(cluster: Group, node: NodeId, absent: NodeId): Finding<Swim> | undefined {
  const sinceMs = cluster.nowMs - periods(LAST_PERIODS);
  const known = lastBelief(cluster, node, absent);
  if ((known?.atMs ?? 0) >= sinceMs) return undefined;
  const own = cluster.acts.filter((act) => act.node === node && act.atMs >= sinceMs);
  const timers = own.filter(({ kind }) => kind === 'timer');
  const probe = own.find(
    (act) =>
      act.kind === 'sent' &&
      act.to === absent &&
      act.message.kind === 'ping' &&
      timers.some(({ event }) => event === act.event),
  );
  const whom = `${absent}, which ${cluster.isUp(absent) ? 'has left' : 'is down'},`;
  if (probe === undefined)
    return {
      sentence: `${node} has not probed ${whom} in the last ${LAST_PERIODS} periods`,
      advice:
        'Keep your periods running, and give every member a turn in each round, also one that came or came back later.',
    };
  const endMs = probe.atMs + periods(1);
  const during = own
    .filter((act) => act.kind === 'delivered')
    .filter((act) => act.event > probe.event && act.atMs < endMs);
  const ack = during.find(
    ({ message }) => message.kind === 'ack' && nodeOf(message.member) === absent,
  );
  const probed = `${node} probed ${whom} at #${probe.event}`;
  if (ack !== undefined)
    return {
      sentence: `${probed}, and ${ack.from} sent it an ack in that name at #${ack.sentBy}`,
      at: ack,
      advice:
        cluster.sent((act) => act.node === absent && act.atMs >= sinceMs).length > 0
          ? 'When your departure has been passed on often enough, stop your timers and ignore all messages.'
          : 'A proxy forwards an ack only when the target has answered its ping.',
    };
  const incarnation =
    (known?.data.incarnation ?? FIRST_INCARNATION) > FIRST_INCARNATION
      ? `Suspect the incarnation that you know of the target, here ${known?.data.incarnation}: a suspicion of an earlier one overrides nothing. `
      : '';
  const others = during
    .slice(0, 3)
    .map(({ event }) => `#${event}`)
    .join(', ');
  return {
    sentence: `${probed}, got no ack of it in that period, and output no suspicion${others && `. Other messages came meanwhile (${others})`}`,
    at: timers.find(({ atMs }) => atMs >= endMs) ?? probe,
    advice: `${incarnation}Only an ack with the number of the probe answers it. Without one, suspect the target when the period ends, under the name that you probed.`,
  };
}
