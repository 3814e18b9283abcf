// A scene of part D: a snapshot matches the log of a follower, and the entry after it is not committed.

import { HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { delay, LATE_MS, sendLateEntry } from './late-entry.ts';

const open = put('x', 'open');

/**
 * The cluster needs five servers, so that the leader and the follower are no majority. A correct leader may wait for a
 * reply before it sends the second entry. Then the scene shows nothing.
 */
export async function installBeforeAnOpenEntry(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = '', ...others] = except(cluster, leader);
  await cluster.runFor(2 * HEARTBEAT_MS);
  for (const server of except(cluster, leader)) stopClock(cluster, server);
  const loseTheOthers = (): void => {
    for (const to of others) lose(cluster, { to });
  };
  await sendLateEntry(cluster, leader, follower);
  loseTheOthers();
  propose(cluster, leader, open);
  await cluster.runFor(1);
  // No later message tells the follower that the first entry is committed.
  lose(cluster, { to: follower });
  await cluster.runFor(HEARTBEAT_MS / 2);
  await ask(cluster, leader, { kind: 'take-snapshot' });
  cluster.heal();
  loseTheOthers();
  delay(cluster, 'InstallSnapshot', follower);
  await cluster.runFor(2 * HEARTBEAT_MS);
  cluster.crash(leader);
  await cluster.runFor(LATE_MS + HEARTBEAT_MS);

  const installed = cluster.outputs('snapshot-installed').find(({ node }) => node === follower);
  if (installed === undefined) return;
  const applied = cluster
    .outputs('applied')
    .find(({ node, data }) => node === follower && told(data.command) === told(open));
  cluster.expect(
    applied === undefined || applied.event < installed.event,
    `${follower} installed a snapshot up to index ${installed.data.index} (#${installed.event}), and applied ${told(open)} at index ${applied?.data.index}. Only two of five servers have that entry`,
    applied,
    'A snapshot commits nothing after lastIncludedIndex. Keep the later entries, but set commitIndex and lastApplied to the index of the snapshot, not to the end of your log.',
  );
}
