// A scene of part E1 in which a leader needs itself for its majority (dissertation §4.2.3, §6.2).

import { labTest, type Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { firstActAsFollower } from '../causes/evidence.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const aBareMajority = labTest<Raft>({
  id: 'E1.10',
  title: 'a leader with a bare majority stays, and grants no vote',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'When a leader checks its majority, it counts itself and each follower that has replied. While it leads, it refuses votes and pre-votes.',
  run: async (subject) => {
    await staysLeader(subject, 3);
    await staysLeader(subject, 7);
  },
});

async function staysLeader(subject: Subject<Raft>, servers: number): Promise<void> {
  const cluster = raftCluster(subject, { servers, invariants: contractInvariants });
  const leader = await agreeOn(cluster, put('x', 1));
  const deaf = except(cluster, leader).slice(0, (servers - 1) / 2);
  const heard = except(cluster, leader, ...deaf);
  const began = cluster.eventCount;
  for (const to of deaf) lose(cluster, { to });
  for (let ms = 0; ms < 3 * ELECTION_TIMEOUT_MAX_MS; ms += ELECTION_TIMEOUT_MIN_MS) {
    const before = cluster.eventCount;
    await cluster.runFor(ELECTION_TIMEOUT_MIN_MS);
    const own = cluster.sent(({ node, event }) => node === leader && event > began);
    cluster.expect(
      own.some(({ event, message }) => event > before && message.kind === 'AppendEntries'),
      `${leader} has stopped its heartbeats, though it reaches ${heard.join(', ')}, and ${heard.length + 1} of ${servers} servers are a majority`,
      firstActAsFollower(cluster, leader),
    );
    const last = own.findLastIndex(({ message }) => message.kind === 'AppendEntries');
    const vote = own
      .slice(0, last)
      .find(({ message }) => message.kind === 'RequestVoteReply' && message.voteGranted);
    cluster.expect(
      vote === undefined,
      `${leader} leads, and said yes when ${vote?.to} asked for its vote`,
      vote,
      'A leader gets no heartbeats, so the time since the last one says nothing. Refuse votes and pre-votes while you lead.',
    );
  }
}
