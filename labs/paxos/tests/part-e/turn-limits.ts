// Part E: empty texts, numbers with two digits, and long absences.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Command, ReplicatedLog } from '../../contract.ts';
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
} from '../log-cluster.ts';
import { rivalRevokers } from '../several-parts/eleven-ballots.ts';
import { COORDINATED as reading, DELAY_MS, turnCluster } from '../turn-laws.ts';

const emptyText = labTest<ReplicatedLog>({
  id: 'E26',
  title: 'a command with the empty text is applied and answered',
  reading,
  guide:
    'The empty text is a value, and JavaScript takes it for false. Compare with null or undefined, and write ?? instead of ||.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    await expectResult(cluster, 'r1', put('x', 'a'), 'a');
    await expectResult(cluster, 'r2', put('x', ''), '');
    await expectResult(cluster, 'r3', get('x'), '');
  },
});

const elevenReplicas = labTest<ReplicatedLog>({
  id: 'E27',
  title: 'among eleven replicas, r10 owns the tenth slot, and no two share a ballot',
  reading,
  guide: 'Give ownerOf the replicas as replicasOf returns them. sort() puts r10 before r2.',
  run: async (subject) => {
    const cluster = turnCluster(subject, 11);
    await expectResult(cluster, 'r10', put('x', 'a'), 'a');
    rivalRevokers(subject);
  },
});

/** r1 has answered the command, and is cut off before the others hear that it is chosen. They restart. */
async function expectVotersToFinish(cluster: LogCluster, last: Command): Promise<void> {
  await getDone(cluster, 'r1', last);
  isolate(cluster, 'r1');
  await restart(cluster, 'r2', 'r3');
  await cluster.runUntil(() => appliersOf(cluster, last).has('r2'), {
    withinMs: ANSWER_WITHIN_MS,
    what: `r2 applies ${told(last)}, which r1 has answered before it was cut off`,
  });
}

const tenthSlot = labTest<ReplicatedLog>({
  id: 'E28',
  title: 'after a restart, the voters finish slot 10 behind slot 9',
  reading,
  guide:
    'After a restart, finish every slot in which you have voted for a command. Compare slots as numbers: the names on the disk are texts, and 10 comes before 9 among them. Nor need the slot that you saved last be the highest.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    for (const value of ['a', 'b', 'c']) await getDone(cluster, 'r1', append('x', value));
    await expectVotersToFinish(cluster, append('x', 'd'));
    // The second command of r1 overtakes the first, so the voters save the higher slot first.
    const reversed = turnCluster(subject);
    reversed.inject({
      kind: 'rule',
      atMs: 0,
      from: 'r1',
      verdict: 'delay',
      byMs: DELAY_MS,
      forMs: 2,
    });
    reversed.request('r1', append('x', 'a'), { atMs: 1 });
    await reversed.runFor(DELAY_MS / 2);
    await expectVotersToFinish(reversed, append('x', 'b'));
  },
});

/** With the skips and revocations between them, they take 103 slots. */
const MISSED_COMMANDS = 35;

const farBehind = labTest<ReplicatedLog>({
  id: 'E29',
  title: 'a replica that has missed a hundred slots catches up',
  reading,
  guide:
    'Send a replica all chosen values after the slot that it has applied. Delete no slot that another replica may still need.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    cluster.crash('r3');
    for (let at = 1; at < MISSED_COMMANDS; at++) cluster.request('r1', put('x', at));
    const last = put('x', MISSED_COMMANDS);
    await getDone(cluster, 'r1', last);
    await cluster.runUntil(() => appliersOf(cluster, last).has('r2'), {
      withinMs: ANSWER_WITHIN_MS,
      what: `r2 applies ${told(last)}, which r1 has answered`,
    });
    cluster.restart('r3');
    await cluster.runUntil(() => appliersOf(cluster, last).has('r3'), {
      withinMs: ANSWER_WITHIN_MS,
      what: `r3 applies ${told(last)}, the last of ${MISSED_COMMANDS} commands that it has missed`,
    });
  },
});

const longAlone = labTest<ReplicatedLog>({
  id: 'E30',
  title: 'a replica that was alone for a long time still gets its command chosen',
  reading,
  guide:
    'Never give up an open slot, and do not let the time between two tries grow beyond a few seconds.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    for (const other of ['r1', 'r3']) cluster.crash(other);
    const asked = cluster.request('r2', put('x', 'a'));
    await cluster.runFor(15_000);
    cluster.restart('r3');
    await doneWith(cluster, asked);
  },
});

export const turnLimits: readonly LabTest[] = [
  emptyText,
  elevenReplicas,
  tenthSlot,
  farBehind,
  longAlone,
];
