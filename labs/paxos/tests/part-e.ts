// Part E: a log without a leader (Mencius). The replicas take requests themselves.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Command, ReplicatedLog } from '../contract.ts';
import { LEADER_TIMEOUT_MIN_MS } from '../given.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  doneWith,
  expectResult,
  get,
  getDone,
  isolate,
  type LogCluster,
  put,
  restart,
  told,
} from './log-cluster.ts';
import { expectLinearizable } from './log-laws.ts';
import { runAtMost } from './steering.ts';
import { COORDINATED as reading, DELAY_MS, turnCluster } from './turn-laws.ts';
import { turnMajorities } from './part-e/turn-majorities.ts';
import { turnProperties } from './part-e/turn-properties.ts';

async function appliedByAll(cluster: LogCluster, command: Command): Promise<void> {
  await cluster.runUntil(() => appliersOf(cluster, command).size === cluster.nodes.length, {
    withinMs: ANSWER_WITHIN_MS,
    what: `every replica applies ${told(command)}, and says output('applied', …)`,
  });
}

const everybodyServes = labTest<ReplicatedLog>({
  id: 'E1',
  title: 'all replicas take commands at once, each for its own slots',
  reading,
  guide:
    "In onRequest, ask all replicas to accept the command for your next slot. With a majority it is chosen: tell the others. Apply the slots in order, say output('applied', …), and respond { kind: 'done', result } to the request of that slot: two commands may be equal.",
  run: async (subject) => {
    for (const size of [3, 5, 1]) {
      const cluster = turnCluster(subject, size);
      for (const key of ['x', 'y', 'x']) {
        for (const replica of cluster.nodes)
          cluster.request(replica, append(key, `${cluster.operations.length} `));
      }
      for (const asked of cluster.operations) {
        await doneWith(cluster, asked);
        await appliedByAll(cluster, asked.request as Command);
      }
      expectLinearizable(cluster);
    }
    await equalCommands(turnCluster(subject));
    await equalAtOneReplica(turnCluster(subject));
  },
});

/** All replicas get the same command at once, so no slot has to be skipped. The second put changes nothing. */
async function equalCommands(cluster: LogCluster): Promise<void> {
  for (const command of [put('x', 'a'), put('x', 'a'), append('x', 'b'), append('x', 'b')]) {
    const asked = cluster.nodes.map((replica) => cluster.request(replica, command));
    for (const one of asked) await doneWith(cluster, one);
    const slots = (): number =>
      new Set(cluster.outputs('applied').map(({ data }) => data.slot)).size;
    const { length } = cluster.operations;
    await runAtMost(cluster, ANSWER_WITHIN_MS, () => slots() >= length);
    cluster.expect(
      slots() >= length,
      `the replicas have answered ${length} commands, and have applied only ${slots()} slots. Each was last asked for ${told(command)}`,
      asked.at(-1),
      'Every command takes a slot, also one that equals an earlier one or seems to change nothing: the store of a replica may be old.',
    );
  }
  expectLinearizable(cluster);
}

async function equalAtOneReplica(cluster: LogCluster): Promise<void> {
  const command = append('x', 'a');
  const [first, second] = [cluster.request('r1', command), cluster.request('r1', command)];
  await doneWith(cluster, first);
  await runAtMost(cluster, ANSWER_WITHIN_MS, () => second.answered);
  cluster.expect(
    second.answered,
    `r1 was asked twice at once for ${told(command)}, and has answered only the first request`,
    second,
    'Two requests with equal commands are two commands. Give each a slot, and keep each request under its slot.',
  );
  expectLinearizable(cluster);
}

/** All replicas are up, and have applied all earlier commands. */
async function expectOneRoundTrip(
  cluster: LogCluster,
  replica: string,
  command: Command,
): Promise<void> {
  const asked = cluster.request(replica, command);
  await doneWith(cluster, asked);
  const tookMs = cluster.nowMs - asked.invokedAtMs;
  cluster.expect(
    tookMs < 4 * DELAY_MS,
    `${replica} answered ${told(command)} after ${Math.round(tookMs)} ms. A round trip takes ${2 * DELAY_MS} ms, and one is enough`,
    asked,
  );
  await appliedByAll(cluster, command);
}

