// A scene of part C: a server crashes in the handler of RequestVote, as soon as its vote has left.

import { explained, labTest } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { askTwice } from '../part-a/timer-scenes.ts';
import { raftCluster, type RaftCluster } from '../raft-cluster.ts';

const VOTER = 's3';
/** The restarted server may begin a new term before the other request arrives. Then a round shows nothing. */
const ROUNDS = 3;
const EFFECTS: readonly string[] = ['wrote', 'synced', 'sent', 'output', 'responded'];

const guide =
  'First make C3 pass. Write the vote and sync it before you send the reply: a crash may strike between any two of these calls.';

const anInterruptedVote = labTest<Raft>({
  id: 'C22',
  title: 'a vote is on the disk at the moment when it is sent',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide,
  run: async (subject, { seed }) => {
    for (let round = 1; round <= ROUNDS; round++) {
      // A run without the crash shows when the vote leaves.
      const rehearsal = raftCluster(subject, { seed: seed + round, invariants });
      await askTwice(rehearsal, () => undefined);
      const faults = [crashAfterTheVote(rehearsal)];
      const cluster = raftCluster(subject, { seed: seed + round, invariants, faults });
      await askTwice(cluster, () => cluster.restart(VOTER));
    }
  },
});

export const interruptedVote = explained<Raft>([anInterruptedVote], (_cluster, { sentence }) =>
  sentence.includes('and now votes for') ? { advice: guide } : undefined,
);

function crashAfterTheVote(cluster: RaftCluster): Fault {
  const [first] = cluster.sent(
    ({ node, message }) =>
      node === VOTER &&
      message.kind === 'RequestVoteReply' &&
      message.voteGranted &&
      !message.preVote,
  );
  const vote = cluster.need(first, `${VOTER} has not voted`);
  const effects = cluster.acts.filter(
    ({ event, kind }) => event === vote.event && EFFECTS.includes(kind),
  );
  const afterEffects = effects.indexOf(vote) + 1;
  return { kind: 'crash', atMs: vote.atMs, node: VOTER, afterEffects, ignoreTimers: true };
}
