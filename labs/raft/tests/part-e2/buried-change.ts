// A scene of part E2: a command comes between two changes.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { holdLink } from '../next-message.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { membershipInvariants } from '../reconfiguration.ts';

export const aChangeBeforeACommand = labTest<Raft>({
  id: 'E2.31',
  title: 'an uncommitted change blocks the next one, also when a command follows it in the log',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Refuse a change while the index of the latest configuration is above commitIndex. That configuration need not be the last entry.',
  run: async (subject) => {
    const invariants = [...contractInvariants, ...membershipInvariants];
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const followers = except(cluster, leader);
    const [one = '', other = ''] = followers;
    for (const follower of followers) holdLink(cluster, follower, leader);
    const first = cluster.request(leader, { kind: 'remove-server', server: one });
    propose(cluster, leader, put('x', 2));
    const second = cluster.request(leader, { kind: 'remove-server', server: other });
    await cluster.runFor(HEARTBEAT_MS + 10);
    cluster.heal();
    await cluster.runUntil(() => first.answered && second.answered, {
      withinMs: LEADER_WITHIN_MS,
      what: `${leader} answers the requests to remove ${one} and ${other}`,
    });
  },
});
