// Part A. A scene of A1 with more participants than the other tests have.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { nodesOf } from '../../scenarios/clusters.ts';
import { begin, settle, twoPhaseRules } from '../commit-rules.ts';
import { ends } from '../run.ts';

const PARTICIPANTS = 9;
const advice = `This scene has ${PARTICIPANTS} participants. The coordinator asks all of participantsOf(this.peers), waits for the yes of each, and tells each the outcome.`;

export async function commitWithMany(subject: Subject<Transactions>): Promise<void> {
  const cluster = subject.cluster({
    nodes: nodesOf({ coordinator: 1, participant: PARTICIPANTS }),
    invariants: twoPhaseRules.map((rule) => ({ ...rule, advice })),
  });
  await ends(
    cluster,
    begin(cluster),
    'committed',
    `all ${PARTICIPANTS} participants had their work`,
    advice,
  );
  await settle(cluster);
}
