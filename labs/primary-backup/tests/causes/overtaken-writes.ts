// B17 fails at a read, long after the two writes have reached the backup. This names those deliveries, so that the report lists them.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { everyRun } from '../several-parts/every-run.ts';

const overtakenWrite: Explainer<PrimaryBackup> = (cluster, violation, { guide }) => {
  const advice = violation.advice ?? guide;
  const [firstWrite] = cluster.delivered(
    ({ from, node }) => ['c1', 'c2'].includes(from) && node === 's1',
  );
  if (violation.kind !== 'invariant' || typeof advice !== 'string' || firstWrite === undefined)
    return undefined;
  const arrivals = cluster.delivered(
    ({ from, node, event }) => from === 's1' && node === 's2' && event > firstWrite.event,
  );
  for (const early of arrivals) {
    const late = arrivals.find(({ event, sentBy }) => event > early.event && sentBy < early.sentBy);
    if (late === undefined) continue;
    return {
      sentence: `s1 sent messages to its backup s2 at #${late.sentBy} and #${early.sentBy}. The second arrived at #${early.event}, and the first only at #${late.event}`,
      advice,
    };
  }
  if (arrivals.length === 0) return undefined;
  return {
    sentence: `The messages of s1 reached its backup s2 at ${arrivals.map(({ event }) => `#${event}`).join(' and ')}`,
    advice:
      'First make B10 pass. Compare what s2 does with each forwarded command with what s1 does. Both have to perform each write once, and in the same order, in whichever order the confirmations arrive.',
  };
};

/** The searches of part B in `everyRun`, with the explanation in B17. */
export const explainedSearches: readonly LabTest[] = everyRun.B.map((test) =>
  test.id === 'B17' ? explainedTest(test, overtakenWrite) : test,
);
