// A scene of part D: a follower that acknowledges a snapshot before the sync crashes between the two.

import { labTest, withCrashesBeforeSyncs } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { noSnapshot } from '../causes/snapshot-causes.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { promiseInvariants as invariants, restartAlone } from '../kept-promises.ts';
import { nextSent } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const interruptedInstallation = withCrashesBeforeSyncs(
  labTest<Raft>({
    id: 'D47',
    title: 'a snapshot is on the disk at the moment when it is acknowledged',
    reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
    guide:
      'First make D2, D3 and D14 pass. Write and sync a snapshot before you reply: the leader counts on that reply.',
    run: async (subject) => {
      const cluster = raftCluster(subject, { invariants });
      const [behind = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
      const by = except(cluster, behind);
      cluster.crash(behind);
      const leader = await agreeOn(cluster, put('x', 2), { by });
      await discardEntries(cluster, by);
      cluster.restart(behind);
      const sends = `${leader} sends its snapshot to ${behind}`;
      await nextSent(cluster, leader, 'InstallSnapshot', sends, () =>
        noSnapshot(cluster, leader, behind),
      );
      await nextSent(cluster, behind, 'InstallSnapshotReply', `${behind} replies to the snapshot`);
      await restartAlone(cluster, behind);
    },
  }),
);
