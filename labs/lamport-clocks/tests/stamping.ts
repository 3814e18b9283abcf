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
  const told = stamped.map(({ data }) => data.time);
  cluster.expect(
    wrong === -1 && stamped.length === times.length,
    `${node} gave its events ${timesText(told)}, and the rules give ${timesText(times)}: ${because}`,
    stamped[wrong],
    advice,
  );
}

function timesText(times: readonly number[]): string {
  if (times.length === 0) return 'no time';
  return `${times.length === 1 ? 'the time' : 'the times'} ${times.join(', ')}`;
}
