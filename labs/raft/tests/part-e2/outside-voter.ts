// A scene of part E2 in which only a server outside its own configuration has a committed entry.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const anOutsideVoter = labTest<Raft>({
  id: 'E2.33',
  title: 'a server that is no member still compares the logs before it votes',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Members and other servers vote by the same rules. A candidate with an older configuration may count your vote.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const [behind = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
    cluster.crash(behind);
    const old = await agreeOn(cluster, put('x', 2), { by: except(cluster, behind) });
    for (const other of except(cluster, old, behind)) cluster.crash(other);
    for (const message of ['AppendEntries', 'InstallSnapshot'] as const) lose(cluster, { message });
    cluster.request(old, { kind: 'remove-server', server: old });
    // A leader may collect entries for a while before it writes them.
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.crash(old);
    cluster.restart(old);
    cluster.restart(behind);
    const before = cluster.eventCount;
    await cluster.runFor(6 * ELECTION_TIMEOUT_MAX_MS);
    const vote = cluster
      .sent(({ node, to, event }) => node === old && to === behind && event > before)
      .find(
        ({ message }) =>
          message.kind === 'RequestVoteReply' && message.voteGranted && !message.preVote,
      );
    cluster.expect(
      vote === undefined,
      `${old} has applied x ← 2, was asked to remove itself, and restarted. Then it voted for ${behind}, whose log lacks that command`,
      vote,
    );
  },
});
