// Scenes of part C: a crash tears the write of an entry, or that of a term or vote.

import { forEachOverwrite, labTest, type RunAndTear, withTornValue } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { expectLogReaches } from '../log-end.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';

/** A torn value may happen to be the old or the new one. */
const ROUNDS = 8;
const COMMANDS = 11;

const tornWriteScenes = labTest<Raft>({
  id: 'C23',
  title: 'a torn write destroys nothing that was synced before it',
  reading: { work: 'ongaro-2014', section: '§3.8' },
  guide:
    'First make C2 pass. A crash may tear a write, and the old value of that key is then lost, too. So write no key twice: use writeRecord(…) and readJournal(…), which skips a torn last record.',
  run: async (subject, { seed }) => {
    for (let round = 1; round <= ROUNDS; round++) {
      for (const written of ['an entry', 'a term or a vote'] as const) {
        const cluster = raftCluster(subject, { seed: seed + round, invariants });
        const leader = await agreeOn(cluster, put('x', 1));
        const [follower = ''] = except(cluster, leader);
        // A server may sync a little later.
        await cluster.runFor(HEARTBEAT_MS);
        const index = cluster.outputs('applied').at(-1)?.data.index ?? 0;
        cluster.crash(follower, { afterWrite: '', disk: 'torn' });
        if (written === 'an entry') propose(cluster, leader, put('x', 2));
        else cutOff(cluster, leader);
        await cluster.runUntil(() => !cluster.isUp(follower), {
          withinMs: LEADER_WITHIN_MS,
          what: `${follower} writes ${written} to its disk`,
        });
        const story = `${follower} applied index ${index}. A crash tore its next write (#${cluster.eventCount}). It restarted`;
        await expectRecovery(cluster, follower, index, story);
      }
    }
    await forEachOverwrite((runAndTear) =>
      tearInAGrowingLog(raftCluster(subject, { seed, invariants }), runAndTear),
    );
  },
});

export const tornWrites = withTornValue(
  tornWriteScenes,
  'Write no key twice. Keep a journal, as given/journal.ts does: each change is a record under a new key, and onStart skips a torn last record.',
);

/** The log grows beyond nine entries. A tear can harm a stored length only when it gets another digit. */
async function tearInAGrowingLog(cluster: RaftCluster, runAndTear: RunAndTear): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 0));
  const [follower = ''] = except(cluster, leader);
  for (let value = 1; value <= COMMANDS; value++) {
    const atMs = cluster.nowMs + value * HEARTBEAT_MS;
    cluster.request(leader, { kind: 'propose', command: put('x', value) }, { atMs });
  }
  await runAndTear(cluster, follower, (COMMANDS + 1) * HEARTBEAT_MS);
  const index = Math.max(
    0,
    ...cluster
      .sent(({ node }) => node === follower)
      .map(({ message }) => ('matchIndex' in message ? message.matchIndex : 0)),
  );
  await expectRecovery(
    cluster,
    follower,
    index,
    `${follower} acknowledged index ${index}. It restarted`,
  );
}

async function expectRecovery(
  cluster: RaftCluster,
  server: NodeId,
  index: number,
  story: string,
): Promise<void> {
  scatter(cluster);
  if (cluster.isUp(server)) cluster.crash(server);
  cluster.restart(server);
  await cluster.runFor(1);
  cluster.expect(
    cluster.isUp(server),
    `${story}, could not read its disk, and stopped`,
    cluster.acts.findLast(({ kind }) => kind === 'started'),
  );
  await expectLogReaches(cluster, server, index, story);
}
