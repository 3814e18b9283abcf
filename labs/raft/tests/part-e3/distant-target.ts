// A scene of part E3: the target of a transfer needs a snapshot, and then the entries after it.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { noSnapshot } from '../causes/snapshot-causes.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append, told } from '../commands.ts';
import { leaveBehind } from '../late-snapshot.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';

export const aTargetNeedsASnapshot = labTest<Raft>({
  id: 'E3.20',
  title: 'a snapshot does not bring the target up to date if entries follow it',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'The reply to a snapshot is an acknowledgement like any other. Send TimeoutNow only when the matchIndex of the target is your last index.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const { behind: target } = await leaveBehind(cluster);
    cutOff(cluster, target);
    const command = append('x', 'c');
    const leader = await agreeOn(cluster, command, { by: except(cluster, target) });
    const end = cluster.outputs('applied').at(-1)?.data.index ?? 0;
    cluster.heal();
    await nextSent(
      cluster,
      leader,
      'InstallSnapshot',
      `${leader} sends its snapshot to ${target}`,
      () => noSnapshot(cluster, leader, target),
    );
    lose(cluster, { to: target, message: 'AppendEntries' });
    cluster.request(leader, { kind: 'transfer-leadership', to: target });
    await cluster.runFor(HEARTBEAT_MS);
    const own = actsOf(cluster, leader);
    const [order] = sentIn(own, 'TimeoutNow');
    if (order === undefined) return;
    const replies = [...gotIn(own, 'InstallSnapshotReply'), ...gotIn(own, 'AppendEntriesReply')];
    const acknowledged = replies.flatMap(({ from, event, message }) =>
      from === target && event <= order.event && 'matchIndex' in message ? message.matchIndex : [],
    );
    const reached = Math.max(0, ...acknowledged);
    cluster.expect(
      reached >= end,
      `${leader} sent TimeoutNow when ${target} had acknowledged index ${reached}. Its own log has ${told(command)} at index ${end}, after the snapshot`,
      order,
    );
  },
});
