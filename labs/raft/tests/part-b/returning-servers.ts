// Scenes of part B: a server returns with an entry that only looks right, or after a long time.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const work = 'ongaro-ousterhout-2014';

const anEqualCommand = labTest<Raft>({
  id: 'B33',
  title: 'an entry of another term conflicts, even if it has the same command',
  reading: { work, section: '§5.3' },
  guide:
    'Two leaders got the same command for one index. Compare entries by their terms alone, and replace one whose term differs.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const old = await agreeOn(cluster, put('x', 1));
    cutOff(cluster, old);
    propose(cluster, old, put('x', 2));
    await agreeOn(cluster, put('x', 2), { by: except(cluster, old) });
    cluster.heal();
    await agreeOn(cluster, put('x', 3));
    const applied = cluster.outputs('applied');
    for (const own of applied.filter(({ node }) => node === old)) {
      const first = applied.find(({ data }) => data.index === own.data.index) ?? own;
      cluster.expect(
        own.data.term === first.data.term,
        `${old} applied index ${own.data.index} with term ${own.data.term}, and ${first.node} with term ${first.data.term}`,
        own,
      );
    }
  },
});

const DOWN_MS = 240 * HEARTBEAT_MS;
/** Its second half outlasts a limit of 30 seconds. */
const GONE_MS = 65_000;

async function expectMessagesToS3(cluster: RaftCluster, downMs: number): Promise<void> {
  await cluster.runFor(downMs);
  // An election would hide a leader that has given up. It may back off, though.
  const last = cluster.sent(({ to }) => to === 's3').at(-1);
  cluster.expect(
    last !== undefined && last.atMs > cluster.nowMs - downMs / 2,
    `s3 is down, and no server has sent it anything in the last ${downMs / 2} ms`,
    last,
  );
}

const aLongAbsence = labTest<Raft>({
  id: 'B34',
  title:
    'a follower that was down for twelve seconds catches up, and a leader never gives up on it',
  reading: { work, section: '§5.5' },
  guide:
    'A leader never gives up on a follower. Send it every heartbeat, however many were lost. If you pause a follower until its reply, let a heartbeat end the pause, and send the entries again.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants, maxEvents: 400_000 });
    // It has not voted yet, so it needs no disk.
    await cluster.runFor(1);
    cluster.crash('s3');
    await agreeOn(cluster, put('x', 1), { by: except(cluster, 's3') });
    await expectMessagesToS3(cluster, DOWN_MS);
    cluster.restart('s3');
    await agreeOn(cluster, put('x', 2));
    cluster.crash('s3');
    await expectMessagesToS3(cluster, GONE_MS);
  },
});

export const returningServers: readonly LabTest[] = [anEqualCommand, aLongAbsence];
