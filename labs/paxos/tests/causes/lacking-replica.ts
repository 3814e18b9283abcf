// Part B: a run stalls, and a running replica lacks a slot that has left the disks of the others.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ALONE_MS } from '../steering.ts';
import { removalOf } from './lost-slots.ts';

export const deletedWhileLacking: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const applied = cluster.outputs('applied');
  const recent = cluster.delivered(({ atMs }) => atMs > cluster.nowMs - ALONE_MS);
  for (const behind of cluster.nodesOf('replica')) {
    const last = Math.max(
      0,
      ...applied.filter(({ node }) => node === behind).map(({ data }) => data.slot),
    );
    const missed = applied.filter(({ data }) => data.slot > last);
    const heard = new Set(recent.filter(({ node }) => node === behind).map(({ from }) => from));
    const isLost = ({ data }: (typeof applied)[number]): boolean =>
      missed.every(
        (one) =>
          one.data.slot !== data.slot ||
          !heard.has(one.node) ||
          removalOf(cluster, one.node, one.data) !== undefined,
      );
    const lost = missed.find((one) => heard.has(one.node) && isLost(one));
    if (lost === undefined) continue;
    // A replica that was sent a whole store applies nothing, and saves the results.
    const result = JSON.stringify(lost.data.result);
    const hasIt = cluster.acts.some(
      (act) =>
        act.kind === 'wrote' &&
        act.node === behind &&
        JSON.stringify(act.value ?? null).includes(result),
    );
    const at = removalOf(cluster, lost.node, lost.data);
    if (hasIt || at === undefined) continue;
    return {
      sentence: `${behind} has never applied slot ${lost.data.slot}, and ${lost.node} took it off its disk at #${at.event}`,
      at,
      advice: `Delete a slot only when every replica has said that it has applied it. Take the lowest of their numbers, and count 0 for one that has applied nothing or was never heard. If you delete sooner, ${behind} needs your whole store.`,
    };
  }
  return undefined;
};
