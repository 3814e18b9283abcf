import type { NodeId } from '@netsplit/simulator';
import { periodAt, periods, probesOf, reportsOf, type Group } from '../group.ts';

/** The failure of one member costs no period its probe. For a member that always has others to probe. */
export function expectAProbeInEachPeriod(cluster: Group, node: NodeId, failed: NodeId): void {
  const probes = probesOf(cluster, node);
  const begun = new Set(probes.map(({ atMs }) => atMs));
  const starts = Array.from({ length: periodAt(cluster.nowMs) - 1 }, (_, index) => periods(index));
  const idleMs = starts.find((atMs) => !begun.has(atMs));
  const report = reportsOf(cluster, failed).find((act) => act.node === node);
  // A1 judges the periods before a failure.
  if (idleMs === undefined || report === undefined || idleMs < report.atMs) return;
  const timer = cluster.acts.find(
    (act) => act.kind === 'timer' && act.node === node && act.atMs === idleMs,
  );
  cluster.expect(
    false,
    `${node} reported ${failed} at ${report.atMs} ms (#${report.event}), and probed nobody in the period that began at ${idleMs} ms`,
    timer ?? report,
    idleMs === report.atMs
      ? 'When a period begins, judge the last probe, and then begin the next one, also if the last one failed. Do not return after the report.'
      : 'Probe one member in every period, and set the timer again in each. A failed member has no turn, so go on to the next member in the same period. At the end of the list, shuffle a new round.',
  );
}
