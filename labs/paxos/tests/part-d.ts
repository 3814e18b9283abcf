// Part D: the members of a replicated log change. All replicas learn the log; a majority of the members chooses it.

import {
  clusterProperty,
  crashes,
  holds,
  labTest,
  type LabTest,
  partitions,
  requests,
  scene,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { ReplicatedLog } from '../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS, type Members, ROUND_TRIP_MS } from '../given.ts';
import {
  allAreAnswered,
  ANSWER_UNDER_LOSS_MS,
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  cutOff,
  doneWith,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  put,
  restart,
} from './log-cluster.ts';
import { expectLinearizable, logLaws } from './log-laws.ts';
import { toldOfAChange } from './part-d/told-change.ts';
import { runAtMost } from './steering.ts';

const reading = { work: 'lamport-2001', section: '§3' };
const invariants = logLaws;

/** Creates a cluster of replicas, of which `r1`, `r2` and `r3` are members, and three clients. */
function movable(subject: Subject<ReplicatedLog>, replicas = 5, lossProbability = 0): LogCluster {
  const nodes: Record<NodeId, string> = { c1: 'client', c2: 'client', c3: 'client' };
  for (let number = 1; number <= replicas; number++) nodes[`r${number}`] = 'replica-with-members';
  return subject.cluster({ nodes, invariants, network: { delayMs: 5, lossProbability } });
}

function members(...replicas: readonly NodeId[]): Members {
  return { kind: 'members', replicas };
}

/** Asks for new members, and fails if the result does not name them. */
async function change(cluster: LogCluster, ...replicas: readonly NodeId[]): Promise<void> {
  const asked = cluster.request('c1', members(...replicas));
  const result = await doneWith(cluster, asked);
  const names = replicas.join(' ');
  cluster.expect(
    result === names,
    `the members are now '${names}', and c1 answered '${result}'`,
    asked,
    'The result of a change is the names of its members, with a space between them. This holds too if the members stay the same.',
  );
}

/** Fails if a client is answered while these replicas are cut off. */
async function expectNoAnswer(
  cluster: LogCluster,
  away: readonly NodeId[],
  why: string,
): Promise<void> {
  cutOff(cluster, ...away);
  const asked = cluster.request('c2', append('x', '!'));
  await cluster.runFor(3000);
  cluster.expect(
    !asked.answered,
    `${why}, and c2 was answered '${asked.response?.result ?? ''}'`,
    asked,
  );
  cluster.heal();
  await doneWith(cluster, asked);
}

const onlyMembersCount = labTest<ReplicatedLog>({
  id: 'D1',
  title: 'a majority of the members chooses, and other replicas do not count',
  reading,
  guide:
    'All replicas may promise and accept. Before you call something chosen, count those that are members: at first replicasOf(…).slice(0, FIRST_MEMBERS).',
  run: async (subject) => {
    const cluster = movable(subject);
    await getDone(cluster, 'c1', put('x', 'a'));
    await expectNoAnswer(
      cluster,
      ['r2', 'r3'],
      'the clients reach r1, r4 and r5, and of the members r1, r2 and r3 that is one',
    );
    // Two members are enough, though three of five replicas are away.
    cutOff(cluster, 'r1', 'r4', 'r5');
    await getDone(cluster, 'c1', append('x', 'b'));
    expectLinearizable(cluster);
  },
});

const newMembersDecide = labTest<ReplicatedLog>({
  id: 'D2',
  title: 'after a change the new members choose, and the old ones no longer can',
  reading,
  guide:
    'The members are a part of the replicated state, like the store. The command that changes them is applied in its slot, and counts from the next slot on.',
  run: async (subject) => {
    const cluster = movable(subject);
    await getDone(cluster, 'c1', put('x', 'a'));
    await change(cluster, 'r3', 'r4', 'r5');
    await expectNoAnswer(
      cluster,
      ['r4', 'r5'],
      'the clients reach r1, r2 and r3, and of the members r3, r4 and r5 that is one',
    );
    cutOff(cluster, 'r1', 'r2', 'r3');
    await getDone(cluster, 'c1', append('x', 'b'));
    await change(cluster, 'r3', 'r4', 'r5');
    expectLinearizable(cluster);
  },
});

/** Makes these replicas the members, and switches r1, r2 and r3 off at the answer. */
async function handOver(
  cluster: LogCluster,
  kept: readonly NodeId[],
  heirs: readonly NodeId[],
): Promise<void> {
  // The new members miss so much that they cannot get it in a moment. They are down, so they stand for no election.
  for (const heir of heirs) cluster.crash(heir);
  let right = '';
  for (let number = 0; number < 300; number++) {
    right += number % 10;
    await getDone(cluster, 'c2', append('x', number % 10));
  }
  for (const heir of heirs) cluster.restart(heir);
  // They hear of the change before they can say what they lack. And the answer is quicker than what is sent to them.
  const atMs = cluster.nowMs;
  for (const heir of heirs) {
    cluster.inject({ kind: 'rule', atMs, from: heir, verdict: 'drop', forMs: 12 });
    cluster.inject({ kind: 'rule', atMs, to: heir, verdict: 'delay', byMs: 2 });
  }
  await change(cluster, ...kept, ...heirs);
  // The new members keep only their disks: the messages that are under way to them get lost.
  for (const replica of ['r1', 'r2', 'r3', ...heirs]) cluster.crash(replica);
  await cluster.runFor(ROUND_TRIP_MS);
  for (const heir of heirs) cluster.restart(heir);
  const asked = cluster.request('c2', get('x'));
  const value = await doneWith(cluster, asked);
  cluster.expect(
    value === right,
    `x holds ${right.length} digits, and c2 answered with ${value.length} of them`,
    asked,
  );
  await getDone(cluster, 'c1', append('x', 'd'));
}

const oldOnesMayGo = labTest<ReplicatedLog>({
  id: 'D3',
  title: 'when a change is answered, the old members can be switched off',
  reading,
  guide:
    'A majority of the old members has the log, and perhaps nobody else. Answer the change when a majority of the new ones has everything up to it on its disk. They restart in this scene, so they have to read the members from there, too.',
  run: async (subject) => {
    await handOver(movable(subject, 6), [], ['r4', 'r5', 'r6']);
    // A second change needs its own count. r1 stays a member and has the log, but one of three may crash.
    const cluster = movable(subject);
    await change(cluster, 'r1', 'r2');
    await handOver(cluster, ['r1'], ['r4', 'r5']);
  },
});

const membersAreSaved = labTest<ReplicatedLog>({
  id: 'D4',
  title: 'the members are still the same when all replicas restart',
  reading,
  guide:
    'All replicas restart, and each has to wait for a leader again. The change may no longer be in its log: save the members and the slot of their change together with the store, and read all three in onStart.',
  run: async (subject) => {
    const cluster = movable(subject);
    await getDone(cluster, 'c1', put('x', 'a'));
    await change(cluster, 'r3', 'r4', 'r5');
    // In the second round, the slot of the change has been deleted.
    for (const value of ['b', 'c']) {
      await restart(cluster, ...cluster.nodesOf('replica-with-members'));
      await expectNoAnswer(
        cluster,
        ['r4', 'r5'],
        'all replicas restarted, r3, r4 and r5 are members, the clients reach r1, r2 and r3',
      );
      await getDone(cluster, 'c1', append('x', value));
      await cluster.runFor(1000);
    }
    // The size of a majority changes, too.
    await change(cluster, ...cluster.nodesOf('replica-with-members'));
    await cluster.runFor(1000);
    await restart(cluster, ...cluster.nodesOf('replica-with-members'));
    await expectNoAnswer(
      cluster,
      ['r3', 'r4', 'r5'],
      'all replicas restarted, all five are members, the clients reach r1 and r2',
    );
    expectLinearizable(cluster);
  },
});

const whileClientsWrite = labTest<ReplicatedLog>({
  id: 'D5',
  title: 'the members change again and again while clients write',
  reading,
  guide:
    'Commands that are under way behind a change belong to the new members. Propose nothing for later slots until the change is applied, and then ask the new members for promises.',
  run: async (subject) => {
    const cluster = movable(subject, 5, 0.1);
    const sets = [['r3', 'r4', 'r5'], ['r1'], ['r1', 'r2', 'r3', 'r4', 'r5'], ['r2', 'r5'], ['r4']];
    for (const [round, replicas] of sets.entries()) {
      for (let number = 0; number < 5; number++) {
        cluster.request('c2', append('x', `${round}.${number} `));
      }
      await cluster.runFor(30);
      await doneWith(cluster, cluster.request('c1', members(...replicas)), ANSWER_UNDER_LOSS_MS);
      // Whoever is no member now can go.
      const gone = cluster
        .nodesOf('replica-with-members')
        .filter((node) => !replicas.includes(node));
      cutOff(cluster, ...gone);
      await getDone(cluster, 'c1', append('y', round), ANSWER_UNDER_LOSS_MS);
      cluster.heal();
    }
    await getDone(cluster, 'c2', get('x'), ANSWER_UNDER_LOSS_MS);
    expectLinearizable(cluster);
  },
});

const behindAChange = labTest<ReplicatedLog>({
  id: 'D7',
  title: 'the old members choose nothing behind a change',
  reading,
  guide:
    'A leader has a change and a later command under way at once, and the old members accept the command first. Then the new members choose another one for the same slot. Let the command wait until the change is applied.',
  run: async (subject) => {
    // The leader repeats messages now and then, so there are three tries at different times between two heartbeats.
    for (const laterMs of [0, 15, 30]) {
      const cluster = movable(subject, 4);
      for (const client of ['c1', 'c2']) await getDone(cluster, client, append('x', client));
      await cluster.runFor(2 * HEARTBEAT_MS + laterMs);
      const leader = lastHeardBy(cluster, 'c2');
      const heir = leader === 'r4' ? 'r1' : 'r4';
      // The change is slow on its way to the other replicas. The command that follows it is not, and never gets to the heir.
      const { nowMs } = cluster;
      const rule = { kind: 'rule', from: leader } as const;
      cluster.inject({ ...rule, atMs: nowMs, verdict: 'delay', byMs: 25, forMs: 7 });
      cluster.inject({ ...rule, atMs: nowMs + 7, to: heir, verdict: 'drop', forMs: 20 });
      const asked = [
        cluster.request('c1', members(heir)),
        cluster.request('c2', append('x', 'behind'), { atMs: nowMs + 4 }),
      ];
      await cluster.runUntil(() => appliersOf(cluster, members(heir)).has(heir), {
        withinMs: 5000,
        what: `${heir} applies the change that makes it the only member`,
      });
      cluster.crash(leader);
      cluster.heal();
      cluster.partition(
        [heir, 'c3'],
        cluster.nodes.filter((node) => node !== heir && node !== 'c3'),
      );
      await getDone(cluster, 'c3', append('x', 'first'));
      cluster.heal();
      for (const operation of asked) await doneWith(cluster, operation);
      expectLinearizable(cluster);
    }
  },
});

const oldLeaderOfTheOldMembers = labTest<ReplicatedLog>({
  id: 'D8',
  title: 'a leader asks the new members for promises before it proposes anything to them',
  reading,
  guide:
    'First make part B and D1 to D5 pass. In this test two leaders apply the same change, and the new members have chosen a command with the first one.',
  run: async (subject) => {
    const cluster = movable(subject, 4);
    for (const client of ['c1', 'c2']) await getDone(cluster, client, append('x', client));
    const leader = lastHeardBy(cluster, 'c2');
    const heir = leader === 'r4' ? 'r1' : 'r4';
    const others = cluster
      .nodesOf('replica-with-members')
      .filter((replica) => replica !== leader && replica !== heir);
    const change = members(heir);
    // The others accept the change, and do not hear that it is chosen. So one of them leads, and has it chosen again.
    const asked = [cluster.request('c1', change)];
    await cluster.runUntil(() => appliersOf(cluster, change).has(leader), {
      withinMs: ANSWER_WITHIN_MS,
      what: `${leader} applies the change that makes ${heir} the only member`,
    });
    cutOff(cluster, ...others, 'c2');
    await getDone(cluster, 'c3', append('x', 'first'));
    // The others are no members any more, so a design may leave one of them behind.
    await runAtMost(cluster, ANSWER_WITHIN_MS, () =>
      others.every((replica) => appliersOf(cluster, change).has(replica)),
    );
    asked.push(cluster.request('c2', append('x', 'second')));
    await cluster.runFor(2 * LEADER_TIMEOUT_MAX_MS);
    cluster.heal();
    for (const operation of asked) await doneWith(cluster, operation);
    expectLinearizable(cluster);
    toldOfAChange(subject);
  },
});

const ALL = ['r1', 'r2', 'r3', 'r4'];
const roles = ['replica-with-members'];

const whateverFails = clusterProperty<ReplicatedLog>({
  id: 'D6',
  title: 'clients see one store, whatever fails, and whoever the members are',
  reading,
  guide:
    'First make D1 to D5 pass. If the failure names a slot: which replicas were members there, and who had accepted something for it? If a client gets no answer: a replica that is behind counts other members than you do. So answer each request for a promise or a vote, also if you take yourself or its sender for no member. After a change, ask the new members again until a majority has promised.',
  violates: 'all replicas apply the same sequence of commands',
  scene: scene<ReplicatedLog>({
    nodes: { 'replica-with-members': 4, client: [2, 3] },
    network: { lossProbability: [0, 0.1], delayMs: [1, ROUND_TRIP_MS / 2] },
    workload: requests<ReplicatedLog>({
      to: 'client',
      request: fc.oneof(
        { weight: 3, arbitrary: fc.nat(9999).map((value) => append('x', `${value} `)) },
        { weight: 1, arbitrary: fc.constant(get('x')) },
        {
          weight: 2,
          arbitrary: fc.subarray(ALL, { minLength: 1 }).map((replicas) => members(...replicas)),
        },
      ),
    }),
    operations: [4, 14],
    withinMs: 2000,
    faults: [
      partitions({ forMs: [100, 800] }),
      crashes({ roles, forMs: [1, 600] }),
      holds({ forMs: [50, 600] }),
    ],
  }),
  invariants,
  liveness: allAreAnswered,
  check: expectLinearizable,
  needs: [
    {
      mark: 'the members changed, and later a partition cut replicas off',
      when: ({ acts }) => {
        let hasChanged = false;
        return acts.some((act) => {
          const isApplied = act.kind === 'output' && act.output === 'applied';
          if (isApplied && act.data.command.kind === 'members') hasChanged = true;
          return hasChanged && act.kind === 'dropped' && act.why === 'cut';
        });
      },
    },
  ],
});

export const partD: readonly LabTest[] = [
  onlyMembersCount,
  newMembersDecide,
  oldOnesMayGo,
  membersAreSaved,
  whileClientsWrite,
  whateverFails,
  behindAChange,
  oldLeaderOfTheOldMembers,
];
