// Explains a broken rule by an earlier act in which a restarted server showed another log than it must have.

import type { Invariant } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { LateSyncs } from '../late-sync.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { stateLosses } from './evidence.ts';
import { LogSteps } from './log-steps.ts';
import { stepsOf, type WrongStep } from './steps.ts';

/** The same rule, with that cause in its report. It is for properties, which have no explainers. No crash may strike inside a handler. */
export function withRestartedLog(rule: Invariant<Raft>): Invariant<Raft> {
  return {
    ...rule,
    watch: (report, cluster) =>
      rule.watch((sentence, act, advice) => {
        const cause = wrongLogAfterRestart(cluster);
        if (cause === undefined) report(sentence, act, advice);
        else
          report(
            `${sentence.split('. ')[0]}. It goes wrong at #${cause.at.event}: ${cause.sentence}`,
            act,
            cause.advice,
          );
      }, cluster),
  };
}

function wrongLogAfterRestart(cluster: RaftCluster): WrongStep | undefined {
  const logs = new LogSteps(cluster);
  const syncs = new LateSyncs();
  for (const step of stepsOf(cluster)) {
    for (const act of step.acts) syncs.see(act);
    // LogSteps takes a reply for that of the request in the same event.
    if (syncs.hasSeenOne) return undefined;
    const found = logs.check(step);
    if (found !== undefined) return stateLosses(cluster, step.node, 0, step.event).crash && found;
  }
  return undefined;
}
