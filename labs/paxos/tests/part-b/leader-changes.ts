// Scenes of part B in which one leader follows another while commands are under way.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import {
  append,
  appliersOf,
  cutOff,
  doneWith,
  except,
  expectResult,
  get,
  getDone,
  lastHeardBy,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { expectLinearizable, logLaws } from '../log-laws.ts';
import { expectLatePromiseIgnored, expectLowerBallotsRefused } from './lower-ballots.ts';
import { holdersOf } from './sent-stores.ts';
import { ALONE_MS, runAtMost } from '../steering.ts';

const invariants = logLaws;

const oldAndNew = labTest<ReplicatedLog>({
  id: 'B15',
  title:
    'what an old leader proposed does not take the place of what is chosen, nor take effect again',
  reading: { work: 'lamport-2001', section: '§2.2, P2c' },
  guide:
    'Several replicas have accepted different commands for a slot: the one of the highest ballot counts. And a command that is found in a slot may have taken effect in an earlier one: look at its number before you apply it.',
  run: async (subject) => {
    for (let round = 0; round < 8; round++) {
      const cluster = logCluster(subject, { replicas: 5, clients: 3, seed: round, invariants });
      await getDone(cluster, 'c1', put('x', ''));
      await getDone(cluster, 'c2', put('y', ''));
      await cluster.runFor(2 * HEARTBEAT_MS);
      const old = lastHeardBy(cluster, 'c2');
      const [one = '', ...rest] = except(cluster, old);
      // The leader and one other accept two commands, which is no majority.
      cluster.partition([old, one, 'c1', 'c2'], [...rest, 'c3']);
      cluster.request('c1', append('x', 'a'));
      await cluster.runFor(1);
      const moved = cluster.request('c2', append('x', 'b'));
      await cluster.runFor(15);
      // One client changes sides, and gets its command done there: in an earlier slot.
      cluster.heal();
      cluster.partition([old, one, 'c1'], [...rest, 'c2', 'c3']);
      await doneWith(cluster, moved);
      const next = lastHeardBy(cluster, 'c2');
      const left = rest.filter((replica) => replica !== next);
      if (round % 2 === 0) {
        // Another command is chosen for the second slot. The others have accepted it, and do not learn that it is chosen.
        const last = cluster.request('c2', append('x', 'c'));
        await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, last.request).size > 0);
        for (const replica of left) cluster.cutOneWay(next, replica);
        // No majority is connected now, so the answer may have to wait.
        await runAtMost(cluster, HEARTBEAT_MS, () => last.answered);
      }
      for (const replica of [old, next, ...left]) cluster.crash(replica);
      cluster.heal();
      // One replica still has the old commands. It is up for longer than the others, so it is likely to lead.
      await cluster.runFor(400);
      await restart(cluster, ...left);
      await getDone(cluster, 'c3', append('x', 'd'));
      await restart(cluster, old, next);
      await getDone(cluster, 'c2', get('x'));
      expectLinearizable(cluster);
    }
    for (const restarts of [false, true]) await expectLowerBallotsRefused(subject, restarts);
    await expectLatePromiseIgnored(subject);
  },
});

const aStaleRead = labTest<ReplicatedLog>({
  id: 'B16',
  title: 'a leader that was replaced does not answer from an old store',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'A leader cannot know that it still leads. A get is a command like the others: it is answered when it is chosen for a slot.',
  run: async (subject, { seed }) => {
    const cluster = logCluster(subject, { clients: 2, invariants });
    await getDone(cluster, 'c1', put('x', 'old'));
    const old = lastHeardBy(cluster, 'c1');
    cluster.partition([old, 'c1'], [...except(cluster, old), 'c2']);
    await expectResult(cluster, 'c2', put('x', 'new'), 'new');
    const asked = cluster.request('c1', get('x'));
    await cluster.runFor(500);
    cluster.heal();
    const result = await doneWith(cluster, asked);
    cluster.expect(
      result === 'new',
      `c2 had been answered that x is 'new' when c1 asked for x, and c1 answered '${result}'`,
      asked,
    );
    for (let round = 0; round < 3; round++) await readWhileReplaced(subject, `${seed} ${round}`);
    await writeWhileReplaced(subject);
    await readAnUnknownKey(subject);
  },
});

/** A replaced leader gets a put of the value that its old store holds. */
async function writeWhileReplaced(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { clients: 2, invariants });
  await getDone(cluster, 'c1', put('x', 'old'));
  const old = lastHeardBy(cluster, 'c1');
  cluster.partition([old, 'c1'], [...except(cluster, old), 'c2']);
  await getDone(cluster, 'c2', put('x', 'new'));
  const asked = cluster.request('c1', put('x', 'old'));
  await cluster.runFor(500);
  cluster.expect(
    !asked.answered,
    `c1 reaches only ${old}, and answered its second x ← old. At the majority, x is still 'new'`,
    asked,
    'The store of a leader may be old. So a put takes a slot, also if it seems to change nothing. Only its number makes a command a copy.',
  );
}

/** A replaced leader gets a get of a key that its old store lacks. */
async function readAnUnknownKey(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { clients: 2, invariants });
  await getDone(cluster, 'c1', put('x', 'old'));
  const old = lastHeardBy(cluster, 'c1');
  cluster.partition([old, 'c1'], [...except(cluster, old), 'c2']);
  await getDone(cluster, 'c2', put('y', 'new'));
  const asked = cluster.request('c1', get('y'));
  await cluster.runFor(500);
  cluster.expect(
    !asked.answered,
    `c1 reaches only ${old}, which has missed y ← new, and answered get y`,
    asked,
    'The store of a leader may be old. So a get takes a slot, also if the store lacks its key.',
  );
}

