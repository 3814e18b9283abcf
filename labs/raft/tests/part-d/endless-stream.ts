// A scene of part D: commands never pause, so no log is ever applied to its end.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { SNAPSHOT_AFTER_ENTRIES } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';

/** A server may take its snapshot a little after it is due. */
const MOST_ENTRIES = 1.5 * SNAPSHOT_AFTER_ENTRIES;

export const anEndlessStream = labTest<Raft>({
  id: 'D39',
  title: 'servers take snapshots while commands keep coming, also after they have installed one',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'Whenever lastApplied has grown, compare it with the index of your last snapshot, taken or installed. Do not wait until the whole log is applied.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    await cluster.runFor(1);
    cluster.crash('s3');
    const by = except(cluster, 's3');
    await agreeOn(cluster, put('x', 'missed'), { by });
    for (const server of by) await ask(cluster, server, { kind: 'take-snapshot' });
    cluster.restart('s3');
    const leader = await agreeOn(cluster, put('x', 'first'));
    for (let number = 1; number <= MOST_ENTRIES + 30; number++) {
      propose(cluster, leader, put('x', number));
      await cluster.runFor(3);
    }
    const snapshots = [
      ...cluster.outputs('snapshot-taken'),
      ...cluster.outputs('snapshot-installed'),
    ];
    for (const server of cluster.nodes) {
      const own = snapshots.filter(({ node }) => node === server);
      const covered = Math.max(0, ...own.map(({ data }) => data.index));
      const last = cluster.outputs('applied').findLast(({ node }) => node === server);
      cluster.expect(
        (last?.data.index ?? 0) - covered <= MOST_ENTRIES,
        `${server} has applied index ${last?.data.index}, and its last snapshot ends at index ${covered}. The next was due after ${SNAPSHOT_AFTER_ENTRIES} entries`,
        last,
      );
    }
  },
});
