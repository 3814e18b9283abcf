// Part A. One participant stays silent, and the coordinator must answer in time.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { participantsOf, PATIENCE_MS } from '../../given.ts';
import { nodesOf, TWO_PHASE } from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT as reading, begin, twoPhaseRules } from '../commit-rules.ts';
import { isolate } from '../run.ts';

const spec = { nodes: TWO_PHASE, invariants: twoPhaseRules, network: { delayMs: 5 } };
const NINE = nodesOf({ coordinator: 1, participant: 9 });

/** Each vote comes before a patience that began with the last vote would end. */
const BETWEEN_VOTES_MS = 0.8 * PATIENCE_MS;

export const missingVotes: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'A13',
    title: 'after a no, the coordinator waits for no other vote',
    reading,
    guide: 'First make A2 pass.',
    run: async (subject) => {
      for (const [refuser, silent] of [
        ['p1', 'p3'],
        ['p3', 'p1'],
      ] as const) {
        const cluster = subject.cluster(spec);
        isolate(cluster, silent);
        const asked = begin(cluster, 't1', refuser);
        await cluster.runFor(PATIENCE_MS);
        cluster.expect(
          asked.answered,
          `c1 has not answered ${asked.id} at ${PATIENCE_MS} ms, although ${refuser} has no work and must vote no. Only ${silent} is silent`,
          asked,
          'One no decides the transaction. A participant without work sends its no, and the coordinator then aborts without the other votes.',
        );
      }
      for (const refuser of ['p1', 'p5', 'p9']) {
        const cluster = subject.cluster({ ...spec, nodes: NINE });
        isolate(cluster, 'c1', refuser);
        const asked = begin(cluster, 't1', refuser);
        await cluster.runFor(PATIENCE_MS);
        cluster.expect(
          asked.answered,
          `c1 has not answered ${asked.id} at ${PATIENCE_MS} ms, although ${refuser} has no work and must vote no. The other eight participants are silent`,
          asked,
          'The coordinator asks all participants at once, however many there are. One no decides the transaction.',
        );
      }
    },
  }),
  labTest<Transactions>({
    id: 'A14',
    title: 'slow votes do not prolong the wait for a silent participant',
    reading,
    guide: 'First make A3 pass.',
    run: async (subject) => {
      const nodes = nodesOf({ coordinator: 1, participant: 5 });
      const cluster = subject.cluster({ ...spec, nodes });
      isolate(cluster, 'p5');
      for (const [at, from] of ['p1', 'p2', 'p3', 'p4'].entries()) {
        const delayMs = (at + 1) * BETWEEN_VOTES_MS;
        cluster.inject({ kind: 'link', atMs: 0, from, to: 'c1', delayMs });
      }
      const asked = begin(cluster);
      await cluster.runFor(3 * PATIENCE_MS);
      cluster.expect(
        asked.answered,
        `c1 has not answered ${asked.id} after three times PATIENCE_MS without a vote of p5. The other votes come ${BETWEEN_VOTES_MS} ms apart`,
        asked,
        'Set the deadline or its timer once, when you first ask for the votes. The vote of another participant does not move it.',
      );
      const many = subject.cluster({ ...spec, nodes: NINE });
      isolate(many, ...participantsOf(many.nodes));
      const unheard = begin(many);
      await many.runFor(3 * PATIENCE_MS);
      many.expect(
        unheard.answered,
        `c1 has not answered ${unheard.id} after three times PATIENCE_MS. All nine participants are silent`,
        unheard,
        'A transaction has one deadline. It does not grow with the number of participants.',
      );
    },
  }),
];
