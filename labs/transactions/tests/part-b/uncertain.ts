// Part B: the rule that makes three-phase commit non-blocking.

import { labTest } from '@netsplit/harness';
import type { Fault, FaultOf } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { THREE_PHASE } from '../../scenarios/clusters.ts';
import {
  agreement,
  ATOMIC_COMMITMENT as reading,
  begin,
  settle,
  validity,
} from '../commit-rules.ts';
import { crashPoints, type Run, spread } from '../run.ts';
import { crashesInBroadcast } from './crowded-take-overs.ts';

const guide =
  'Announce that all voted yes, and commit only when every running participant has that message: wait for acknowledgements, or for more than 10 ms. A new coordinator does the same. Its announcement is no decision, because it may crash before all have it.';
const invariants = [
  validity,
  agreement(
    `Only one participant at a time takes the place of the coordinator: the next one waits until that turn must be over. Here each message takes the full 10 ms. ${guide}`,
  ),
];

/** No output shows a participant's state. But a participant that got no message since its vote is uncertain. */
export function expectNobodyUncertain(cluster: Run, advice?: string): void {
  const { acts } = cluster;
  const commit = acts.find(
    (act) =>
      (act.kind === 'responded' && act.response.kind === 'committed') ||
      (act.kind === 'output' && act.output === 'decided' && act.data.outcome === 'committed'),
  );
  if (commit === undefined) return;
  const outputs = cluster.outputs('prepared');
  // A participant may repeat this output. Only its first one marks the vote.
  const votes = outputs.filter((act) => act === outputs.find(({ node }) => node === act.node));
  for (const { node, event } of votes) {
    if (acts.some((act) => act.kind === 'crashed' && act.node === node && act.event < commit.event))
      continue;
    const hasHeard =
      node === commit.node ||
      cluster
        .delivered((act) => act.node === node)
        .some((act) => act.event > event && act.atMs <= commit.atMs);
    cluster.expect(
      hasHeard,
      `${commit.node} committed t1 while ${node} was uncertain: ${node} voted yes in #${event}, and had got no message since`,
      commit,
      advice,
    );
  }
}

/** The crashes within the first handler in which a participant sends to another one. */
function crashesInTakeOver(cluster: Run): FaultOf<'crash'>[] {
  const [first] = cluster.sent(({ node, to }) => node !== 'c1' && to !== 'c1' && to !== node);
  if (first === undefined) return [];
  return crashPoints(cluster, [first.node]).filter(({ atMs }) => atMs === first.atMs);
}

export const nobodyIsUncertain = labTest<Transactions>({
  id: 'B12',
  title: 'with three phases, no node commits while a running participant is uncertain',
  reading,
  guide,
  run: async (subject) => {
    const runWith = async (...faults: readonly Fault[]): Promise<Run> => {
      const network = { delayMs: 10 };
      const cluster = subject.cluster({ nodes: THREE_PHASE, network, invariants, faults });
      begin(cluster);
      await settle(cluster);
      expectNobodyUncertain(cluster);
      return cluster;
    };
    const calm = await runWith();
    for (const crash of spread(crashPoints(calm, ['c1']), 30)) await runWith(crash);
    // The announcement of c1 reaches only some participants, and so does that of the new coordinator.
    for (const first of spread(crashesInBroadcast(calm, 0), 6))
      for (const second of crashesInTakeOver(await runWith(first)).slice(0, 6))
        await runWith(first, second);
  },
});
