// Checks the times that processes gave to their events.

import type { Cluster } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { LamportClocks } from '../contract.ts';
import { blameMissingEvent } from './causes/missing-event.ts';

/** Expects that the events of a process have these times, in order, and that there are no further events. */
export function expectTimes(
  cluster: Cluster<LamportClocks>,
  node: NodeId,
  times: readonly number[],
  because: string,
  advice?: string,
): void {
  const stamped = cluster.outputs('stamped').filter((act) => act.node === node);
  if (stamped.length !== times.length) blameMissingEvent(cluster, node);
  const wrong = times.findIndex((time, index) => stamped[index]?.data.time !== time);
  const told = stamped.map(({ data }) => data.time).join(', ') || 'none';
  cluster.expect(
    wrong === -1 && stamped.length === times.length,
    `the events of ${node} were given the times ${told}, and by the rules they have ${times.join(', ')}: ${because}`,
    stamped[wrong],
    advice,
  );
}
