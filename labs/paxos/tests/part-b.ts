// Part B: replicas that agree on a log of commands, and apply it to a store (§3 of Paxos Made Simple).

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../contract.ts';
import { HEARTBEAT_MS } from '../given.ts';
import { everyLog } from './part-b/every-log.ts';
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
} from './log-cluster.ts';
import { expectLinearizable, logLaws } from './log-laws.ts';
import { crashWhileDeleting } from './part-b/interrupted-deletion.ts';
import { leaderChanges } from './part-b/leader-changes.ts';
import { logProperties } from './part-b/log-properties.ts';
import { laggardAmong } from './causes/log-stalls.ts';
import { longScenes } from './part-b/long-scenes.ts';
import { largeFields, onDisk, sizeOf } from './part-b/memory.ts';

const invariants = logLaws;

const oneStore = labTest<ReplicatedLog>({
  id: 'B1',
  title: 'five replicas answer like one store, whichever client asks',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    "A replica whose leader timer fires asks the others for a promise, once for all slots. With a majority's promises it leads: it takes commands of clients, has each " +
    "accepted for the next slot, applies it, says output('applied', …), and answers. The client responds { kind: 'done', result }.",
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, clients: 3, invariants });
    await expectResult(cluster, 'c1', put('x', 'a'), 'a');
    await expectResult(cluster, 'c2', append('x', 'b'), 'ab');
    await expectResult(cluster, 'c3', get('x'), 'ab');
    await expectResult(cluster, 'c3', get('y'), '');
    // The client queues requests while it is busy.
    const asked = [1, 2, 3].map((value) => cluster.request('c1', append('z', value)));
    for (const operation of asked) await doneWith(cluster, operation);
    expectLinearizable(cluster);
    const last = append('z', 3);
    await cluster.runUntil(() => appliersOf(cluster, last).size === 5, {
      withinMs: 1000,
      what: "every replica applies what is chosen, and says output('applied', …)",
    });
  },
});

const majorities = labTest<ReplicatedLog>({
  id: 'B2',
  title: 'a majority serves its clients, a minority waits, and goes on when it can',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'A command is chosen when a majority of all replicas has accepted it. The client goes on asking, one replica after the other, until it is answered.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, clients: 2, invariants });
    cluster.partition(['r1', 'r2', 'c1'], ['r3', 'r4', 'r5', 'c2']);
    const waiting = cluster.request('c1', append('x', 'a'));
    await expectResult(cluster, 'c2', append('x', 'b'), 'b');
    await cluster.runFor(2000);
    const [early] = cluster.outputs('applied').filter(({ node }) => node === 'r1' || node === 'r2');
    cluster.expect(
      !waiting.answered && early === undefined,
      `r1 and r2 are two of five replicas and reach no other, and ${early === undefined ? 'c1 was answered' : `${early.node} applied a command`}`,
      early,
    );
    cluster.heal();
    await doneWith(cluster, waiting);
    await expectResult(cluster, 'c2', get('x'), 'ba');
  },
});

const oneChangesSides = labTest<ReplicatedLog>({
  id: 'B3',
  title: 'what a majority has chosen is known to the next majority, though one replica is in both',
  reading: { work: 'lamport-2001', section: '§2.2, P2c' },
  guide:
    'A new leader asks a majority what it has accepted, and proposes that again: for each slot the value of the highest ballot.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, clients: 2, invariants });
    for (const both of ['r3', 'r1', 'r5', 'r2']) {
      const [one = '', other = '', ...rest] = except(cluster, both);
      const before = cluster.operations.at(-1)?.response?.result ?? '';
      cluster.partition([both, one, other, 'c1'], [...rest, 'c2']);
      await expectResult(cluster, 'c1', append('x', both), before + both);
      cluster.heal();
      cluster.partition([both, ...rest, 'c2'], [one, other, 'c1']);
      await expectResult(cluster, 'c2', get('x'), before + both);
      cluster.heal();
    }
  },
});

