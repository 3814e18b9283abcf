// Says which causes B6 looks for. It has a module of its own, so that the record of failures does not run it after every change.

import { explainedTest, type Explainer, type LabTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf, spreadRounds } from '../../given.ts';
import { newsIsForgotten } from '../invariants.ts';
import { partB } from '../part-b.ts';
import { unnoticedAbsence } from './absent-members.ts';
import { oldNews } from './old-news.ts';
import { hastyReport } from './suspicion-times.ts';
import { unreportedCrash } from './unreported-crash.ts';

/** B3 counts failures in a group of eight. This names what the run has and B3 lacks: a refutation, or a lower limit. */
const beyondB3: Explainer<Swim> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== newsIsForgotten.rule) return undefined;
  const { sentence, advice = '' } = violation;
  const [, node, member = '', state] =
    /^(\S+) passed on \d+ times that (\S+) is (\w+)/.exec(sentence) ?? [];
  const size = cluster.nodes.length;
  const first =
    nodeOf(member) === node && state === 'alive'
      ? 'This update is about the member itself. Count and forget it like any other, and do not spread it anew for a suspicion that you have refuted already.'
      : `If B3 passes, look at your limit first: B3 has 8 members, and here spreadRounds(${size}) is only ${spreadRounds(size)}.`;
  // B6 runs Member, which has no witnesses.
  return { advice: `${first} ${advice.replace(/ In part E,.*/, '')}` };
};

export const explainedPartB: readonly LabTest[] = partB.map((test) =>
  test.id === 'B6'
    ? explainedTest(test, oldNews, beyondB3, hastyReport, unnoticedAbsence, unreportedCrash)
    : test,
);
