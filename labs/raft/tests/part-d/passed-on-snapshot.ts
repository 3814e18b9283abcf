// A scene of part D: a snapshot reaches a follower in a later term than that of its last entry, and the follower passes it on.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { restart } from '../leaderless.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { crown } from '../reigns.ts';
import { snapshotInvariants as invariants } from '../snapshot-rules.ts';

export const aSnapshotIsPassedOn = labTest<Raft>({
  id: 'D53',
  title: 'a server that has installed a snapshot of an earlier term passes it on with that term',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 13' },
  guide:
    'InstallSnapshot has two terms. Keep lastIncludedTerm with the snapshot that you install, and not the term of the message: you send it on when you lead.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const [heir, last] = ['s4', 's5'];
    const first = except(cluster, heir, last);
    await cluster.runFor(1);
    for (const server of [heir, last]) cluster.crash(server);
    await agreeOn(cluster, append('x', 'a'), { by: first });
    await discardEntries(cluster, first);
    // The next leader sends this snapshot in a later term.
    restart(cluster, ...first);
    await agreeOn(cluster, append('x', 'b'), { by: first });
    cluster.restart(heir);
    const leader = await agreeOn(cluster, append('x', 'c'), { by: [...first, heir] });
    await crown(cluster, heir, except(cluster, leader, heir, last));
    cluster.heal();
    cluster.restart(last);
    await agreeOn(cluster, append('x', 'd'));
  },
});
