// A scene of part E3: the target of a transfer, or its voter, crashes between a message and the sync.

import { labTest, withCrashesBeforeSyncs } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { promiseInvariants as invariants, restartAlone } from '../kept-promises.ts';
import { nextSent } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const interruptedTransfer = withCrashesBeforeSyncs(
  labTest<Raft>({
    id: 'E3.15',
    title: 'the term of a transfer is on the disk before the target or its voter names it',
    reading: { work: 'ongaro-2014', section: '§3.10' },
    guide:
      'First make C24 and E3.13 pass. The handler of TimeoutNow writes the new term and the vote, syncs, and only then asks for votes.',
    run: async (subject) => {
      for (const isOfVoter of [false, true]) {
        const cluster = raftCluster(subject, { invariants });
        const leader = await agreeOn(cluster, put('x', 1));
        const [target = '', voter = ''] = except(cluster, leader);
        cluster.request(leader, { kind: 'transfer-leadership', to: target });
        const what = `${target} gets TimeoutNow from ${leader}, and asks for votes`;
        await nextSent(cluster, target, 'RequestVote', what);
        if (isOfVoter)
          await nextSent(cluster, voter, 'RequestVoteReply', `${voter} replies to ${target}`);
        await restartAlone(cluster, isOfVoter ? voter : target);
      }
    },
  }),
);
