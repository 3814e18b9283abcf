// A scene of part C: a server that sends its vote before the sync crashes between the two.

import { labTest, withCrashesBeforeSyncs } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { restart } from '../leaderless.ts';
import { askTwice } from '../part-a/timer-scenes.ts';
import { raftCluster } from '../raft-cluster.ts';

/** The restarted server may begin a new term before the other request arrives. Then a round shows nothing. */
const ROUNDS = 3;

export const interruptedVote = withCrashesBeforeSyncs(
  labTest<Raft>({
    id: 'C22',
    title: 'a vote is on the disk at the moment when it is sent',
    reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
    guide: 'First make C3 pass. Write the vote and sync it before you send the reply.',
    run: async (subject, { seed }) => {
      for (let round = 1; round <= ROUNDS; round++) {
        const cluster = raftCluster(subject, { seed: seed + round, invariants });
        await askTwice(cluster, () => restart(cluster, 's3'));
      }
    },
  }),
);