/** They begin one after the other, so that one of them retries just when the new leader is elected. */
const WRITERS = 6;

/**
 * A leader is replaced soon after it has heard from a majority, and one client reads from it all the time. The third replica
 * hears both leaders. So an answer of that replica to the old leader is no promise that nobody else leads.
 */
async function readWhileReplaced(subject: Subject<ReplicatedLog>, seed: string): Promise<void> {
  const cluster = logCluster(subject, {
    clients: 1 + WRITERS,
    seed,
    network: { delayMs: 1 },
    invariants,
  });
  const cut = (one: string, other: string): void => {
    cluster.cutOneWay(one, other);
    cluster.cutOneWay(other, one);
  };
  await getDone(cluster, 'c1', put('x', 'old'));
  const old = lastHeardBy(cluster, 'c1');
  const [next = '', third = ''] = except(cluster, old);
  for (const replica of [next, third]) cut('c1', replica);
  const writes = [];
  for (const writer of cluster.nodesOf('client').slice(1)) {
    for (const replica of [old, third]) cut(writer, replica);
    writes.push(cluster.request(writer, put('x', 'new')));
    await cluster.runFor(HEARTBEAT_MS);
  }
  cut(old, next);
  let read = cluster.request('c1', get('x'));
  let untilMs = cluster.nowMs + 3000;
  while (cluster.nowMs < untilMs) {
    await cluster.runFor(5);
    if (read.answered) read = cluster.request('c1', get('x'));
    if (writes.some(({ answered }) => answered)) untilMs = Math.min(untilMs, cluster.nowMs + 200);
  }
  cluster.heal();
  for (const write of writes) await doneWith(cluster, write);
  await doneWith(cluster, read);
  expectLinearizable(cluster);
}

const aGap = labTest<ReplicatedLog>({
  id: 'B17',
  title: 'a replica that has missed commands gets them, and applies all that follow',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide:
    'A replica applies no slot before it has applied all earlier ones. So it has to say how far it is without a gap, and the leader sends what is missing.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 1, invariants });
    await getDone(cluster, 'c1', put('x', ''));
    // How long a replica is cut off after the last command that it misses, in milliseconds, and how many commands it
    // misses.
    for (const [away, commands] of [
      [10, 1],
      [25, 1],
      [40, 1],
      [80, 2],
      [400, 12],
    ] as const) {
      await cluster.runFor(2 * HEARTBEAT_MS);
      const leader = lastHeardBy(cluster, 'c1');
      const [behind = ''] = except(cluster, leader);
      cutOff(cluster, behind);
      for (let number = 0; number < commands; number++) {
        await getDone(cluster, 'c1', append('x', `${away}.${number} `));
      }
      await cluster.runFor(away);
      cluster.heal();
      const last = append('x', `after ${away} `);
      await getDone(cluster, 'c1', last);
      await cluster.runUntil(() => holdersOf(cluster, last).has(behind), {
        withinMs: 3000,
        what: `${behind} was cut off for a while, and applies the command that follows those it has missed`,
      });
    }
    // By now, all have applied all slots, and have had time to delete them.
    await cluster.runFor(1000);
    const [back = ''] = except(cluster, lastHeardBy(cluster, 'c1'));
    await restart(cluster, back);
    const last = append('x', 'after a restart');
    await getDone(cluster, 'c1', last);
    await cluster.runUntil(() => holdersOf(cluster, last).has(back), {
      withinMs: 3000,
      what: `${back} restarted, and applies the command that follows those in its store`,
    });
  },
});

const theOthersRestart = labTest<ReplicatedLog>({
  id: 'B18',
  title: 'a command that only its leader knows to be chosen survives when the others restart',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'A replica that has accepted a command is one of the majority that makes it chosen. So the command has to be on its disk before it says so.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 2, invariants });
    let right = '';
    for (const value of ['a', 'b', 'c']) {
      await cluster.runFor(2 * HEARTBEAT_MS);
      const command = append('x', value);
      const asked = cluster.request('c1', command);
      await cluster.runUntil(() => appliersOf(cluster, command).size > 0, {
        withinMs: 5000,
        what: 'a replica applies what the client asks for',
      });
      const [leader = ''] = appliersOf(cluster, command);
      const others = except(cluster, leader);
      for (const replica of others) cluster.cutOneWay(leader, replica);
      await doneWith(cluster, asked);
      right += value;
      cluster.crash(leader);
      await restart(cluster, ...others);
      cluster.heal();
      await expectResult(cluster, 'c2', get('x'), right);
      cluster.restart(leader);
    }
  },
});

const whatTookEffectIsSaved = labTest<ReplicatedLog>({
  id: 'B19',
  title: 'a replica that restarts from its store still knows which commands took effect',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide:
    'When old slots are deleted, the store takes their place. So does the memory of the last command of each client: save both together. And slots go on where they were.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 2, invariants });
    for (let number = 0; number < 60; number++) await getDone(cluster, 'c2', put('y', number));
    for (const replica of cluster.nodesOf('replica')) cluster.cutOneWay(replica, 'c1');
    const asked = cluster.request('c1', append('x', 'a'));
    // All have applied it, and have had time to delete its slot.
    await cluster.runFor(1500);
    await restart(cluster, ...cluster.nodesOf('replica'));
    cluster.heal();
    const result = await doneWith(cluster, asked);
    cluster.expect(result === 'a', `c1 appended a to x, once, and answered '${result}'`, asked);
    await expectResult(cluster, 'c2', get('x'), 'a');
  },
});

export const leaderChanges: readonly LabTest[] = [
  oldAndNew,
  aStaleRead,
  aGap,
  theOthersRestart,
  whatTookEffectIsSaved,
];
