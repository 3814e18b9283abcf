// Part B: the requests for one slot are lost or wait in a batch, while newer commands keep coming.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import {
  doneWith,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  told,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { runAtMost } from '../steering.ts';

/** The next command arrives before the last one is chosen. */
const APART_MS = ROUND_TRIP_MS - 3;

/** By the turn of the last client, the first ones ask again. Their copies may take new slots, too. */
const CLIENTS = 18;

/** The leader gets the first command and sends it on in this time. */
const LOST_MS = ROUND_TRIP_MS + 1;

/** The two seconds of step 8. */
const WITHIN_MS = 2000;

/** A heartbeat right after the loss finds no newer slot, so the tries begin at different times. */
const TRIES_AFTER_MS = [1, 18, 35];

/** The handout's limit: four messages, and less than 8 ms in which the leader collects commands. */
const ONE_COMMAND_MS = 2 * ROUND_TRIP_MS + 8;

/** Commands come a little sooner than a timer of 1, 2 or 5 ms ends. A wide gap also stretches a batch of limited size. */
const GAPS_MS = [0.9, 1.9, 4.9];

/** More than twice the time in which a leader may collect commands. */
const TOO_LONG_MS = 2 * ROUND_TRIP_MS + 15;

/** Only the first command is timed, because a leader may limit its open slots. */
async function expectNoLongBatch(cluster: LogCluster, gapMs: number): Promise<void> {
  for (const earlier of cluster.operations) await doneWith(cluster, earlier);
  await cluster.runFor(5 * ROUND_TRIP_MS);
  const alone = cluster.request('c1', put('x', 'c'));
  await doneWith(cluster, alone);
  // B4 judges a command that is slow by itself.
  if (cluster.nowMs - alone.invokedAtMs >= ONE_COMMAND_MS) return;
  await cluster.runFor(5 * ROUND_TRIP_MS);
  const asked = cluster.request('c1', put('x', 'd'));
  const others = cluster.nodesOf('client').filter((client) => client !== 'c1');
  for (const [at, client] of others.entries())
    cluster.request(client, put(client, 'd'), { atMs: cluster.nowMs + (at + 1) * gapMs });
  await doneWith(cluster, asked);
  const tookMs = cluster.nowMs - asked.invokedAtMs;
  cluster.expect(
    tookMs < TOO_LONG_MS,
    `the four messages of a command take ${2 * ROUND_TRIP_MS} ms. ${others.length} further commands followed ${told(asked.request)}, one every ${gapMs} ms, and c1 answered only after ${Math.round(tookMs)} ms`,
    asked,
    'A leader may collect commands for up to 7 ms, counted from the first one. setTimer replaces a running timer of the same name: if each command sets the timer of the batch anew, the batch waits for as long as commands keep coming.',
  );
}

export const buriedSlot: LabTest = labTest<ReplicatedLog>({
  id: 'B75',
  title: 'newer commands put off neither a request nor its repetition',
  reading: { work: 'lamport-2001', section: '§3' },
  guide:
    'First make B24 pass. Repeat the accept requests of all open slots, and do not let a new command postpone that. A busy leader always has a newer slot, and nobody can apply it before the old one.',
  run: async (subject) => {
    for (const afterMs of TRIES_AFTER_MS) {
      const network = { delayMs: ROUND_TRIP_MS / 2 };
      const cluster = logCluster(subject, { clients: CLIENTS, network, invariants: logLaws });
      const others = cluster.nodesOf('client').filter((client) => client !== 'c1');
      await getDone(cluster, 'c1', put('x', 'a'));
      const greetings = others.map((client) => cluster.request(client, put(client, 'a')));
      for (const greeting of greetings) await doneWith(cluster, greeting);
      await cluster.runFor(afterMs);
      const leader = lastHeardBy(cluster, 'c1');
      for (const follower of except(cluster, leader)) cluster.cutOneWay(leader, follower);
      const asked = cluster.request('c1', put('x', 'b'));
      for (const [at, client] of others.entries()) {
        cluster.request(client, put(client, 'b'), { atMs: cluster.nowMs + (at + 1) * APART_MS });
      }
      await cluster.runFor(LOST_MS);
      cluster.heal();
      await runAtMost(cluster, WITHIN_MS, () => asked.answered);
      cluster.expect(
        asked.answered,
        `c1 was asked for ${told(asked.request)}, and the messages from ${leader} to the other replicas were lost for ${LOST_MS} ms. ${others.length} other clients got commands after c1. Nothing has failed for ${WITHIN_MS} ms, and c1 has not answered`,
        asked,
      );
      if (afterMs !== TRIES_AFTER_MS.at(-1)) continue;
      for (const gapMs of GAPS_MS) await expectNoLongBatch(cluster, gapMs);
    }
  },
});
