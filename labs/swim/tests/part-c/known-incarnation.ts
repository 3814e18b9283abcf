// A scene of C11: a member that has refuted a suspicion can be suspected again.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods, probesOf } from '../group.ts';
import { amongPuppets, expectBelief, inWords, news, tell } from '../puppets.ts';

/** The probe begins after the refutation, so the probed incarnation and the present one are the same. */
export async function suspectTheKnownIncarnation(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const refutation = news('m3', 'alive', 2);
  const heard = await tell(cluster, [refutation]);
  cluster.crash('m3');
  const probeOfM3 = () =>
    probesOf(cluster, 'm1').find(({ to, event }) => to === 'm3' && event > heard.event);
  for (let period = 0; period < 4 && probeOfM3() === undefined; period++)
    await cluster.runFor(periods(1));
  const probe = probeOfM3();
  // Part A judges whether each member has its turn.
  if (probe === undefined) return;
  await cluster.runFor(periods(1));
  expectBelief(
    cluster,
    news('m3', 'suspect', 2),
    `m1 heard ${inWords(refutation)} (#${heard.event}). Then m3 crashed, and a probe of it (#${probe.event}) got no ack`,
    cluster.acts.findLast(
      ({ kind, node, atMs }) =>
        kind === 'timer' && node === 'm1' && atMs <= probe.atMs + periods(1),
    ),
    'When a probe fails, suspect the incarnation that you know of its target: not the first one, and not your own. A suspicion of an earlier incarnation overrides nothing, so a member that has refuted once could crash unnoticed.',
  );
}