const oneRoundTrip = labTest<ReplicatedLog>({
  id: 'B4',
  title: 'a leader that stays needs one round trip for each command',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'The promises of phase 1 hold for all slots, also for those that are still empty. So a leader prepares once, and sends only accept requests from then on.',
  run: async (subject) => {
    const cluster = logCluster(subject, { replicas: 5, invariants });
    await getDone(cluster, 'c1', put('x', ''));
    await cluster.runFor(1000);
    const [beganMs, sentBefore] = [cluster.nowMs, cluster.sent().length];
    const count = 40;
    for (let number = 0; number < count; number++) {
      await getDone(cluster, 'c1', append('x', `${number} `));
    }
    const eachMs = (cluster.nowMs - beganMs) / count;
    cluster.expect(
      eachMs < 28,
      `a message takes 5 ms, so a command takes 20: from the client to the leader, to the others and back, and to the client. ` +
        `${count} commands took ${Math.round(eachMs)} ms each`,
    );
    const each = (cluster.sent().length - sentBefore) / count;
    cluster.expect(
      each <= 50,
      `${count} commands took ${Math.round(each)} messages each; with five replicas, 14 and a few heartbeats are enough`,
    );
    // Both clients have had the same number of commands done, and ask at the same time.
    const two = logCluster(subject, { replicas: 5, clients: 2, invariants });
    for (const client of ['c1', 'c2']) await getDone(two, client, put(client, ''));
    const asked = ['c1', 'c2'].map((client) => two.request(client, append('x', client)));
    for (const operation of asked) {
      await doneWith(two, operation);
      const tookMs = (operation.answeredAtMs ?? Infinity) - operation.invokedAtMs;
      two.expect(
        tookMs < 28,
        `c1 and c2 asked at the same time, and ${operation.node} was answered after ${Math.round(tookMs)} ms: it takes 20, also when another command is under way`,
        operation,
        'Propose a new command without waiting for the slots before it: several slots, or batches, may be open at once. If you collect commands, send them within 7 ms. Answer the client of each slot: if the leader remembers only one client, the other waits for its retry. A client sends its command to the replica that answered last.',
      );
    }
  },
});

const aHole = labTest<ReplicatedLog>({
  id: 'B5',
  title: 'a slot that an old leader left empty does not stop the log',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'A new leader may find a value for slot 8 and none for slot 7. It proposes a command that does nothing for slot 7: else nobody ever applies slot 8.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 3, invariants });
    await getDone(cluster, 'c1', put('x', ''));
    // If the leader sends the first command again too soon, the slot does not stay empty. So there are three tries, at
    // different times between two heartbeats.
    for (const laterMs of [0, 15, 30]) {
      await getDone(cluster, 'c2', append('x', 'a'));
      await cluster.runFor(2 * HEARTBEAT_MS + laterMs);
      const leader = lastHeardBy(cluster, 'c2');
      const [one = '', other = ''] = except(cluster, leader);
      // The next command reaches no other replica, and the one after it reaches one.
      for (const replica of [one, other]) cluster.cutOneWay(leader, replica);
      const first = cluster.request('c1', append('x', `${laterMs} `));
      // Time for two messages of 5 ms: from the client to the leader, and from the leader to the other replicas.
      await cluster.runFor(11);
      cluster.heal();
      cluster.cutOneWay(leader, other);
      const second = cluster.request('c2', append('x', `and ${laterMs} `));
      await cluster.runFor(11);
      cluster.crash(leader);
      cluster.heal();
      await doneWith(cluster, second);
      await doneWith(cluster, first);
      await restart(cluster, leader);
    }
    await getDone(cluster, 'c3', get('x'));
    expectLinearizable(cluster);
  },
});

const askedAgain = labTest<ReplicatedLog>({
  id: 'B6',
  title: 'a command whose answer is lost is sent again, and takes effect once',
  reading: { work: 'vanrenesse-2015', section: '2, How and Why Paxos Works' },
  guide:
    'Number the commands of each client. All replicas remember, as a part of their state, the last number of each client and its result: a copy that is chosen for another slot changes nothing.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 2, invariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    for (const value of ['b', 'c', 'd']) {
      await cluster.runFor(2 * HEARTBEAT_MS);
      const leader = lastHeardBy(cluster, 'c1');
      for (const replica of cluster.nodesOf('replica')) cluster.cutOneWay(replica, 'c1');
      const command = append('x', value);
      const asked = cluster.request('c1', command);
      await cluster.runUntil(() => appliersOf(cluster, command).size > 0, {
        withinMs: 5000,
        what: 'a replica applies what the client asks for',
      });
      // For 'c', the others have accepted the command, and not applied it, when the leader crashes. For 'd', they have
      // applied it.
      if (value === 'd') await cluster.runFor(3 * HEARTBEAT_MS);
      if (value !== 'b') cluster.crash(leader);
      await cluster.runFor(500);
      // Meanwhile another client changes the store. c1 still has to receive the result of its own command.
      await getDone(cluster, 'c2', append('x', '-'));
      cluster.heal();
      await doneWith(cluster, asked);
      cluster.restart(leader);
      expectLinearizable(cluster);
    }
    await expectResult(cluster, 'c1', get('x'), 'ab-c-d-');
  },
});

