// Longer scenes of part B: many clients at once, and partitions that follow each other.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import {
  ANSWER_UNDER_LOSS_MS,
  append,
  get,
  getDone,
  logCluster,
  type LogCluster,
  Workers,
} from '../log-cluster.ts';
import { expectLinearizable, logLaws } from '../log-laws.ts';

const invariants = logLaws;

const manyClients = labTest<ReplicatedLog>({
  id: 'B10',
  title: 'many clients write to one key at once, over links that lose and repeat messages, too',
  reading: { work: 'herlihy-wing-1990', section: '1, Introduction' },
  guide:
    'Look at the answer that the failure names. Was it made for this command, or for an earlier one of the same client? Compare the numbers.',
  run: async (subject) => {
    for (const isBad of [false, true]) {
      const cluster = logCluster(subject, {
        clients: 10,
        network: {
          delayMs: { kind: 'uniform', minMs: 1, maxMs: 10 },
          ...(isBad && { lossProbability: 0.2, duplicateProbability: 0.1 }),
        },
        invariants,
      });
      const rounds = isBad ? 2 : 4;
      for (const client of cluster.nodesOf('client')) {
        for (let round = 0; round < rounds; round++) {
          cluster.request(client, round % 3 === 1 ? get('x') : append('x', `${client}.${round} `));
        }
      }
      await cluster.runUntil(() => cluster.operations.every(({ answered }) => answered), {
        withinMs: 20_000,
        what: 'every client has got done what it was asked for',
      });
      expectLinearizable(cluster);
    }
  },
});

/**
 * The longest time that a client may wait while it can reach a majority over links that lose nothing. It leaves room
 * for two changes of the leader.
 */
const LONGEST_WAIT_MS = 2000;

const againAndAgain = labTest<ReplicatedLog>({
  id: 'B11',
  title: 'while partitions follow each other, no client that reaches a majority waits for long',
  reading: { work: 'vanrenesse-2015', section: '3, When Paxos Works' },
  guide:
    'A replica that comes back from the smaller side may have a high ballot. Does it stop a leader that works, again and again? And how long does a client stay with a replica that does not answer?',
  run: async (subject) => {
    for (const lossProbability of [0, 0.2]) {
      const cluster = logCluster(subject, {
        replicas: 5,
        clients: 3,
        network: { lossProbability },
        invariants,
      });
      const workers = new Workers(cluster, (client, count) => append(client, `${count} `), 60);
      for (let round = 0; round < 6; round++) {
        // Cut off one or two replicas, which differ from round to round. In every third round, all stay connected.
        const replicas = cluster.nodesOf('replica');
        const gone = [replicas[round % 5], replicas[(2 * round + 1) % 5]];
        if (round % 3 !== 2) divide(cluster, gone);
        await workers.workFor(1200);
        cluster.heal();
      }
      await workers.finish(ANSWER_UNDER_LOSS_MS);
      // Under random loss, a long wait may be bad luck.
      for (const asked of lossProbability === 0 ? cluster.operations : []) {
        const waitedMs = (asked.answeredAtMs ?? Infinity) - asked.invokedAtMs;
        cluster.expect(
          waitedMs <= LONGEST_WAIT_MS,
          `${asked.node} could reach a majority all the time, and waited ${Math.round(waitedMs)} ms for an answer. The limit is ${LONGEST_WAIT_MS} ms`,
          asked,
        );
      }
      for (const client of cluster.nodesOf('client'))
        await getDone(cluster, client, get(client), ANSWER_UNDER_LOSS_MS);
      expectLinearizable(cluster);
    }
  },
});

const withoutAPause = labTest<ReplicatedLog>({
  id: 'B22',
  title:
    'clients that never pause get right answers while partitions follow each other, and new clients do afterwards',
  reading: { work: 'vanrenesse-2015', section: '3, When Paxos Works' },
  guide:
    'At any moment several commands are under way. Which of them does the next leader find? And is there anything that waits for ever once the old clients have gone?',
  run: async (subject) => {
    const cluster = logCluster(subject, {
      replicas: 5,
      clients: 4,
      network: { lossProbability: 0.2 },
      invariants,
    });
    const [one = '', other = '', ...late] = cluster.nodesOf('client');
    const workers = new Workers(cluster, (client, count) => append(client, `${count} `), 0, [
      one,
      other,
    ]);
    for (let round = 0; round < 4; round++) {
      // Two different pairs are cut off, one right after the other. Then all are connected.
      for (const [first, forMs] of [
        [round, 1500],
        [round + 2, 300],
      ] as const) {
        const replicas = cluster.nodesOf('replica');
        divide(cluster, [replicas[first % 5], replicas[(first + 1) % 5]]);
        await workers.workFor(forMs);
        cluster.heal();
      }
      await workers.workFor(1500);
    }
    await workers.finish(ANSWER_UNDER_LOSS_MS);
    // The old clients ask for nothing more.
    for (let round = 0; round < 10; round++) {
      for (const client of late)
        await getDone(cluster, client, append(client, `${round} `), ANSWER_UNDER_LOSS_MS);
    }
    expectLinearizable(cluster);
  },
});

function divide(cluster: LogCluster, gone: readonly (string | undefined)[]): void {
  const away = cluster.nodes.filter((node) => gone.includes(node));
  cluster.partition(
    away,
    cluster.nodes.filter((node) => !away.includes(node)),
  );
}

export const longScenes: readonly LabTest[] = [manyClients, againAndAgain, withoutAPause];