const idleReplicasSkip = labTest<ReplicatedLog>({
  id: 'E2',
  title: 'while the others are idle, a command takes one round trip at any replica',
  reading,
  guide:
    'When you are asked to accept a command, skip all your unused slots before it, and say so at once. A skip needs no majority, and an own slot needs no phase 1.',
  run: async (subject) => {
    const cluster = turnCluster(subject, 5);
    await cluster.runFor(1000);
    for (const [at, replica] of ['r5', 'r5', 'r2', 'r1', 'r4', 'r3', 'r3'].entries()) {
      await expectOneRoundTrip(cluster, replica, append('x', at));
    }
    // The last of four commands overtakes the others, so that each idle replica has several slots to skip at once.
    const atMs = cluster.nowMs + 1;
    cluster.inject({ kind: 'rule', atMs, from: 'r1', verdict: 'delay', byMs: DELAY_MS, forMs: 2 });
    for (const value of ['a', 'b', 'c']) cluster.request('r1', put('y', value), { atMs: atMs + 1 });
    await cluster.runFor(DELAY_MS / 2);
    await getDone(cluster, 'r1', put('y', 'd'));
    await appliedByAll(cluster, put('y', 'd'));
    for (const value of ['e', 'f']) await expectOneRoundTrip(cluster, 'r1', put('y', value));
    expectLinearizable(cluster);
  },
});

const crashedOwners = labTest<ReplicatedLog>({
  id: 'E3',
  title: 'the log goes on without two of five replicas, and they catch up when they return',
  reading,
  guide:
    'A replica that is down skips nothing. Revoke its slots after a time-out, and from then on without waiting, until you hear from it. Send a replica the chosen values that it has missed.',
  run: async (subject) => {
    const cluster = turnCluster(subject, 5);
    await getDone(cluster, 'r1', put('x', 'a'));
    for (const replica of ['r1', 'r4']) cluster.crash(replica);
    for (const value of ['b', 'c', 'd']) await getDone(cluster, 'r3', append('x', value));
    await cluster.runFor(1000);
    const [beganMs, count] = [cluster.nowMs, 10];
    for (let at = 0; at < count; at++) await getDone(cluster, 'r3', put('y', at));
    const eachMs = (cluster.nowMs - beganMs) / count;
    cluster.expect(
      eachMs < LEADER_TIMEOUT_MIN_MS,
      `r1 and r4 have been down for over a second, and a command at r3 still takes ${Math.round(eachMs)} ms on average. It has to take less than a time-out, ${LEADER_TIMEOUT_MIN_MS} ms`,
      cluster.operations.at(-1),
    );
    await restart(cluster, 'r1', 'r4');
    await appliedByAll(cluster, put('y', count - 1));
    for (const replica of ['r1', 'r4']) await expectResult(cluster, replica, get('x'), 'abcd');
  },
});

const chosenStays = labTest<ReplicatedLog>({
  id: 'E4',
  title: 'a revocation keeps a command that only its owner knows to be chosen',
  reading,
  guide:
    'A revocation begins with phase 1. If a promise names a vote, ask the replicas to accept that value, and not a no-op.',
  run: async (subject) => {
    for (const [owner, away] of [
      ['r1', 'r3'],
      ['r1', 'r2'],
      ['r3', 'r1'],
    ] as const) {
      const cluster = turnCluster(subject);
      isolate(cluster, away);
      await getDone(cluster, owner, put('x', 'a'));
      isolate(cluster, owner);
      await expectResult(cluster, away, get('x'), 'a');
    }
  },
});

const wronglySuspected = labTest<ReplicatedLog>({
  id: 'E5',
  title: 'a replica that is cut off waits, and its commands take effect once when it returns',
  reading,
  guide:
    'The others may have revoked the slot of your command, or found the command there. Wait until you learn the value of the slot. Take another slot only if it is a no-op.',
  run: async (subject) => {
    for (const isHeard of [false, true]) {
      const cluster = turnCluster(subject);
      if (isHeard) for (const other of ['r2', 'r3']) cluster.cutOneWay(other, 'r1');
      else isolate(cluster, 'r1');
      const waiting = [cluster.request('r1', append('x', 'a'))];
      for (const value of ['b', 'c']) await getDone(cluster, 'r2', append('x', value));
      waiting.push(cluster.request('r1', get('x')));
      await cluster.runFor(1000);
      for (const asked of waiting) {
        cluster.expect(
          !asked.answered,
          `r1 hears no other replica, and answered ${told(asked.request)}`,
          asked,
          'Every command takes a slot, also a get, and is chosen only when a majority has accepted it.',
        );
      }
      cluster.heal();
      for (const asked of waiting) await doneWith(cluster, asked);
      for (const replica of cluster.nodes) await getDone(cluster, replica, get('x'));
      expectLinearizable(cluster);
    }
  },
});

