// Part B. The rule of B12, with more participants.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import { loneAbort } from '../causes/lone-abort.ts';
import { agreement, ATOMIC_COMMITMENT, begin, settle, validity } from '../commit-rules.ts';
import { crashPoints, spread } from '../run.ts';
import { expectNobodyUncertain } from './uncertain.ts';

const guide =
  'First make B11 and B12 pass. A new coordinator brings all other participants to one state, however many there are.';
const spec = {
  nodes: nodesOf({ 'coordinator-3pc': 1, 'participant-3pc': 5 }),
  invariants: [validity, agreement(guide)],
  network: { delayMs: 5 },
};

const test = labTest<Transactions>({
  id: 'B17',
  title: 'with three phases, a new coordinator leaves none of five participants uncertain',
  reading: ATOMIC_COMMITMENT,
  guide,
  run: async (subject) => {
    const runWith = async (...faults: readonly Fault[]) => {
      const cluster = subject.cluster({ ...spec, faults });
      begin(cluster);
      await settle(cluster);
      expectNobodyUncertain(cluster);
      return cluster;
    };
    for (const crash of spread(crashPoints(await runWith(), ['c1']), 15)) await runWith(crash);
  },
});

export const manyUncertain = explainedTest<Transactions>(test, loneAbort);
