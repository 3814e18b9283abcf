// A test of one's own may pass because it never got to its subject. It may also mean to, so these are only warnings.

import { warnOnce } from '@netsplit/simulator/parts';
import type { Cluster } from '../cluster/cluster.ts';
import { HostedCluster } from '../cluster/hosted-cluster.ts';

/** Warns if the test made requests and ran no event, or caught the error of its own `expect`. */
export function warnOfSkippedChecks(title: string, clusters: readonly Cluster[]): void {
  if (clusters.some(({ eventCount, operations }) => eventCount === 0 && operations.length > 0))
    warnOnce(`the test "${title}" made requests, and no event ran: call runFor or runUntil`);
  for (const cluster of clusters) {
    if (!(cluster instanceof HostedCluster) || cluster.failedExpectation === undefined) continue;
    warnOnce(
      `the test "${title}" passed although an expectation failed: ${cluster.failedExpectation}. Does it catch the error of expect?`,
    );
  }
}

export function warnOfBrokenRules(title: string, clusters: readonly Cluster[]): void {
  for (const cluster of clusters) {
    if (!(cluster instanceof HostedCluster) || cluster.brokenRule === undefined) continue;
    warnOnce(
      `the test "${title}" passed although its run broke the rule "${cluster.brokenRule}": does it catch the error of runFor or runUntil, or lack an await?`,
    );
  }
}

/** Warns of faults that had no effect. An example may try one fault at many points, so one effect in any cluster is enough. */
export function warnOfIdleFaults(title: string, clusters: readonly Cluster[]): void {
  const faults = clusters.flatMap((cluster) => cluster.faults);
  const partitions = faults.filter((fault) => fault.kind === 'partition');
  const sides = partitions.map(({ groups }) => groups.filter(({ length }) => length > 0).length);
  if (sides.length > 0 && sides.every((count) => count < 2))
    warnOnce(`in the test "${title}", a partition cut no link: only one of its groups has nodes`);
  for (const fault of faults) {
    if (fault.kind !== 'crash' || (fault.afterWrite ?? fault.afterEffects) === undefined) continue;
    const hasCrashed = ({ acts }: Cluster): boolean =>
      acts.some(
        ({ kind, node, atMs }) => kind === 'crashed' && node === fault.node && atMs >= fault.atMs,
      );
    if (clusters.some(hasCrashed)) continue;
    const trigger =
      fault.afterWrite === undefined
        ? `a handler with ${fault.afterEffects} effects`
        : `a write of a key that begins with "${fault.afterWrite}"`;
    warnOnce(
      `in the test "${title}", the crash of ${fault.node} never happened: it waits for ${trigger}`,
    );
  }
}
