// Scenes of part F2: a follower hears its leader only by a message that it cannot append (dissertation §4.2.3).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { aHeardLeaderKeepsItsVotes } from '../heard-leader.ts';
import { holdLink, lose, nextSent } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { aLaterTermKeepsThePromise, aSnapshotEndsPreVotes } from './broken-promises.ts';

export const aLaggingFollowerRefusesVotes = labTest<Raft>({
  id: 'F2.23',
  title:
    'a follower that has heard its leader refuses votes, also after a refusal, a snapshot or a later term',
  reading: { work: 'ongaro-2014', section: '§4.2.3' },
  guide:
    'Every AppendEntries and InstallSnapshot of your term is word from the leader, whether your log matches or not. A refusal can renew a lease.',
  run: async (subject) => {
    for (const kind of ['AppendEntries', 'InstallSnapshot'] as const) {
      const cluster = raftCluster(subject, {
        invariants: [...contractInvariants, aHeardLeaderKeepsItsVotes],
      });
      await cluster.runFor(1);
      cluster.crash('s3');
      const by = except(cluster, 's3');
      const first = await agreeOn(cluster, put('x', 1), { by });
      // The next leader begins after entries that s3 lacks.
      cluster.crash(first);
      cluster.restart(first);
      const leader = await agreeOn(cluster, put('x', 2), { by });
      const [rival = ''] = except(cluster, leader, 's3');
      if (kind === 'InstallSnapshot') {
        await ask(cluster, leader, { kind: 'take-snapshot' });
        // A leader may send a new snapshot at once. That copy is lost before s3 is back.
        await cluster.runFor(10);
      }
      cluster.restart('s3');
      await nextSent(cluster, leader, kind, `${leader} sends ${kind} to s3`);
      holdLink(cluster, leader, 's3');
      for (const from of [leader, 's3']) lose(cluster, { from });
      lose(cluster, { to: leader });
      await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
      await nextSent(cluster, rival, 'RequestVote', `${rival}, which hears nobody, asks for votes`);
      // The held message arrives at once. The request for a vote takes 5 ms.
      cluster.heal();
      lose(cluster, { from: leader });
      await cluster.runFor(HEARTBEAT_MS);
    }
    await aLaterTermKeepsThePromise(raftCluster(subject, { invariants: contractInvariants }));
    await aSnapshotEndsPreVotes(raftCluster(subject, { invariants: contractInvariants }));
  },
});
