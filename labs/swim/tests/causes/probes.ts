// Finds the step of a probe that a member lacks.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { isReport, periods, probesOf } from '../group.ts';
import { numberOf } from '../puppets.ts';
import { ackDuring } from './evidence.ts';

/** The test failed at the first report of the run, and the probe before it had got a right ack. */
export const uncountedAck: Explainer<Swim> = (cluster, { event }) => {
  const report = cluster.outputs('believes').find(isReport);
  if (report === undefined || report.event !== event) return undefined;
  const probe = probesOf(cluster, report.node).findLast((act) => act.event < report.event);
  const ack = ackDuring(cluster, probe);
  if (probe?.to !== report.data.member || ack?.kind !== 'delivered') return undefined;
  const isRight = ack.message.kind === 'ack' && ack.message.number === numberOf(probe);
  if (!isRight || ack.event > report.event) return undefined;
  return {
    sentence: `${report.node} had got the ack of that probe at #${ack.event}`,
    advice:
      'When an ack has the number of your probe, mark the probe as answered. When a period begins, look at that mark before you begin the next probe.',
  };
};

/** For groups in which no member leaves: m1 has probed, and then sent no ping for two periods. */
export const stoppedPeriods: Explainer<Swim> = (cluster, _violation, { id }) => {
  const isLifeguard = id.startsWith('E');
  const last = cluster.sent(({ node, message }) => node === 'm1' && message.kind === 'ping').at(-1);
  // At the worst health, a period lasts nine times as long.
  const longestMs = periods(isLifeguard ? 9 : 1);
  if (last === undefined || cluster.nowMs - last.atMs <= 2 * longestMs) return undefined;
  // A member that takes all others for failed has no target.
  if (last !== probesOf(cluster, 'm1').at(-1) || cluster.outputs('believes').some(isReport))
    return undefined;
  return {
    sentence: `m1 began its last period at ${last.atMs} ms (#${last.event})`,
    at: cluster.acts.findLast(({ kind, node }) => kind === 'timer' && node === 'm1') ?? last,
    advice: isLifeguard
      ? 'LifeguardMember needs the periods of Member. If it overrides onTimer, pass all timers but its own to super.onTimer.'
      : "A timer fires once. Call setTimer('period', PERIOD_MS) in onStart, and again each time it fires. Each time, ping one member.",
  };
};
