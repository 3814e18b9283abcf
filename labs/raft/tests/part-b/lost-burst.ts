// A scene of part B: a follower misses many AppendEntries in a row, and the leader stays the same (§5.3).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

/** More messages than most leaders send to a follower without a reply. */
const COMMANDS = 40;

/** A leader may collect the commands of a few milliseconds for one message. */
const COMMANDS_APART_MS = 6;

export const aLostBurst = labTest<Raft>({
  id: 'B28',
  title: 'a follower that missed many messages in a row catches up under the same leader',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'A lost AppendEntries never gets a reply. If you limit the messages in flight, stop counting them when a refusal arrives, and send their entries again.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 'first'));
    const [follower = ''] = except(cluster, leader);
    // The follower must not stand for election: a new leader would begin without messages in flight.
    stopClock(cluster, follower);
    cutOff(cluster, follower);
    for (let number = 0; number < COMMANDS; number++) {
      propose(cluster, leader, put('x', number));
      await cluster.runFor(COMMANDS_APART_MS);
    }
    cluster.heal();
    cluster.resume(follower);
    await agreeOn(cluster, put('x', 'last'));
  },
});