const ownerRestarts = labTest<ReplicatedLog>({
  id: 'E6',
  title: 'after a restart, a replica uses no slot that it has used or skipped before',
  reading,
  guide:
    'Save your next unused slot before you send a command or a skip. After a restart, an own slot may be open: finish it with both phases.',
  run: async (subject) => {
    // r1 uses its first slot if it is asked itself, and skips it if r2 is asked.
    for (const first of ['r1', 'r2']) {
      for (let effects = 0; effects <= 10; effects++) {
        const cluster = turnCluster(subject);
        await cluster.runFor(1);
        isolate(cluster, 'r3');
        cluster.crash('r1', { afterEffects: effects, ignoreTimers: true });
        cluster.request(first, append('x', 'a'));
        await cluster.runFor(4 * DELAY_MS);
        isolate(cluster, 'r2');
        cluster.resume('r1');
        await restart(cluster, 'r1');
        await getDone(cluster, 'r1', append('x', 'b'));
        cluster.heal();
        await getDone(cluster, 'r2', get('x'));
        expectLinearizable(cluster);
      }
    }
  },
});

const interruptedRevocation = labTest<ReplicatedLog>({
  id: 'E7',
  title: 'an owner and a revoker agree, though the replica between them restarts',
  reading,
  guide:
    'First make E1 to E6 pass. In this test r2 revokes a slot that r1 uses. They reach r3 in turns, and r3 restarts in between.',
  run: async (subject, { seed }) => {
    // r3 changes sides after each of its first messages to r2, and in the last round after r2 has answered.
    const counts = [...Array.from({ length: 12 }, (_, at) => at + 1), Infinity];
    // An owner that is asked early has timed out by then. One that is asked late is still in its first ballot.
    const rounds = counts.flatMap((messages) => [
      { messages, isEarly: true, isHeard: false },
      { messages, isEarly: false, isHeard: false },
      // The revoker also hears the owner, whose vote belongs to another ballot.
      { messages, isEarly: false, isHeard: true },
    ]);
    for (const [round, { messages, isEarly, isHeard }] of rounds.entries()) {
      const cluster = turnCluster(subject, 3, { seed: `${seed} ${round}` });
      isolate(cluster, 'r1');
      const askOwner = () => cluster.request('r1', append('x', 'a'));
      const early = isEarly ? askOwner() : undefined;
      const ofRevoker = cluster.request('r2', append('x', 'b'));
      const heard = (): number =>
        cluster.delivered(({ node, from }) => node === 'r2' && from === 'r3').length;
      await cluster.runUntil(() => ofRevoker.answered || heard() >= messages, {
        withinMs: ANSWER_WITHIN_MS,
        what: 'r2 revokes the slot of r1 with the help of r3, and answers',
      });
      for (const [away, asked] of [
        ['r2', early ?? askOwner()],
        ['r1', ofRevoker],
      ] as const) {
        if (isHeard && away === 'r2') {
          cluster.heal();
          for (const other of ['r1', 'r3']) cluster.cutOneWay('r2', other);
        } else isolate(cluster, away);
        await restart(cluster, 'r3');
        await doneWith(cluster, asked);
      }
      expectLinearizable(cluster);
    }
  },
});

const earlierSlot = labTest<ReplicatedLog>({
  id: 'E10',
  title: 'a get sees an answered put, also at a replica that has not heard of it',
  reading: { work: 'herlihy-wing-1990', section: '1, Introduction' },
  guide:
    'r1 still has an unused slot before that of the put. Answer a command when you apply it: only then are all earlier slots closed.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    isolate(cluster, 'r1');
    await getDone(cluster, 'r3', put('x', 'a'));
    cluster.heal();
    await expectResult(cluster, 'r1', get('x'), 'a');
    await cluster.runFor(LEADER_TIMEOUT_MIN_MS);
    isolate(cluster, 'r1');
    await getDone(cluster, 'r3', put('x', 'b'));
    const asked = cluster.request('r1', append('x', ''));
    await cluster.runFor(LEADER_TIMEOUT_MIN_MS);
    cluster.expect(
      !asked.answered,
      'r1 is cut off and has missed x ← b. It answered an append of the empty text to x',
      asked,
      'The store of a replica may be old. So every command takes a slot, also if it seems to change nothing.',
    );
  },
});

export const partE: readonly LabTest[] = [
  everybodyServes,
  idleReplicasSkip,
  crashedOwners,
  chosenStays,
  wronglySuspected,
  ownerRestarts,
  interruptedRevocation,
  ...turnProperties,
  earlierSlot,
  ...turnMajorities,
];
