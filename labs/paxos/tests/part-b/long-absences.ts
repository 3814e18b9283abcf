// Part B: a replica or a client is away for a long time, while many clients get many commands done.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MIN_MS, ROUND_TRIP_MS } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  cutOff,
  doneWith,
  except,
  expectResult,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, favour, lawsWith, runAtMost } from '../steering.ts';
import { CATCH_UP_MS, DELETED_WITHIN_MS, expectToCatchUp } from './catching-up.ts';

const reading = { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' };

const COMMANDS = 130;
const AWAY_MS = 12_000;
/** With `AWAY_MS`, this outlasts a limit of one minute. */
const LONGER_MS = 53_000;

/** All clients but c1 take turns with their commands. */
async function goOn(cluster: LogCluster): Promise<void> {
  const untilMs = cluster.nowMs + AWAY_MS;
  const others = cluster.nodesOf('client').length - 1;
  for (let at = 0; at < COMMANDS; at++)
    await getDone(cluster, `c${2 + (at % others)}`, put('y', at));
  await cluster.runFor(Math.max(1, untilMs - cluster.nowMs));
}

/** More than the usual limits of a message: 64 and 100. */
const AT_ONCE = 104;

/** Only the old leader knows that the commands are chosen. So the next one cannot catch up, and needs every vote. */
async function missOpenSlots(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, {
    clients: AT_ONCE + 1,
    invariants: logLaws,
    maxEvents: 1_000_000,
  });
  const others = cluster.nodesOf('client').slice(1);
  await getDone(cluster, 'c1', put('x', 'a'));
  // Each client finds the leader.
  const greetings = others.map((client, at) =>
    cluster.request(client, put('x', client), { atMs: cluster.nowMs + 2 * at * ROUND_TRIP_MS }),
  );
  for (const greeting of greetings) await doneWith(cluster, greeting, CATCH_UP_MS);
  const leader = lastHeardBy(cluster, 'c1');
  const [away = '', voter = ''] = except(cluster, leader);
  cluster.crash(away);
  for (const client of others) cluster.request(client, put('y', client));
  await runAtMost(cluster, 2 * ROUND_TRIP_MS, () => appliersOf(cluster, put('y', 'c2')).size > 0);
  cluster.crash(leader);
  // A copy of a command could fill the same slot again, and hide the loss.
  for (const node of others)
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node, forMs: 2 * CATCH_UP_MS });
  // The last messages of the leader reach nobody.
  cluster.crash(voter);
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.restart(away);
  await cluster.runFor(ALONE_MS);
  // The voter is never up for a whole time-out, so the replica that was away leads.
  for (let starts = 0; starts < 3; starts++) {
    await restart(cluster, voter);
    await cluster.runFor(LEADER_TIMEOUT_MIN_MS - ROUND_TRIP_MS);
  }
  await getDone(cluster, 'c1', append('y', 'b'), CATCH_UP_MS);
}

const LATE_MS = 500;

/** A saved store may be ahead of the slots that all have applied. The slots between have to survive a restart. */
async function missARestart(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { invariants: logLaws });
  await getDone(cluster, 'c1', put('x', 'a'));
  const leader = lastHeardBy(cluster, 'c1');
  const [away = ''] = except(cluster, leader);
  // The others hear how far this replica has got only when they are further.
  cluster.inject({
    kind: 'link',
    atMs: cluster.nowMs,
    from: away,
    to: leader,
    delayMs: LATE_MS,
    forMs: LATE_MS,
  });
  await getDone(cluster, 'c1', put('x', 'b'));
  await cluster.runFor(LEADER_TIMEOUT_MIN_MS);
  cluster.crash(away);
  await getDone(cluster, 'c1', put('y', 'c'));
  await cluster.runFor(LATE_MS + DELETED_WITHIN_MS);
  await restart(cluster, ...except(cluster, away));
  await getDone(cluster, 'c1', put('y', 'd'));
  cluster.restart(away);
  await expectToCatchUp(cluster, away, 'c1');
}

const absentReplica = labTest<ReplicatedLog>({
  id: 'B62',
  title: `a replica that has missed ${COMMANDS} commands catches up, also if it tries to lead`,
  reading,
  guide:
    'Keep a slot until every replica has applied it, however long one is silent and however long the log grows. After a restart, also load the slots that your own store holds already. A new leader has to learn all slots that it has missed, so do not cut a promise short.',
  run: async (subject) => {
    for (const isCandidate of [false, true]) {
      const cluster = logCluster(subject, {
        clients: 2,
        invariants: logLaws,
        maxEvents: 1_000_000,
      });
      await getDone(cluster, 'c1', put('x', 'a'));
      const [away = ''] = except(cluster, lastHeardBy(cluster, 'c1'));
      cluster.crash(away);
      await goOn(cluster);
      if (!isCandidate) await cluster.runFor(LONGER_MS);
      cluster.restart(away);
      if (isCandidate) {
        await favour(cluster, away, except(cluster, away));
        await getDone(cluster, 'c1', append('x', 'b'), CATCH_UP_MS);
        await expectResult(cluster, 'c1', get('y'), String(COMMANDS - 1));
      }
      await expectToCatchUp(cluster, away, 'c2');
    }
    await missOpenSlots(subject);
    await missARestart(subject);
  },
});

const KEEP_EVERY_CLIENT =
  'A client asks until it is answered, however long that takes. So keep the last number and result of every client, without a limit on their age or their count.';

const absentClient = labTest<ReplicatedLog>({
  id: 'B63',
  title:
    'a client that was cut off for a long time gets its answer, and its command takes effect once',
  reading,
  guide: KEEP_EVERY_CLIENT,
  run: async (subject) => {
    const cluster = logCluster(subject, { clients: 21, invariants: lawsWith(KEEP_EVERY_CLIENT) });
    const command = append('x', 'a');
    const asked = cluster.request('c1', command);
    await runAtMost(cluster, ANSWER_WITHIN_MS, () => appliersOf(cluster, command).size > 0);
    cutOff(cluster, 'c1');
    await goOn(cluster);
    cluster.heal();
    await doneWith(cluster, asked);
    await expectResult(cluster, 'c2', get('x'), 'a');
  },
});

export const longAbsences: readonly LabTest[] = [absentReplica, absentClient];
