// Part D: one change of the members follows another, and old and new members have replicas in common.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, type Members, ROUND_TRIP_MS } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  doneWith,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  put,
  restart,
  told,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { type Led, sceneTest, type Tested } from '../scene-test.ts';
import { ALONE_MS, connectOnly, favour, finish, lawsWith, runAtMost } from '../steering.ts';
import { FIVE, nodesWith, OLD, SPARE } from './nodes.ts';
import { queuedCopy } from './queued-copy.ts';

const NODES = nodesWith({ clients: 2 });

/** One of the first members leads, c1 knows it, and x is 'a'. r4 and r5 are down. */
async function withOneClient({ subject, invariants }: Tested): Promise<Led> {
  const cluster = subject.cluster({ nodes: NODES, invariants, network: { delayMs: 5 } });
  for (const replica of SPARE) cluster.crash(replica);
  await getDone(cluster, 'c1', put('x', 'a'));
  await cluster.runFor(2 * HEARTBEAT_MS);
  const leader = lastHeardBy(cluster, 'c1');
  const [second = '', third = ''] = OLD.filter((replica) => replica !== leader);
  return { cluster, leader, second, third };
}

function members(...replicas: readonly NodeId[]): Members {
  return { kind: 'members', replicas: replicas.toSorted() };
}

function crash(cluster: LogCluster, ...replicas: readonly NodeId[]): void {
  for (const replica of replicas) if (cluster.isUp(replica)) cluster.crash(replica);
}

/** The leader is half of the new members, and has the change as soon as it applies it. */
async function expectNoAnswerOfHalf({ cluster, leader }: Led): Promise<void> {
  const asked = cluster.request('c1', members(leader, 'r4'));
  await cluster.runFor(ALONE_MS);
  cluster.expect(
    !asked.answered,
    `c1 answered that the members are ${leader} r4, while r4 is down: one of two is no majority`,
    asked,
  );
}

/** A replaced leader is asked for the members that it still takes for the present ones. */
async function expectNoAnswerOfAReplacedLeader({
  cluster,
  leader,
  second,
  third,
}: Led): Promise<void> {
  cluster.partition([leader, 'c1'], [second, third, ...SPARE, 'c2']);
  await doneWith(cluster, cluster.request('c2', members(second, third)));
  const asked = cluster.request('c1', members(...OLD));
  await cluster.runFor(ALONE_MS);
  cluster.expect(
    !asked.answered,
    `c1 reaches only ${leader}, and answered that the members are ${OLD.join(' ')}. They are ${second} ${third}: ${leader} has missed that change`,
    asked,
    'A leader may have missed a change. So a change takes a slot, also if it seems to name the present members.',
  );
}

/**
 * Three of five new members may promise, and the third crashes before it asks for the slots that it lacks. If the change is
 * answered, three members have the log, so any two may be switched off.
 */
async function expectALogAtThreeOfFive({ cluster, leader, second, third }: Led): Promise<void> {
  crash(cluster, third);
  await getDone(cluster, 'c1', append('x', 'b'));
  const change = members(...FIVE);
  const asked = cluster.request('c1', change);
  await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, change).size > 0);
  await cluster.runFor(ROUND_TRIP_MS);
  const before = cluster.eventCount;
  cluster.restart('r4');
  const isReached = (): boolean =>
    cluster.delivered(({ node, from, event }) => node === 'r4' && from !== 'c1' && event > before)
      .length > 0;
  await runAtMost(cluster, ALONE_MS, isReached);
  crash(cluster, 'r4');
  await runAtMost(cluster, 2 * ALONE_MS, () => asked.answered);
  if (!asked.answered) return;
  crash(cluster, leader, second);
  await restart(cluster, third, ...SPARE);
  await doneWith(cluster, cluster.request('c2', get('x')));
}

const aMajorityOfTheNew = sceneTest(
  {
    id: 'D18',
    title:
      'each change is answered when a majority of its members has the log: no sooner, no later',
    guide:
      'Count anew for each change: which of the new members have the log up to its slot? Answer when they are more than half. Do not wait for the rest.',
  },
  withOneClient,
  async (begin) => {
    const { cluster, leader, second, third } = await begin();
    const rounds = [
      { up: [leader], returns: 'r4', staysDown: 'r5' },
      { up: [leader, 'r4'], returns: second, staysDown: third },
    ];
    for (const { up, returns, staysDown } of rounds) {
      crash(cluster, returns, staysDown);
      const change = members(...up, returns, staysDown);
      const asked = cluster.request('c1', change);
      await cluster.runFor(ALONE_MS);
      cluster.expect(
        !asked.answered,
        `c1 answered that the members are ${change.replicas.join(' ')}, while ${returns} and ${staysDown} are down: no majority of them has the change`,
        asked,
      );
      cluster.restart(returns);
      await cluster.runUntil(() => asked.answered, {
        withinMs: ANSWER_WITHIN_MS,
        what: `c1 answers that the members are ${change.replicas.join(' ')}: only ${staysDown} is down, and the others are a majority`,
      });
    }
    await expectNoAnswerOfHalf(await begin());
    await expectNoAnswerOfAReplacedLeader(await begin());
    await expectALogAtThreeOfFive(await begin());
  },
);

