// A scene of part D: a snapshot holds the whole store.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, leaderOf, propose } from '../cluster-scenes.ts';
import { append, put } from '../commands.ts';
import { except, raftCluster } from '../raft-cluster.ts';

const KEYS = 130;

export const aSnapshotHasAllKeys = labTest<Raft>({
  id: 'D33',
  title: 'a snapshot has every key of a large store',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'A snapshot is a copy of the whole store, however many keys it has. A follower replaces its store with it.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const behind = 's3';
    const by = except(cluster, behind);
    await cluster.runFor(1);
    cluster.crash(behind);
    const leader = await leaderOf(cluster, { among: by });
    for (let key = 1; key < KEYS; key++) propose(cluster, leader, put(`key ${key}`, key));
    await agreeOn(cluster, put(`key ${KEYS}`, KEYS), { by });
    for (const server of by) await ask(cluster, server, { kind: 'take-snapshot' });
    cluster.restart(behind);
    await agreeOn(cluster, put('x', 'caught up'));
    // The invariants compare the results of all servers.
    for (const key of [1, KEYS]) await agreeOn(cluster, append(`key ${key}`, '+'));
  },
});
