// Scenes of part D: a leader has to send one follower a snapshot again and again.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Command, Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { mostOnDisk } from '../disk-use.ts';
import { runUntilSeen } from '../entries.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const reading = { work: 'ongaro-ousterhout-2014', section: 'Figure 13' };

const BEHIND = 's3';
const LOST_FOR_MS = 30 * HEARTBEAT_MS;

/** A server may keep a few older snapshots. After so many, its disk has stopped growing. */
const INSTALLATIONS = 4;

const SEND_AGAIN =
  'Send the snapshot again for as long as the follower needs it. The network may lose any number of messages before it heals.';

/** The follower is down for a command, and restarts when the others have it only in their snapshots. */
async function miss(cluster: RaftCluster, command: Command): Promise<void> {
  const by = except(cluster, BEHIND);
  await cluster.runFor(1);
  cluster.crash(BEHIND);
  await agreeOn(cluster, command, { by });
  await discardEntries(cluster, by);
  cluster.restart(BEHIND);
}

const manyAreLost = labTest<Raft>({
  id: 'D42',
  title: 'a follower catches up after many snapshots in a row were lost',
  reading,
  guide: SEND_AGAIN,
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    await miss(cluster, put('x', 1));
    lose(cluster, { message: 'InstallSnapshot' });
    await cluster.runFor(LOST_FOR_MS);
    cluster.heal();
    const lost = cluster.sent(({ message }) => message.kind === 'InstallSnapshot');
    const at = lost.at(-1);
    // D3 judges a leader that sends none.
    if (at === undefined) return;
    await runUntilSeen(
      cluster,
      (act) => act.kind === 'sent' && act.message.kind === 'InstallSnapshot',
      {
        withinMs: LEADER_WITHIN_MS,
        what: `a leader sends ${BEHIND} its snapshot again`,
        cause: () => ({
          sentence: `The network has lost every snapshot so far (${lost.length}), the last one at #${at.event}`,
          at,
          advice: SEND_AGAIN,
        }),
      },
    );
    await agreeOn(cluster, put('x', 2));
  },
});

const manyAreInstalled = labTest<Raft>({
  id: 'D43',
  title: 'disk use does not grow with the number of installed snapshots',
  reading,
  guide:
    'A snapshot that you install replaces the older one and its log, on the disk too. Write it with restartJournal(…), like one of your own.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    // Beside this value, the records of terms and votes weigh little.
    await agreeOn(cluster, put('large', 'v'.repeat(1000)));
    const sizes: number[] = [];
    for (const half of ['a', 'b']) {
      const fromMs = cluster.nowMs;
      for (let round = 0; round < INSTALLATIONS; round++) {
        await miss(cluster, put('x', `${half}${round}`));
        await agreeOn(cluster, put('y', `${half}${round}`));
      }
      sizes.push(mostOnDisk(cluster, BEHIND, fromMs, cluster.nowMs));
    }
    const installed = cluster.outputs('snapshot-installed').filter(({ node }) => node === BEHIND);
    // D3 judges servers that catch up without a snapshot.
    if (installed.length < 2 * INSTALLATIONS) return;
    const [first = 0, second = 0] = sizes;
    cluster.expect(
      second <= 1.5 * first,
      `${BEHIND} had at most ${first} characters on its disk while it installed ${INSTALLATIONS} snapshots, and ${second} after ${INSTALLATIONS} more: the store has not grown`,
      installed.at(-1),
    );
  },
});

export const repeatedSnapshots: readonly LabTest[] = [manyAreLost, manyAreInstalled];
