// Explains a follower that has acknowledged a snapshot, and no longer has it after a restart.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, sentIn } from './steps.ts';
import { missingIn } from './unsent-entries.ts';

export function lostSnapshot(cluster: RaftCluster): Finding<Raft> | undefined {
  for (const { node, event, data } of cluster.outputs('snapshot-installed')) {
    const { acts } = actsOf(cluster, node, event);
    const crash = acts.find(({ kind }) => kind === 'crashed');
    const ack = sentIn({ acts }, 'InstallSnapshotReply').find(
      ({ message }) => message.matchIndex >= data.index,
    );
    if (crash === undefined || ack === undefined || ack.event > crash.event) continue;
    const refusal = sentIn({ acts }, 'AppendEntriesReply').find(
      (act) => (missingIn(act) ?? Infinity) <= data.index,
    );
    if (refusal === undefined || refusal.event < crash.event) continue;
    return {
      sentence: `${node} installed a snapshot up to index ${data.index}, acknowledged it (#${ack.event}), and crashed (#${crash.event}). After its restart it says that it lacks index ${missingIn(refusal)}`,
      isWhole: true,
      at: refusal,
      advice:
        'Write a snapshot that you receive to the disk, as one of your own, and sync before you reply. In onStart, restore it with its index and its term.',
    };
  }
  return undefined;
}
