// A scene of E7: the refutation of a target is no ack.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, losePings, news, nextSent, tell } from '../puppets.ts';
import { periodStartsMs, TOLERANCE_MS } from './open-period.ts';

/** A member may judge this probe or drop it. Neither takes back the point that its own refutation has cost. */
export async function hearTheTargetRefute(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3, 'lifeguard');
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  const teller = probe.to === 'm2' ? 'm3' : 'm2';
  const suspected = await tell(cluster, [news('m1', 'suspect', 0, teller)], teller);
  const heard = await tell(cluster, [news(probe.to, 'alive', 1)], teller);
  await cluster.runFor(periods(4));
  const [beginMs = 0, endMs = Infinity] = periodStartsMs(cluster, 'm1').filter(
    (atMs) => atMs > heard.atMs,
  );
  cluster.expect(
    endMs - beginMs > periods(1) + TOLERANCE_MS,
    `m1 probed ${probe.to} (#${probe.event}) and refuted a suspicion of itself (#${suspected.event}). It got no ack, and heard from ${teller} that ${probe.to} has a new incarnation (#${heard.event}). Its next period lasted ${Math.round(endMs - beginMs)} ms, as if the probe had been acked`,
    heard,
    'Your refutation costs a point, and only an ack of your probe takes one away. News that the target is alive is no ack: it may be older than your ping.',
  );
}
