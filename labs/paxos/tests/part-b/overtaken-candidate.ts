// Part B: a replica promises a higher ballot while it waits for the promises of its own.

import { explainedTest, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { ByHand, expectAnAnswer } from '../by-hand.ts';
import { besideTheVotes, tooFewVotes } from '../causes/overtaken-ballot.ts';
import { logCluster } from '../log-cluster.ts';
import { ALONE_MS, lawsWith } from '../steering.ts';
import { requestToACandidate } from './former-roles.ts';
import { hearOfAForeignChoice } from './foreign-choice.ts';
import { lead, propose } from './hand-steps.ts';
import {
  collectedCommand,
  requestAfterAPromise,
  requestBetweenVoteAndPromise,
} from './overtaken-leader.ts';

const guide =
  'A replica may promise a higher ballot while it waits for the promises of its own. Then its own ballot is over: it must not lead with promises that arrive later, nor accept its own proposals in that ballot.';

const TWO_CANDIDATES =
  'In this scene r1 and r3 begin ballots at once, and one of them asks the other for a promise. Then both propose to r2. Compare the two ballots. If they are equal, give each replica numbers of its own. If not, check that a replica keeps each promise that it sends, and refuses lower ballots. A candidate that promises a higher ballot gives up its own: it must not lead with promises that arrive later, nor accept its own proposals in that ballot.';

/** Either of the two may have the higher ballot. */
const ORDERS = [
  ['r1', 'r3'],
  ['r3', 'r1'],
] as const;

function proposeToR2(hand: ByHand, client: NodeId, leader: NodeId): void {
  propose(hand, client, leader, client);
  hand.roundTrip(leader, 'r2');
}

/** Unlike in B15, r2 does not know that its vote has chosen a command. So it cannot tell r1. */
function promiseOfAnOldBallot(subject: Subject<ReplicatedLog>): void {
  const invariants = lawsWith(
    'r2 promised the first ballot of r1, and that promise arrived when r1 had begun another one. It does not name the vote that r2 has cast since. Count a promise only for the ballot that it names.',
  );
  const hand = new ByHand(logCluster(subject, { clients: 2, invariants, isByHand: true }));
  hand.wakeUntilSent('r1');
  hand.deliverFirst('r1', 'r2', Infinity);
  hand.wake('r3', ALONE_MS);
  hand.roundTrip('r3', 'r2');
  proposeToR2(hand, 'c2', 'r3');
  hand.wake('r1', 2 * ALONE_MS);
  hand.lose('r1', 'r2');
  hand.deliverFirst('r2', 'r1', 1);
  proposeToR2(hand, 'c1', 'r1');
}

/** Among three replicas, the first promise of another one ends phase 1. Only a larger cluster leaves a promise over. */
function promiseOfAnEarlierTry(subject: Subject<ReplicatedLog>): void {
  const invariants = lawsWith(
    'In this scene only r2 promises the first ballot of r1, and then votes for b. Only r5 promises a later ballot of r1. These promises make no majority together. Forget all promises whenever you begin a ballot, also if you were a candidate already.',
  );
  const hand = new ByHand(
    logCluster(subject, { replicas: 5, clients: 2, invariants, isByHand: true }),
  );
  hand.wakeUntilSent('r1');
  hand.roundTrip('r1', 'r2');
  lead(hand, 'r3', 'r2', 'r4');
  propose(hand, 'c2', 'r3', 'b');
  hand.roundTrip('r3', 'r2', 'r4');
  hand.wake('r1', 3 * ALONE_MS);
  hand.lose('r1', 'r2');
  hand.roundTrip('r1', 'r5');
  propose(hand, 'c1', 'r1', 'a');
  hand.roundTrip('r1', 'r2', 'r5');
}

const overtaken = labTest<ReplicatedLog>({
  id: 'B71',
  title: 'a replica that a higher ballot has overtaken gets nothing chosen in its own',
  reading: { work: 'lamport-2001', section: '§2.2' },
  guide,
  run: async (subject) => {
    await expectAnAnswer(logCluster(subject));
    for (const [candidate, rival] of ORDERS) {
      const hand = new ByHand(
        logCluster(subject, { clients: 2, invariants: lawsWith(TWO_CANDIDATES), isByHand: true }),
      );
      hand.wakeUntilSent(candidate);
      hand.wakeUntilSent(rival);
      hand.roundTrip(rival, candidate);
      hand.roundTrip(candidate, 'r2');
      proposeToR2(hand, 'c1', candidate);
      proposeToR2(hand, 'c2', rival);
    }
    hearOfAForeignChoice(subject);
    promiseOfAnOldBallot(subject);
    collectedCommand(subject);
    requestBetweenVoteAndPromise(subject);
    requestAfterAPromise(subject);
    requestToACandidate(subject);
    promiseOfAnEarlierTry(subject);
  },
});

export const overtakenCandidate: LabTest = explainedTest(overtaken, besideTheVotes, tooFewVotes);
