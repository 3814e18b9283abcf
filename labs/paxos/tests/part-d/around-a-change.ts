// Part D: proposals, votes and requests that wait while the members change or the leader is replaced.

import type { LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS, type Members } from '../../given.ts';
import {
  append,
  appliersOf,
  doneWith,
  expectResult,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  put,
  restart,
  told,
} from '../log-cluster.ts';
import { type Led, sceneTest, type Tested } from '../scene-test.ts';
import { ALONE_MS, connectOnly, favour, finish, runAtMost } from '../steering.ts';
import { nodesWith, OLD, SPARE } from './nodes.ts';

const TO_R4: Members = { kind: 'members', replicas: ['r4'] };
const NODES = nodesWith({ clients: 3 });

/** One of the first members leads, c1 and c2 know it, and x is 'a'. r4 and r5 have been down from the start. */
async function withTwoClients({ subject, invariants }: Tested): Promise<Led> {
  const cluster = subject.cluster({ nodes: NODES, invariants, network: { delayMs: 5 } });
  crash(cluster, ...SPARE);
  for (const client of ['c1', 'c2']) await getDone(cluster, client, put('x', 'a'));
  await cluster.runFor(HEARTBEAT_MS);
  const leader = lastHeardBy(cluster, 'c2');
  const [second = '', third = ''] = OLD.filter((replica) => replica !== leader);
  return { cluster, leader, second, third };
}

function crash(cluster: LogCluster, ...replicas: readonly NodeId[]): void {
  for (const replica of replicas) cluster.crash(replica);
}

/** Asks for a command, and waits a limited time for the first replica to apply it. */
async function runUntilApplied(
  cluster: LogCluster,
  client: NodeId,
  command: Command | Members,
): Promise<void> {
  cluster.request(client, command);
  await runAtMost(cluster, 2 * ALONE_MS, () => appliersOf(cluster, command).size > 0);
}

/** Waits at most one heartbeat for the next message of a replica. */
async function runUntilSent(cluster: LogCluster, replica: NodeId): Promise<void> {
  const since = cluster.acts.length;
  await runAtMost(cluster, HEARTBEAT_MS, () =>
    cluster.acts.slice(since).some(({ kind, node }) => kind === 'sent' && node === replica),
  );
}

const repeatedBehind = sceneTest(
  {
    id: 'D13',
    title: 'a leader that repeats its requests gets nothing chosen behind a change',
    guide:
      'A command waits until all slots before it are applied, a get too. Check that also where a heartbeat repeats the accept requests.',
  },
  withTwoClients,
  async (begin) => {
    const commands = [append('x', 'b'), get('x')];
    for (const { nth, command } of commands.flatMap((one) => [
      { nth: 1, command: one },
      { nth: 2, command: one },
    ])) {
      const { cluster, leader, second, third } = await begin();
      crash(cluster, second, third);
      cluster.request('c1', TO_R4);
      await cluster.runFor(1);
      cluster.request('c2', command);
      await cluster.runFor(20);
      await runUntilSent(cluster, leader);
      await cluster.runFor(10);
      // One message of the next heartbeat is lost.
      cluster.inject({
        kind: 'rule',
        atMs: cluster.nowMs,
        from: leader,
        to: second,
        nth,
        verdict: 'drop',
      });
      cluster.restart(second);
      await cluster.runFor(3 * HEARTBEAT_MS);
      const applied = cluster.outputs('applied');
      const change = applied.find(({ data }) => data.command.kind === 'members');
      for (const act of applied) {
        cluster.expect(
          change === undefined || act.data.slot <= change.data.slot,
          `${act.node} applied ${told(act.data.command)} in slot ${act.data.slot}. The only member for that slot is r4, which has been down all the time`,
          act,
        );
      }
    }
  },
);

const requestAtTheChange = sceneTest(
  {
    id: 'D14',
    title: 'a request that arrives right after a change waits for promises of the new members',
    guide:
      'First make part B and D1 to D5 pass. In this test the new members choose a command and restart, and another leader gets a request right after it has applied the change.',
  },
  withTwoClients,
  async (begin) => {
    const { cluster, leader, second, third } = await begin();
    // The followers do not hear that the change is chosen. Then only one replica knows that b is chosen.
    await runUntilApplied(cluster, 'c1', { kind: 'members', replicas: [leader, ...SPARE] });
    crash(cluster, second, third);
    cluster.restart('r4');
    await runUntilApplied(cluster, 'c1', append('x', 'b'));
    crash(cluster, leader, 'r4');
    // The next leader proposes the change again. It stands still while the vote and a request arrive.
    await cluster.runFor(20);
    cluster.restart(second);
    await favour(cluster, second, [third]);
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: second });
    await cluster.runFor(20);
    cluster.crash(third);
    cluster.request('c2', append('x', 'c'));
    await cluster.runFor(ALONE_MS);
    await restart(cluster, ...SPARE);
    cluster.resume(second);
    await cluster.runFor(2 * HEARTBEAT_MS);
    await restart(cluster, leader, third);
    await finish(cluster);
  },
);

const LATE_MS = 1500;

