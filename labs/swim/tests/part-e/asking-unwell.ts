// A scene of E14: a restarted member has the worst health, and still waits for its welcome.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, losePings, nextSent, sentSince } from '../puppets.ts';
import { knowsHello } from './part-d-built.ts';
import { ruinHealth, WORST_HEALTH } from './ruined-health.ts';

export async function askWhileUnwell(subject: Subject<Swim>): Promise<void> {
  if (!(await knowsHello(subject))) return;
  const cluster = await amongPuppets(subject, 3, 'lifeguard');
  cluster.crash('m1');
  await cluster.runFor(100);
  losePings(cluster);
  cluster.restart('m1');
  await nextSent(cluster, 'hello');
  await ruinHealth(cluster, 'm1#2');
  const since = { event: cluster.eventCount + 1 };
  const longest = WORST_HEALTH + 1;
  await cluster.runFor(periods(longest) + 50);
  cluster.expect(
    sentSince(cluster, since, 'hello').length > 0,
    `m1 restarted, and refuted ${longest} suspicions before it had a 'welcome'. In the longest period, ${periods(longest)} ms, it sent no further 'hello'`,
    cluster.acts.findLast(({ kind, node }) => kind === 'timer' && node === 'm1'),
    "Your health changes only how long a period lasts. Go on asking in each period until a 'welcome' comes: without it, you may never hear of the rest of the group.",
  );
}
