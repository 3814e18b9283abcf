// Part E does not need part D. So a scene with later lives runs only if the code shows that it has them.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { beliefs, periods, type Group } from '../group.ts';
import { amongPuppets, news, sentSince, tell } from '../puppets.ts';

/** Whether a restarted member sends a hello. */
export async function knowsHello(subject: Subject<Swim>): Promise<boolean> {
  const cluster = await amongPuppets(subject, 2, 'lifeguard');
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await cluster.runFor(periods(1));
  return sentSince(cluster, { event: 0 }, 'hello').length > 0;
}

/** Tells m1 that it is confirmed. Returns whether it has become m1#2. */
export async function takesANewName(cluster: Group): Promise<boolean> {
  await tell(cluster, [news('m1', 'confirmed')]);
  return beliefs(cluster).of('m1', 'm1')?.member === 'm1#2';
}
