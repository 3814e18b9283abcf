// A scene of part F2 in which reads come faster than a round ends (dissertation §6.4).

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { raftCluster } from '../raft-cluster.ts';

/** Less than the round trip of 10 ms. */
const EVERY_MS = 8;

const WITHIN_MS = 1000;

export const steadyReads: LabTest = labTest<Raft>({
  id: 'F2.28',
  title: 'a read is answered while further reads keep coming',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'First make F2.1 pass. A reply counts for its round also when a later round has begun. Keep the highest round that each follower has answered, and do not move a waiting read to a later round.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const read = { kind: 'read', key: 'x', by: 'index' } as const;
    const first = cluster.request(leader, read);
    for (let ms = 0; ms < WITHIN_MS && !first.answered; ms += EVERY_MS) {
      await cluster.runFor(EVERY_MS);
      cluster.request(leader, read);
    }
    const replies = cluster.delivered(
      ({ atMs, message }) => atMs > first.invokedAtMs && message.kind === 'AppendEntriesReply',
    );
    cluster.expect(
      first.answered,
      `${leader} gets a read every ${EVERY_MS} ms, which is less than a round trip. After ${WITHIN_MS} ms and ${replies.length} replies of its followers, it has not answered the first one`,
      first,
    );
    cluster.expect(
      first.response?.kind === 'applied' && first.response.result === '1',
      `x is '1', and nothing is lost. ${leader} answered the first of several reads with ${JSON.stringify(first.response)}`,
      first,
    );
  },
});
