// Explains a crash that a member never reports, in runs without restarts and departures.

import type { Explainer, Finding } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { beliefs, live, periods, type Group } from '../group.ts';
import { lastBelief } from './evidence.ts';

/** The members make outputs, but none of the contract's kind. No compiler tells that to a program in another language. */
export const misnamedOutput: Explainer<Swim> = (cluster) => {
  if (cluster.outputs('believes').length > 0) return undefined;
  const at = cluster.acts.find((act) => act.kind === 'output');
  if (at === undefined) return undefined;
  return {
    sentence: `No member made an output of the kind 'believes'. The output at #${at.event} has the kind '${at.output}'`,
    at,
    advice:
      "The tests read only output('believes', …). Its data has the fields member, state and incarnation.",
  };
};

/** Names a live member that does not take a crashed one for failed, and its last step towards that. */
export const unreportedCrash: Explainer<Swim> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const held = beliefs(cluster);
  for (const node of live(cluster)) {
    const victim = cluster.nodes.find((other) => !cluster.isUp(other) && !held.isOut(node, other));
    if (victim !== undefined) return lastStep(cluster, node, victim);
  }
  return undefined;
};

function lastStep(cluster: Group, node: NodeId, victim: NodeId): Finding<Swim> {
  const belief = lastBelief(cluster, node, victim);
  if (belief?.data.state === 'suspect')
    return {
      sentence: `${victim} is down, and the last output of ${node} about it (#${belief.event}) says 'suspect'`,
      at: belief,
      advice:
        "In parts A and B, a failed probe makes its target 'confirmed'. From part C on, a timer confirms the suspicion. Do not cancel it or set it anew, unless news overrides that suspicion.",
    };
  const own = cluster.acts.filter((act) => act.node === node);
  const pings = cluster.sent((act) => act.node === node && act.message.kind === 'ping');
  const last = pings.findLast(({ to }) => to === victim);
  const missed = `${victim} is down, and ${node} still takes it for alive`;
  if (last !== undefined && cluster.nowMs - last.atMs <= periods(2 * cluster.nodes.length))
    return {
      sentence: `${missed}, though it pinged ${victim} at #${last.event}`,
      at: last,
      advice:
        'Give each member a turn in each round, and judge each probe when its period ends. A proxy sends an ack only when the target has answered its ping.',
    };
  const since = last === undefined ? 'its start' : `${Math.round(last.atMs)} ms (#${last.event})`;
  // By then, the victim's next turn was due.
  const dueMs = (last?.atMs ?? 0) + periods(2 * cluster.nodes.length);
  const at = own.findLast(({ kind, atMs }) => kind === 'timer' && atMs <= dueMs);
  return {
    sentence: `${missed}. It has not pinged ${victim} since ${since}`,
    ...(at !== undefined && { at }),
    advice:
      'Set the timer again in every period, and begin a new round when one ends. A member leaves the rounds only when you output that it is confirmed.',
  };
}
