// Part E: the slots of a command are revoked again and again.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, append, getDone, isolate, type LogCluster } from '../log-cluster.ts';
import { expectLinearizable } from '../log-laws.ts';
import { finish } from '../steering.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const REVOCATIONS = 12;
const guide =
  'Give a command your next slot each time that its slot gets a no-op, with no limit on the tries (rule 4).';

export const lostTurns: LabTest = labTest<ReplicatedLog>({
  id: 'E40',
  title: 'a command takes effect though many of its slots are revoked',
  reading: COORDINATED,
  guide,
  run: async (subject) => {
    const cluster = turnCluster(subject);
    for (const other of ['r2', 'r3']) cluster.cutOneWay('r1', other);
    const asked = cluster.request('r1', append('x', 'a'));
    for (let count = 0; count < REVOCATIONS; count++) {
      await getDone(cluster, 'r2', append('y', count));
      await cluster.runFor(HEARTBEAT_MS);
    }
    cluster.heal();
    await cluster.runUntil(() => asked.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'r1 answers its command',
      cause: () => ({
        sentence: `No replica heard r1 during ${REVOCATIONS} commands of r2. Then the network healed`,
        at: asked,
        advice: guide,
      }),
    });
    expectLinearizable(cluster);
    await revokeSeveralAtOnce(turnCluster(subject));
    await revokeOnlyTheFirst(turnCluster(subject));
  },
});

/** The second command of r1 keeps its slot, and so takes effect before the first. */
async function revokeOnlyTheFirst(cluster: LogCluster): Promise<void> {
  isolate(cluster, 'r1');
  for (const value of ['a', 'b']) cluster.request('r1', append('x', value));
  await getDone(cluster, 'r2', append('y', 'c'));
  await finish(cluster);
}

/** r1 hears of all revocations when it catches up. */
async function revokeSeveralAtOnce(cluster: LogCluster): Promise<void> {
  isolate(cluster, 'r1');
  const waiting = ['a', 'b', 'c', 'd'].map((value) => cluster.request('r1', append('x', value)));
  for (const count of waiting.keys()) await getDone(cluster, 'r2', append('y', count));
  await cluster.runFor(HEARTBEAT_MS);
  cluster.heal();
  await cluster.runUntil(() => waiting.every(({ answered }) => answered), {
    withinMs: ANSWER_WITHIN_MS,
    what: 'r1 answers its four commands',
    cause: () => ({
      sentence:
        'r1 was cut off while the others revoked four of its slots. Then the network healed',
      at: waiting.find(({ answered }) => !answered),
      advice: `Several of your commands may lose their slots at once. ${guide}`,
    }),
  });
  expectLinearizable(cluster);
}
