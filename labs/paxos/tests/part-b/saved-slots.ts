// Part B: replicas restart with slots that they have accepted and not applied. The next leader needs each of them.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ByHand } from '../by-hand.ts';
import { lead, propose } from './hand-steps.ts';
import { BEHIND, makeHole, TRIES_AFTER_MS } from './holes.ts';
import {
  append,
  appliersOf,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { sceneTest, type Tested } from '../scene-test.ts';
import { ALONE_MS, connectOnly, favour, finish, lawsWith, runAtMost } from '../steering.ts';

/** Three replicas, and clients that know the leader. */
async function withClients({ subject, invariants }: Tested, clients: number): Promise<LogCluster> {
  const cluster = logCluster(subject, { clients, invariants });
  for (const client of cluster.nodesOf('client')) {
    await getDone(cluster, client, put(client, 'here'));
  }
  await cluster.runFor(2 * HEARTBEAT_MS);
  return cluster;
}

const tenthSlot = sceneTest(
  {
    id: 'B48',
    title: 'a new leader finds slot 10 behind slot 9',
    guide:
      'Compare slots as numbers. The keys of an object and the names on the disk are texts, and sort() puts 10 before 9.',
  },
  withClients,
  async (begin) => {
    const cluster = await begin(5);
    for (const value of ['a', 'b']) await getDone(cluster, 'c1', put('x', value));
    const leader = lastHeardBy(cluster, 'c1');
    // Four commands follow the first seven at once. Only the leader knows that they are chosen.
    const commands = ['c1', 'c2', 'c3', 'c4'].map((client) => {
      const command = append('x', client);
      cluster.request(client, command);
      return command;
    });
    await runAtMost(cluster, ALONE_MS, () =>
      commands.every((command) => appliersOf(cluster, command).size > 0),
    );
    const others = except(cluster, leader);
    connectOnly(cluster, ...others, 'c5');
    await restart(cluster, ...others);
    await getDone(cluster, 'c5', append('x', 'c5'));
    await finish(cluster);
  },
);

const behindAHole = sceneTest(
  {
    id: 'B49',
    title: 'a replica that restarts still has what it accepted behind a hole',
    guide:
      'A slot behind a hole may be chosen. After a restart, load every slot that is on the disk: savedNames lists them.',
  },
  withClients,
  async (begin) => {
    for (const afterMs of TRIES_AFTER_MS) {
      const cluster = await begin(3);
      const others = except(cluster, await makeHole(cluster, afterMs));
      connectOnly(cluster, ...others, 'c3');
      await restart(cluster, ...others);
      for (const value of ['c', 'd']) await getDone(cluster, 'c3', append('x', value));
      await finish(cluster);
      await cluster.runFor(3 * HEARTBEAT_MS);
    }
  },
);

/** The no-op replaces a vote on the disk of r1. */
function noOpOverAVote(subject: Subject<ReplicatedLog>): void {
  const invariants = lawsWith(
    'In this scene r1 accepts a, then a command that does nothing for the same slot, and restarts. That vote replaces the old one like any other, also on the disk.',
  );
  const hand = new ByHand(logCluster(subject, { clients: 2, invariants, isByHand: true }));
  lead(hand, 'r1', 'r2', 'r3');
  propose(hand, 'c1', 'r1', 'a');
  hand.lose('r1', 'r2');
  propose(hand, 'c2', 'r1', 'b');
  hand.deliverFirst('r1', 'r2', 1);
  hand.lose('r1', 'r3');
  // r2 fills the hole with the vote of r1, and only r2 knows that.
  lead(hand, 'r2', 'r3');
  hand.roundTrip('r2', 'r1');
  hand.restart('r1');
  lead(hand, 'r3', 'r1');
  hand.roundTrip('r3', 'r1');
}

const SAVE_THE_NO_OP =
  'A command that does nothing may be chosen. Save it with its ballot before you answer, like any other.';

const savedNoOp = labTest<ReplicatedLog>({
  id: 'B50',
  title: 'a replica that restarts still knows that it has accepted a command that does nothing',
  reading: { work: 'lamport-2001', section: '§3' },
  guide: SAVE_THE_NO_OP,
  run: async (subject) => {
    for (const afterMs of TRIES_AFTER_MS) {
      const cluster = await withClients({ subject, invariants: lawsWith(SAVE_THE_NO_OP) }, 2);
      const old = await makeHole(cluster, afterMs);
      cluster.crash(old);
      // The next leader fills the hole, and only it knows that this is chosen.
      await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, BEHIND).size > 0);
      const [next = ''] = appliersOf(cluster, BEHIND);
      const others = except(cluster, next);
      connectOnly(cluster, ...others);
      await restart(cluster, ...others);
      await cluster.runFor(ALONE_MS);
      await finish(cluster);
    }
    noOpOverAVote(subject);
  },
});

const lostNoOp = sceneTest(
  {
    id: 'B61',
    title: 'a new leader fills a hole though its first requests are lost',
    guide:
      'If only the new leader has accepted a slot, its requests may be lost. With each heartbeat, repeat the accept requests of all open slots, also of those that you took over. No client asks again for a command that does nothing.',
  },
  // A request that is not repeated breaks no rule, so each rule keeps its own advice.
  ({ subject }, clients: number) => withClients({ subject, invariants: logLaws }, clients),
  async (begin) => {
    for (const afterMs of TRIES_AFTER_MS) {
      for (const place of [0, 1]) {
        const cluster = await begin(2);
        const old = await makeHole(cluster, afterMs);
        const next = except(cluster, old)[place] ?? '';
        const [voter = ''] = except(cluster, old, next);
        cluster.crash(old);
        await favour(cluster, next, [voter]);
        // The loss is too short for another change of the leader.
        cluster.cutOneWay(next, voter);
        await cluster.runFor(HEARTBEAT_MS / 2);
        await finish(cluster);
      }
    }
  },
);

export const savedSlots: readonly LabTest[] = [tenthSlot, behindAHole, savedNoOp, lostNoOp];
