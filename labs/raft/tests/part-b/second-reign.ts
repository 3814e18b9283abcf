// A scene of part B: a server leads twice, and one follower has acknowledged entries only in the first of these terms.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { firstApplication } from '../causes/evidence.ts';
import { except, raftCluster } from '../raft-cluster.ts';
import { connect, crown } from '../reigns.ts';
import { acknowledgeLate, sendAnOldCommit } from './known-commits.ts';

/** More entries than the later terms append, with their no-ops. */
const LOST_ENTRIES = 8;

export const matchIndexBeginsAtZero = labTest<Raft>({
  id: 'B27',
  title: 'a server that leads again forgets what its followers acknowledged in its earlier term',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Set matchIndex to 0 for every follower after each election that you win. Another leader may have replaced the entries that a follower acknowledged in your earlier term.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 'first'));
    const [follower = '', next = '', third = '', fourth = ''] = except(cluster, leader);
    connect(cluster, leader, [follower]);
    for (let count = 0; count < LOST_ENTRIES; count++) propose(cluster, leader, put('lost', count));
    await cluster.runFor(2 * HEARTBEAT_MS);
    // Another leader replaces these entries in the log of the old leader. The follower stays cut off.
    await crown(cluster, next, [third, fourth]);
    connect(cluster, next, [leader, third, fourth]);
    await agreeOn(cluster, put('x', 'second'), { by: [leader, next, third, fourth] });
    await crown(cluster, leader, [third, fourth]);
    connect(cluster, leader, [third]);
    const command = put('x', 'third');
    propose(cluster, leader, command);
    await cluster.runFor(3 * HEARTBEAT_MS);
    const applied = firstApplication(cluster, command);
    cluster.expect(
      applied === undefined,
      `only ${leader} and ${third} have ${told(command)}, two of five servers, and ${leader} has applied it. ${follower} acknowledged other entries at these indexes when ${leader} led an earlier term`,
      applied,
    );
    await sendAnOldCommit(raftCluster(subject, { servers: 5, invariants: contractInvariants }));
    await acknowledgeLate(raftCluster(subject, { invariants: contractInvariants }));
  },
});