const allRestart = labTest<ReplicatedLog>({
  id: 'B7',
  title: 'what a client was answered is still there when all replicas restart',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'What a replica promises and accepts has to be on its disk before it says so, as in part A, and for each slot.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 2, invariants });
    let right = '';
    for (let round = 0; round < 6; round++) {
      right += round;
      await expectResult(cluster, 'c1', append('x', round), right);
      // Restart right after the answer in some rounds, and after old slots were deleted in the others.
      await cluster.runFor(round % 2 === 0 ? 0 : 400);
      await restart(cluster, ...cluster.nodesOf('replica'));
      await expectResult(cluster, 'c2', get('x'), right);
    }
  },
});

const alone = labTest<ReplicatedLog>({
  id: 'B8',
  title: 'a single replica is a majority, and keeps what it has answered wherever it crashes',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide:
    'With one replica, a command is chosen in the handler that takes it. The order is the same as ever: write, sync, then answer.',
  run: async (subject) => {
    for (let effects = 0; effects <= 8; effects++) {
      const cluster = logCluster(subject, { replicas: 1, clients: 2, invariants });
      await getDone(cluster, 'c1', put('x', 'a'));
      cluster.crash('r1', { afterEffects: effects, ignoreTimers: true });
      const asked = cluster.request('c1', append('x', 'b'));
      await cluster.runFor(20);
      cluster.resume('r1');
      await restart(cluster, 'r1');
      await doneWith(cluster, asked);
      await expectResult(cluster, 'c2', get('x'), 'ab');
    }
    await crashWhileDeleting(subject);
  },
});

/** The length of a value that is far longer than all else that a node keeps. */
const LONG = 20_000;

const FORGET =
  'Each replica tells the leader how far it has applied, and the leader tells all replicas, itself too, the lowest of these slots. Then take the slots up to that one out of every field that holds commands: the log, old proposals and old promises.';
const DELETE =
  'The replica has taken the old slots out of its fields, so delete them from its disk too, after the store is saved.';

const oldSlotsGo = labTest<ReplicatedLog>({
  id: 'B9',
  title: 'the log is kept while a replica needs it, and no longer',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide:
    'A slot can go when every replica has applied it and has the result on its disk. Tell the leader how far you are, and let it tell the others how far all are.',
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 1, invariants });
    await getDone(cluster, 'c1', put('x', ''));
    const away = except(cluster, lastHeardBy(cluster, 'c1'))[0] ?? '';
    cutOff(cluster, away);
    for (let number = 0; number < 8; number++) {
      await getDone(cluster, 'c1', put('x', `${number}`.repeat(LONG)));
    }
    // The replica that was away learns all that it has missed, and then the values are replaced.
    cluster.heal();
    await cluster.runFor(2000);
    for (let number = 0; number < 4; number++) await getDone(cluster, 'c1', put('x', number));
    await cluster.runFor(2000);
    for (const replica of cluster.nodesOf('replica')) {
      const fields = cluster.inspect(replica);
      for (const [where, size, advice] of [
        [`in its fields${largeFields(fields, LONG)}`, sizeOf(fields), FORGET],
        ['on its disk', onDisk(cluster, replica), DELETE],
      ] as const) {
        if (size < LONG) continue;
        const behind = laggardAmong(cluster, cluster.nodesOf('replica'));
        cluster.expect(
          false,
          `${replica} keeps ${size} characters ${where}, and the store holds one short value` +
            (behind ? `. ${behind.sentence}` : ': all replicas have applied all commands'),
          undefined,
          behind?.advice ?? advice,
        );
      }
    }
    // Now a majority needs the replica that was away.
    const [third = ''] = except(cluster, away, lastHeardBy(cluster, 'c1'));
    cutOff(cluster, third);
    await expectResult(cluster, 'c1', append('x', '!'), '3!');
  },
});

export const partB: readonly LabTest[] = [
  oneStore,
  majorities,
  oneChangesSides,
  oneRoundTrip,
  aHole,
  askedAgain,
  allRestart,
  alone,
  oldSlotsGo,
  ...longScenes,
  ...logProperties,
  ...everyLog,
  ...leaderChanges,
];
