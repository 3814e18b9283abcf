// Part B: two of five replicas begin ballots without hearing of each other. If their numbers are equal, both lead.

import { invariant, labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS, LEADER_TIMEOUT_MIN_MS } from '../../given.ts';
import { append, except, type LogCluster, logCluster, restart } from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, finish, runAtMost } from '../steering.ts';
import { valueText } from '../vote-count.ts';

const OWN_NUMBERS =
  'Compare the ballots of the two leaders. If they are equal, the other replicas follow both. Give each replica numbers of its own: if a ballot is round × step + place, the step must be at least the number of replicas. If they differ, make the earlier tests of this part pass first.';

/** The rules of a log find this too, but their reports show the ballot of only one leader. */
const oneChoice = invariant<ReplicatedLog>(
  'only one value is chosen for a slot',
  (report) => {
    const choices = new Map<number, { node: NodeId; event: number; value: string }>();
    return (act) => {
      if (act.kind !== 'output' || (act.output !== 'chosen' && act.output !== 'applied')) return;
      const { node, event, data } = act;
      const value = valueText(data.command);
      const first = choices.get(data.slot) ?? { node, event, value };
      choices.set(data.slot, first);
      if (first.value === value) return;
      report(
        `in slot ${data.slot}, ${first.node} takes ${first.value} for chosen (#${first.event}), and ${node} takes ${value} for chosen`,
      );
    };
  },
  { advice: OWN_NUMBERS },
);

/** With a step of three, the second ballot of r1 is the first of r4. With a step of four, it is the first of r5. */
const RIVALS = ['r4', 'r5'].flatMap((rival) =>
  [true, false].map((isAhead) => ({ rival, isAhead })),
);

/** Lets r1 begin one ballot that nobody hears of. */
async function beginABallot(cluster: LogCluster): Promise<void> {
  await cluster.runFor(LEADER_TIMEOUT_MIN_MS - 1);
  const before = cluster.eventCount;
  await runAtMost(
    cluster,
    LEADER_TIMEOUT_MAX_MS,
    () => cluster.sent(({ event }) => event >= before).length > 0,
  );
  await cluster.runFor(HEARTBEAT_MS);
}

/** r1 and its rival cannot reach each other, and each has a client of its own. Both reach the other three replicas. */
function keepApart(cluster: LogCluster, rival: NodeId): void {
  const apart = [
    ['r1', rival],
    ...except(cluster, 'r1').map((replica) => ['c1', replica] as const),
    ...except(cluster, rival).map((replica) => ['c2', replica] as const),
  ] as const;
  for (const [one, other] of apart) {
    cluster.cutOneWay(one, other);
    cluster.cutOneWay(other, one);
  }
}

export const sharedBallots: LabTest = labTest<ReplicatedLog>({
  id: 'B59',
  title: 'two of five replicas that do not hear each other have different ballots',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'Make B1 to B5 pass first. Here two of five replicas begin ballots, and each reaches a majority but not the other. One of them has to lose.',
  run: async (subject) => {
    const invariants = [oneChoice, ...logLaws];
    for (const { rival, isAhead } of RIVALS) {
      const cluster = logCluster(subject, { replicas: 5, clients: 2, invariants });
      await cluster.runFor(1);
      for (const replica of except(cluster, 'r1')) cluster.crash(replica);
      if (isAhead) await beginABallot(cluster);
      keepApart(cluster, rival);
      await restart(cluster, 'r1', rival);
      // The voters come back so late that both rivals begin a ballot before any of them does.
      await cluster.runFor(LEADER_TIMEOUT_MIN_MS - 1);
      await restart(cluster, ...except(cluster, 'r1', rival));
      await cluster.runFor(LEADER_TIMEOUT_MIN_MS + HEARTBEAT_MS);
      const asked = [
        cluster.request('c1', append('x', 'a')),
        cluster.request('c2', append('x', 'b')),
      ];
      await runAtMost(cluster, ALONE_MS, () => asked.every(({ answered }) => answered));
      await finish(cluster);
    }
  },
});