const replacedChange = sceneTest(
  {
    id: 'D19',
    title: 'a change is still answered when a later one has replaced its members',
    guide:
      'The members of the first change may be switched off by now. Before you answer a copy, ask whether a majority of the present members has the log up to the latest change.',
  },
  // The guide is about a missing answer, so a broken rule keeps its own advice.
  (tested) => withOneClient({ ...tested, invariants: logLaws }),
  async (begin) => {
    const { cluster } = await begin();
    cluster.restart('r4');
    for (const replica of FIVE) cluster.cutOneWay(replica, 'c1');
    const first = members('r4');
    const asked = cluster.request('c1', first);
    await runAtMost(cluster, 4 * ALONE_MS, () => appliersOf(cluster, first).size > 0);
    cluster.restart('r5');
    await doneWith(cluster, cluster.request('c2', members('r5')));
    crash(cluster, ...OLD, 'r4');
    await restart(cluster, 'r5');
    cluster.heal();
    await doneWith(cluster, asked);
  },
);

const LATE_MS = 2000;

const TAKES_EFFECT_ONCE =
  'A change takes effect once, like every command. Look at the number of its client first, and set the members only if the command is no copy.';

const lateChange = labTest<ReplicatedLog>({
  id: 'D20',
  title: 'a late copy of a change does not bring its members back',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: TAKES_EFFECT_ONCE,
  run: async (subject) => {
    const invariants = lawsWith(TAKES_EFFECT_ONCE);
    const { cluster, leader, second, third } = await withOneClient({ subject, invariants });
    const atMs = cluster.nowMs;
    // The first request is late. The client asks again, and goes on to a second change.
    const late = { from: 'c1', verdict: 'delay', byMs: LATE_MS, forMs: 1 } as const;
    cluster.inject({ kind: 'rule', atMs, ...late });
    await doneWith(cluster, cluster.request('c1', members(leader, second)));
    await doneWith(cluster, cluster.request('c1', members(leader, third)));
    await cluster.runFor(Math.max(0, atMs + LATE_MS - cluster.nowMs) + 2 * HEARTBEAT_MS);
    crash(cluster, second);
    const asked = cluster.request('c2', append('x', 'b'));
    await cluster.runUntil(() => asked.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: `c2 is answered without ${second}: the second change removed it, and a late copy of the first must not bring it back`,
    });
    queuedCopy(subject);
  },
});

const leaderAmongTheNew = sceneTest(
  {
    id: 'D21',
    title: 'a leader that is one of the new members needs their promises, too',
    guide:
      'The other new members may have chosen a command already. After every change, ask for promises again, also if you are still a member.',
  },
  withOneClient,
  async (begin) => {
    const { cluster, leader, second, third } = await begin();
    // The second member misses the change. The third accepts it, and does not hear that it is chosen.
    const change = members(second, ...SPARE);
    crash(cluster, second);
    const asked = cluster.request('c1', change);
    await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, change).size > 0);
    if (appliersOf(cluster, change).size > 0) crash(cluster, third);
    await restart(cluster, ...SPARE);
    await doneWith(cluster, asked);
    // r4 and r5 choose b, and at least one of them does not hear that it is chosen.
    const chosen = append('x', 'b');
    cluster.request('c1', chosen);
    await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, chosen).size > 0);
    const unaware = appliersOf(cluster, chosen).has('r4') ? 'r5' : 'r4';
    crash(cluster, leader, ...SPARE);
    // The second member leads the old ones with a high ballot, and finds the change. Then it is asked for c.
    connectOnly(cluster, second, third, unaware, 'c2');
    cluster.restart(second);
    await favour(cluster, second, [third], 2 * ALONE_MS);
    cluster.request('c2', append('x', 'c'));
    await cluster.runFor(ALONE_MS);
    crash(cluster, third);
    cluster.restart(unaware);
    await cluster.runFor(ALONE_MS);
    await restart(cluster, ...FIVE.filter((replica) => !cluster.isUp(replica)));
    await finish(cluster);
  },
);

const halfOfTheMembers = sceneTest(
  {
    id: 'D23',
    title: 'half of the members choose nothing',
    guide:
      'A majority is more than half: two of two, and three of four. Use majority(members.length) for acceptances as for promises.',
  },
  withOneClient,
  async (begin) => {
    for (const size of [2, 4]) {
      const { cluster, leader, second, third } = await begin();
      const all = [leader, second, third, 'r4'].slice(0, size);
      cluster.restart('r4');
      await doneWith(cluster, cluster.request('c1', members(...all)));
      await getDone(cluster, 'c1', append('x', 'b'));
      // The leader has its promises, and stays up.
      const down = all.filter((one) => one !== lastHeardBy(cluster, 'c1')).slice(0, size / 2);
      crash(cluster, ...down);
      const command = append('x', 'c');
      cluster.request('c1', command);
      await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, command).size > 0);
      cluster.expect(
        appliersOf(cluster, command).size === 0,
        `${told(command)} was applied without ${down.join(' and ')}: only half of the members ${all.toSorted().join(' ')} were up`,
        cluster.outputs('applied').at(-1),
      );
    }
  },
);

export const severalChanges: readonly LabTest[] = [
  aMajorityOfTheNew,
  replacedChange,
  lateChange,
  leaderAmongTheNew,
  halfOfTheMembers,
];
