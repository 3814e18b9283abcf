// Part F: a proposer is told the chosen value, and goes on waiting.

import type { Explainer } from '@netsplit/harness';
import type { DelayedSynod } from '../../contract.ts';
import { crashBetween } from './restarts.ts';

export const ignoredLearn: Explainer<DelayedSynod> = (cluster, { kind, sentence }) => {
  if (kind === 'invariant') return undefined;
  for (const { node, answered, abandoned, invokedAtMs } of cluster.operations) {
    const [at] = cluster.delivered(
      (act) => act.node === node && act.atMs > invokedAtMs && act.message.kind === 'Learn',
    );
    if (answered || abandoned || at === undefined) continue;
    if (crashBetween(cluster, node, at.event - 1, Infinity) !== undefined) continue;
    return {
      sentence: `${sentence.split('. ')[0]}. ${node} got Learn at #${at.event}, and did not answer`,
      isWhole: true,
      at,
      advice:
        'A Learn names the chosen value. Answer each request that waits with it, whether you lead or not.',
    };
  }
  return undefined;
};
