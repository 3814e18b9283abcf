// Parts A and D: a count or a clock does not fit into 32 bits.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { expectRightHistory } from '../advised-history.ts';
import { CHAIN, invariants } from '../handoff-rules.ts';
import { at, History, merges, toldSteps } from '../history.ts';
import { COUNTERS, HANDOFF } from '../readings.ts';
import { ask, expectSettled, replicas } from '../replicas.ts';
import { assign, count, G_COUNTER, LWW_REGISTER, PN_COUNTER } from '../specifications.ts';

const LARGE = 5_000_000_001;
const USE_ALL_BITS =
  'A count may need more than 32 bits. Operators such as | and >>>, and integers of 32 bits, cut it off.';

export const largeCounters = labTest<Crdts>({
  id: 'A17',
  title: 'counters and timestamps stay exact beyond 32 bits',
  reading: COUNTERS,
  guide: `First make A1 and A2 pass. ${USE_ALL_BITS}`,
  run: async (subject) => {
    for (const [type, by] of [
      [G_COUNTER, LARGE],
      [PN_COUNTER, LARGE],
      [PN_COUNTER, -LARGE],
    ] as const) {
      const steps = [at('a', count(1)), at('b', count(by)), merges('a')];
      new History(subject.functions(), type, steps).expectValues(
        (step) => `in ${type.name}, ${toldSteps(steps.slice(0, step)).join('; ')}. Now `,
      );
    }
    for (const nowMs of [2 ** 31, 2 ** 32]) {
      expectRightHistory(subject.functions(), LWW_REGISTER, {
        steps: [
          at('a', assign('red'), 5),
          merges('b'),
          at('b', assign('blue'), nowMs),
          merges('a'),
        ],
        advice:
          'First make A3 pass. A clock may need more than 32 bits. Operators such as | and >>>, and integers of 32 bits, cut it off.',
      });
    }
  },
});

export const largeHandoff = labTest<Crdts>({
  id: 'D19',
  title: 'a handoff counter stays exact beyond 32 bits',
  reading: HANDOFF,
  guide: `First make D1 pass. ${USE_ALL_BITS}`,
  run: async (subject) => {
    const cluster = replicas(subject, CHAIN, invariants);
    await ask(cluster, 'p1', count(LARGE));
    await expectSettled(cluster, LARGE, 'p1 counted that in one request');
  },
});
