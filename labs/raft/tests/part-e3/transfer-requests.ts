// Scenes of part E3: a follower gets a request for a transfer, or TimeoutNow.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

const aFollowerHandsNothingOver = labTest<Raft>({
  id: 'E3.18',
  title: "a follower answers a transfer with 'not-leader'",
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    "Only a leader hands over. Check your role before you look at the target: any other server answers { kind: 'not-leader', leader }.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = '', other = ''] = except(cluster, leader);
    for (const to of [other, follower]) {
      const asked = await ask(cluster, follower, { kind: 'transfer-leadership', to });
      const answer = asked.response?.kind;
      // A server may refuse a transfer to itself before it looks at its role.
      cluster.expect(
        answer === 'not-leader' || (to === follower && answer === 'refused'),
        `${follower} is a follower, and answered a transfer to ${to === follower ? 'itself' : to} with ${JSON.stringify(asked.response)}`,
        asked,
      );
    }
  },
});

const theTargetStandsAtOnce = labTest<Raft>({
  id: 'E3.19',
  title: 'the target stands at once, also if its last entry is not committed',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    'A follower that gets TimeoutNow in its present term begins an election at once. The leader has compared the logs, and the commit index does not matter.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [target = '', ...rest] = except(cluster, leader);
    // Only the target gets the command, so nobody can commit it.
    for (const to of rest) lose(cluster, { from: leader, to });
    propose(cluster, leader, put('x', 2));
    await cluster.runFor(1);
    cluster.request(leader, { kind: 'transfer-leadership', to: target });
    await cluster.runFor(2 * HEARTBEAT_MS);
    const [order] = gotIn(actsOf(cluster, target), 'TimeoutNow');
    // E3.10 judges a leader that sends none.
    if (order === undefined) return;
    await cluster.runFor(HEARTBEAT_MS / 2);
    cluster.expect(
      sentIn(actsOf(cluster, target, order.event), 'RequestVote').length > 0,
      `${target} got TimeoutNow from its leader ${leader}, and has not asked for votes`,
      order,
    );
  },
});

export const transferRequests: readonly LabTest[] = [
  aFollowerHandsNothingOver,
  theTargetStandsAtOnce,
];
