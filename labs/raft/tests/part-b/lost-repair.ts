// A scene of part B in which a busy leader has to repeat an entry twice (§5.3).

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, latestLeader, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { replicate } from '../entries.ts';
import { lose, nextSent } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

const EVERY_MS = HEARTBEAT_MS / 2;

export const aLostRepair: LabTest = labTest<Raft>({
  id: 'B36',
  title: 'a busy leader keeps sending to a follower whose reply does not come',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'First make B18 pass. An entry that you send again may be lost again. Each follower needs an AppendEntries every HEARTBEAT_MS, so a command that goes only to the others must not set its heartbeat timer anew.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 'first'));
    const [follower = '', other = ''] = except(cluster, leader);
    const missed = put('x', 'missed');
    lose(cluster, { to: follower });
    await replicate(cluster, leader, missed, [other]);
    cluster.heal();
    await nextSent(cluster, follower, 'AppendEntriesReply', `${follower} replies to a heartbeat`);
    // If that reply is a refusal, the leader goes back, and this message is lost, too.
    lose(cluster, { to: follower });
    await cluster.runFor(EVERY_MS);
    cluster.heal();
    const hasIt = (): boolean => Chronicle.of(cluster).appliersOf(missed).has(follower);
    for (let ms = 0; ms < 1200 && !hasIt(); ms += EVERY_MS) {
      propose(cluster, latestLeader(cluster) ?? leader, put('x', ms));
      await cluster.runFor(EVERY_MS);
    }
    const last = cluster
      .sent(({ to, message }) => to === follower && message.kind === 'AppendEntries')
      .at(-1);
    cluster.expect(
      hasIt(),
      `${follower} has not applied ${told(missed)}, though nothing was lost for more than a second. A command came every ${EVERY_MS} ms, and the last AppendEntries for ${follower} was sent ${Math.round(cluster.nowMs - (last?.atMs ?? 0))} ms ago`,
      last,
    );
  },
});