const voteAtTheChange = sceneTest(
  {
    id: 'D15',
    title: 'a replaced leader does not count a late vote with the new members',
    guide:
      'A refusal or a change of the members ends your ballot at once. Count no more votes for its proposals.',
  },
  withTwoClients,
  async (begin) => {
    for (const delay of [
      { nth: 1, byMs: 1 },
      { nth: 2, byMs: 3 * HEARTBEAT_MS },
    ]) {
      const { cluster, leader, second, third } = await begin();
      await restart(cluster, ...SPARE);
      await cluster.runFor(2 * HEARTBEAT_MS);
      // Only the leader and r4 accept b, and the vote of r4 is late. The others choose the change for that slot.
      cluster.partition([leader, 'r4', 'c1'], [second, third, 'r5', 'c2', 'c3']);
      cluster.crash('r5');
      const late = { kind: 'rule', to: leader, verdict: 'delay' } as const;
      const dueMs = cluster.nowMs + LATE_MS;
      cluster.inject({ ...late, atMs: cluster.nowMs, from: 'r4', byMs: LATE_MS });
      cluster.request('c1', append('x', 'b'));
      await cluster.runFor(20);
      cluster.crash('r4');
      await runUntilApplied(cluster, 'c2', TO_R4);
      await cluster.runFor(20);
      crash(cluster, second, third);
      await cluster.runFor(Math.max(0, dueMs - HEARTBEAT_MS - 10 - cluster.nowMs));
      // The leader stands still while the vote and the answers to its next heartbeat arrive. One answer is delayed.
      connectOnly(cluster, leader, second, ...SPARE);
      await runUntilSent(cluster, leader);
      cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: leader });
      cluster.inject({ ...late, ...delay, atMs: cluster.nowMs, from: second });
      cluster.restart(second);
      await cluster.runFor(2 * HEARTBEAT_MS);
      await restart(cluster, 'r5');
      cluster.resume(leader);
      await cluster.runFor(20);
      await restart(cluster, third, 'r4');
      await finish(cluster);
    }
  },
);

const waitingProposal = sceneTest(
  {
    id: 'D16',
    title: 'a command that waited in an earlier ballot is not proposed without promises',
    guide:
      'When you apply a slot, propose for the next one only if you lead now, with the promises of a majority of the members.',
  },
  withTwoClients,
  async (begin) => {
    const { cluster, leader, second, third } = await begin();
    // The leader gets two commands, and the others choose d and e for their slots. r4 learns only d.
    cluster.partition([leader, 'c1', 'c2'], [second, third, ...SPARE, 'c3']);
    cluster.request('c1', append('x', 'b'));
    cluster.request('c2', append('x', 'c'));
    await getDone(cluster, 'c3', append('x', 'd'));
    await cluster.runFor(20);
    // The first leader hears that it is replaced.
    connectOnly(cluster, ...OLD, 'r4');
    for (const other of [second, third, 'r4']) cluster.cutOneWay(leader, other);
    cluster.restart('r4');
    await cluster.runFor(2 * HEARTBEAT_MS);
    connectOnly(cluster, second, third, 'c3');
    const last = append('x', 'e');
    await runUntilApplied(cluster, 'c3', last);
    const [aware, unaware] = appliersOf(cluster, last).has(second)
      ? [second, third]
      : [third, second];
    crash(cluster, aware, unaware);
    // It learns d from r4, whose promise does not count. Then it meets the member that has only voted for e.
    connectOnly(cluster, leader, unaware, 'r4');
    await favour(cluster, leader, ['r4']);
    await favour(cluster, leader, [unaware], LEADER_TIMEOUT_MAX_MS);
    await cluster.runFor(HEARTBEAT_MS);
    cluster.restart(aware);
    await finish(cluster);
  },
);

async function restartBeforeTheAnswer(cluster: LogCluster): Promise<void> {
  const others = [...OLD, 'r5'];
  cluster.restart('r4');
  await cluster.runFor(2 * HEARTBEAT_MS);
  cluster.crash('r4');
  const asked = cluster.request('c1', TO_R4);
  await cluster.runFor(HEARTBEAT_MS);
  // With r5 back, the others can save their state. r4 crashes after each message that it sends, and misses the reply.
  for (const restarting of [['r5'], others]) {
    if (asked.answered) break;
    await restart(cluster, ...restarting);
    const untilMs = cluster.nowMs + 2 * LEADER_TIMEOUT_MAX_MS;
    while (!asked.answered && cluster.nowMs < untilMs) {
      cluster.restart('r4');
      await runUntilSent(cluster, 'r4');
      cluster.crash('r4');
      await cluster.runFor(15);
    }
  }
  cluster.restart('r4');
  await doneWith(cluster, asked);
  connectOnly(cluster, 'r4', 'c2');
  crash(cluster, ...OLD);
  await expectResult(cluster, 'c2', get('x'), 'a');
}

const answerAfterRestart = sceneTest(
  {
    id: 'D17',
    title: 'after a restart, the answer to a change still waits until the new members have the log',
    guide:
      'The old members were switched off after the answer, so r4 needs the log by then. Save the slot of the last change together with the store and the members.',
  },
  withTwoClients,
  async (begin) => {
    // The client has to reach the leader before the log reaches r4. That depends on the time-outs, so there are several tries.
    for (const afterMs of [0, 110, 220, 330]) {
      const { cluster } = await begin();
      await cluster.runFor(afterMs);
      await restartBeforeTheAnswer(cluster);
    }
  },
);

export const aroundAChange: readonly LabTest[] = [
  repeatedBehind,
  requestAtTheChange,
  voteAtTheChange,
  waitingProposal,
  answerAfterRestart,
];
