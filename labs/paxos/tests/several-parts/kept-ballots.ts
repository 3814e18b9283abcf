// An acceptor has to keep a higher ballot, also one that comes with no value, with the same value, or with no phase 1.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog, Synod } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import {
  append,
  appliersOf,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
} from '../log-cluster.ts';
import { leadWithAnOldVote } from '../part-b/renewed-vote.ts';
import { leadAfterReversedVotes } from '../part-b/reversed-votes.ts';
import { ALONE_MS, connectOnly, favour, finish, lawsWith, runAtMost } from '../steering.ts';
import { chosenFor, cutOff, propose, restart, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const reading = { work: 'lamport-2001', section: '§2.5' };
const [A, B] = [append('x', 'a'), append('x', 'b')];

const SAVE_THE_BALLOT =
  'The same value in a higher ballot is a new proposal. When you accept it, save it with the higher ballot.';

export const sameValue: LabTest = labTest<Synod>({
  id: 'A21',
  title: 'an acceptor that accepts the same value again saves the higher ballot',
  reading,
  guide: SAVE_THE_BALLOT,
  run: async (subject) => {
    const cluster = synod(subject, { proposers: 3, invariants: synodLaws });
    const proposers = cluster.nodesOf('proposer');
    for (const proposer of proposers) {
      // The others must not learn the value, so that each needs a ballot of its own.
      cutOff(cluster, ...proposers.filter((other) => other !== proposer));
      await chosenFor(cluster, propose(cluster, proposer, `of ${proposer}`));
      await cluster.runFor(HEARTBEAT_MS);
      await restart(cluster, ...cluster.nodesOf('acceptor'));
      cluster.heal();
    }
  },
});

/** Lets time pass until so many more messages have arrived over a link, or the time is over. */
async function hear(
  cluster: LogCluster,
  from: NodeId,
  to: NodeId,
  messages: number,
): Promise<void> {
  let read = cluster.acts.length;
  let heard = 0;
  await runAtMost(cluster, ALONE_MS, () => {
    for (const act of cluster.acts.slice(read)) {
      if (act.kind === 'delivered' && act.from === from && act.node === to) heard++;
    }
    read = cluster.acts.length;
    return heard >= messages;
  });
}

/**
 * Two leaders have each accepted a command for the same slot: the first a, the second b. The voter has accepted neither,
 * and is down.
 *
 * @param more how many messages the voter sends to the second leader after its first one
 */
async function twoLeaders(
  subject: Subject<ReplicatedLog>,
  advice: string,
  seed: string,
  more: number,
): Promise<{ cluster: LogCluster; first: NodeId; second: NodeId; voter: NodeId }> {
  const cluster = logCluster(subject, { clients: 2, seed, invariants: lawsWith(advice) });
  await getDone(cluster, 'c1', put('x', ''));
  await cluster.runFor(LEADER_TIMEOUT_MAX_MS);
  const first = lastHeardBy(cluster, 'c1');
  const [second = '', voter = ''] = except(cluster, first);
  cluster.partition([first, 'c1'], [second, voter], ['c2']);
  cluster.request('c1', A);
  await favour(cluster, second, [voter]);
  await hear(cluster, voter, second, more);
  cluster.crash(voter);
  connectOnly(cluster, second, 'c2');
  cluster.request('c2', B);
  await cluster.runFor(ALONE_MS);
  return { cluster, first, second, voter };
}

const SAVE_THE_PROMISE =
  'Save a promise before you send it. Do not wait for the first command of its ballot.';

export const barePromise: LabTest = labTest<ReplicatedLog>({
  id: 'B41',
  title: 'a replica that restarts right after a promise refuses the old leader',
  reading,
  guide: SAVE_THE_PROMISE,
  run: async (subject, { seed }) => {
    for (const more of [0, 1, 2]) {
      const { cluster, first, second, voter } = await twoLeaders(
        subject,
        SAVE_THE_PROMISE,
        `${seed} ${more}`,
        more,
      );
      cluster.restart(voter);
      for (const [leader, command] of [
        [first, A],
        [second, B],
      ] as const) {
        connectOnly(cluster, leader, voter);
        await runAtMost(cluster, 2 * HEARTBEAT_MS, () => appliersOf(cluster, command).size > 0);
      }
      await finish(cluster);
    }
  },
});

export const sameCommand: LabTest = labTest<ReplicatedLog>({
  id: 'B42',
  title: 'a replica that accepts the same command again saves the higher ballot',
  reading,
  guide: SAVE_THE_BALLOT,
  run: async (subject, { seed }) => {
    // Otherwise the restarts below show this mistake, and it looks like a missing sync.
    leadAfterReversedVotes(subject);
    leadWithAnOldVote(subject);
    for (let round = 0; round < 3; round++) {
      const { cluster, first, second, voter } = await twoLeaders(
        subject,
        SAVE_THE_BALLOT,
        `${seed} ${round}`,
        2,
      );
      // The voter leads, finds a, and has it chosen in a third ballot. Only the voter knows.
      cluster.crash(second);
      connectOnly(cluster, first, voter);
      cluster.restart(voter);
      await favour(cluster, voter, [first]);
      await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, A).size > 0);
      // The other two compare the ballots of a and b.
      connectOnly(cluster, first, second);
      cluster.crash(first);
      for (const replica of [first, second]) cluster.restart(replica);
      await cluster.runFor(ALONE_MS);
      await finish(cluster);
    }
  },
});

export const voteWithoutPromise: LabTest = labTest<ReplicatedLog>({
  id: 'E25',
  title: 'an owner that has voted for a no-op does not go back to ballot 0',
  reading: COORDINATED,
  guide:
    'r1 has missed phase 1 of the revocation, and votes in phase 2. As in part A, a vote is also a promise.',
  run: async (subject, { seed }) => {
    // r2 changes sides after each of the first messages of r3. One of them is the promise.
    for (const [round, more] of [0, 0, 1, 1, 2, 3].entries()) {
      const cluster = turnCluster(subject, 3, { seed: `${seed} ${round}` });
      connectOnly(cluster, 'r2', 'r3');
      const ofRevoker = cluster.request('r2', B);
      // r3 comes back when r2 has begun to revoke, so the number of messages does not depend on a time-out.
      await cluster.runFor(HEARTBEAT_MS);
      await favour(cluster, 'r2', ['r3'], LEADER_TIMEOUT_MAX_MS);
      await hear(cluster, 'r3', 'r2', more);
      connectOnly(cluster, 'r1', 'r2');
      await runAtMost(cluster, ALONE_MS, () => ofRevoker.answered);
      connectOnly(cluster, 'r1', 'r3');
      await getDone(cluster, 'r1', A);
      await finish(cluster);
    }
  },
});
