// Part A. An older transaction waits for a silent participant, and a newer one can end without that participant.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { TWO_PHASE } from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT, begin, twoPhaseRules } from '../commit-rules.ts';
import { answered, isolate } from '../run.ts';

const HEAD_START_MS = 20;
const SILENCE_MS = 60;

export const stuckVoting: LabTest = labTest<Transactions>({
  id: 'A19',
  title: 'the coordinator asks again for a vote while an older transaction waits',
  reading: ATOMIC_COMMITMENT,
  guide: 'First make A3, A11 and A13 pass.',
  run: async (subject) => {
    const cluster = subject.cluster({
      nodes: TWO_PHASE,
      invariants: twoPhaseRules,
      network: { delayMs: 2 },
    });
    isolate(cluster, 'p3');
    const older = begin(cluster);
    await cluster.runFor(HEAD_START_MS);
    cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['c1', 'p2']], forMs: SILENCE_MS });
    const newer = begin(cluster, 't2', 'p2');
    await answered(cluster, older, newer);
    const first = cluster.acts.find(({ kind, node }) => kind === 'responded' && node === 'c1');
    if (first?.kind !== 'responded' || first.id === newer.id) return;
    const toP2 = cluster.acts.findLast(
      (act) =>
        (act.kind === 'delivered' || act.kind === 'dropped') &&
        act.from === 'c1' &&
        act.node === 'p2' &&
        act.event < first.event,
    );
    const sentence = `t1 waited for the silent p3 until ${Math.round(first.atMs)} ms, and t2 was still open then. But p2 has no work for t2, so its no ends t2, and c1 could reach it from ${HEAD_START_MS + SILENCE_MS} ms on`;
    cluster.expect(
      false,
      toP2?.kind === 'dropped'
        ? `${sentence}. A message of c1 to p2 was lost (#${toP2.event}), and none followed while t1 was open`
        : sentence,
      first,
      'Open transactions do not take turns. Ask again for the missing votes of all of them, not only of the oldest. A no aborts its transaction at once, and silence only after PATIENCE_MS.',
    );
  },
});
