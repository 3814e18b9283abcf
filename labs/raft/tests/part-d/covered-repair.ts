// A scene of part D: a follower refuses entries and takes a snapshot. The leader's next try may begin inside that snapshot.

import { HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { waitForMessage } from '../held-requests.ts';
import { restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** More than the later leaders append. */
const LOST_COMMANDS = 12;

/** Only a leader that goes back to conflictIndex begins inside the snapshot. With another one, the scene shows nothing. */
export async function compactBeforeTheRepair(cluster: RaftCluster): Promise<void> {
  const old = await agreeOn(cluster, put('x', 1));
  const by = except(cluster, old);
  cutOff(cluster, old);
  for (let count = 0; count < LOST_COMMANDS; count++) propose(cluster, old, put('lost', count));
  await cluster.runFor(HEARTBEAT_MS);
  stopClock(cluster, old);
  // The third leader begins among the lost entries.
  restart(cluster, await agreeOn(cluster, put('x', 2), { by }));
  const leader = await agreeOn(cluster, put('x', 3), { by });
  const began = cluster.eventCount;
  cluster.heal();
  await waitForMessage(cluster, { from: leader, to: old, kind: 'AppendEntries' }, 2 * HEARTBEAT_MS);
  const { response } = await ask(cluster, old, { kind: 'take-snapshot' });
  if (response?.kind !== 'snapshot-taken') return;
  // A leader that acts on a wrong acknowledgement would break a more general rule.
  lose(cluster, { from: old });
  await cluster.runFor(2 * HEARTBEAT_MS);

  const own = actsOf(cluster, old, began);
  for (const reply of sentIn(own, 'AppendEntriesReply')) {
    if (!reply.message.success) continue;
    const requests = gotIn(own, 'AppendEntries').filter(({ event }) => event <= reply.event);
    const ends = requests.map(({ message }) => message.prevLogIndex + message.entries.length);
    const agreed = Math.max(response.index, ...ends);
    const { matchIndex } = reply.message;
    cluster.expect(
      matchIndex <= agreed,
      `${old} has a snapshot up to index ${response.index}, and got prevLogIndex ${requests.at(-1)?.message.prevLogIndex}. It replied matchIndex ${matchIndex}, but the messages of ${reply.to} reach only index ${agreed}`,
      reply,
      'Only the entries in your snapshot are sure to match. Compare the later ones as always, and reply with prevLogIndex + entries.length, not with your last index: your log may end in entries of an earlier leader.',
    );
  }
}
