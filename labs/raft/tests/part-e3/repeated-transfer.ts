// A scene of part E3: a transfer fails because its TimeoutNow is lost, and the same leader is asked for another one.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, latestLeader } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';

export const aTransferAfterAFailedOne = labTest<Raft>({
  id: 'E3.21',
  title: 'a leader that has given a transfer up sends TimeoutNow for the next one',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide: 'First make E3.1 and E3.3 pass. A transfer that has failed does not prevent the next one.',
  run: async (subject) => {
    const cluster = raftCluster(subject);
    const leader = await agreeOn(cluster, put('x', 1));
    const [to = ''] = except(cluster, leader);
    lose(cluster, { to, message: 'TimeoutNow' });
    await ask(cluster, leader, { kind: 'transfer-leadership', to });
    const [lost] = sentIn(actsOf(cluster, leader), 'TimeoutNow');
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    cluster.heal();
    // E3.1 judges a leader that sends no TimeoutNow at all, and E3.3 one that does not go on.
    if (lost === undefined || latestLeader(cluster) !== leader) return;
    const began = cluster.eventCount;
    const next = await ask(cluster, leader, { kind: 'transfer-leadership', to });
    cluster.expect(
      sentIn(actsOf(cluster, leader, began), 'TimeoutNow').length > 0,
      `the TimeoutNow of ${leader} was lost (#${lost.event}), and that transfer failed. ${leader} sent no TimeoutNow for the next transfer, although ${to} has its whole log`,
      next,
      'Each transfer gets its own TimeoutNow. When you give a transfer up, reset all that belongs to it: its target, and any note that TimeoutNow was sent. Only the lease of part F2 stays lost for the rest of the term.',
    );
  },
});
