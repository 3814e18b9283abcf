// A scene of part F2: a follower restarts with its whole log in a snapshot, and is asked for its vote at once.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { expectRefusals, holdQuestions, nextHeartbeatReply } from '../late-questions.ts';
import { restart } from '../leaderless.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const aCompactedVoter = labTest<Raft>({
  id: 'F2.38',
  title: 'a server that restarts with no entry after its snapshot refuses votes, too',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'A log without entries does not mean that a server is new: they may all be in its snapshot. After every restart, refuse votes and pre-votes for ELECTION_TIMEOUT_MIN_MS.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [voter = '', rival = ''] = except(cluster, leader);
    const roles = { leader, voter, rivals: [rival] };
    await ask(cluster, voter, { kind: 'take-snapshot' });
    holdQuestions(cluster, roles);
    lose(cluster, { from: leader, to: rival });
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS);
    const heard = await nextHeartbeatReply(cluster, roles);
    restart(cluster, voter);
    await cluster.runFor(1);
    await expectRefusals(cluster, roles, heard, {
      situation: `${voter} has all its entries in a snapshot, and has just restarted`,
      advice:
        'Its last reply may have renewed a lease. After every restart, refuse votes and pre-votes for ELECTION_TIMEOUT_MIN_MS, whatever onStart finds in the log or in the journal.',
    });
  },
});
