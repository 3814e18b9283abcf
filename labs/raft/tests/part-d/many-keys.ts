// A scene of part D: a snapshot holds the whole store.

import { labTest, type Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, leaderOf, propose } from '../cluster-scenes.ts';
import { append, get, put } from '../commands.ts';
import { restart } from '../leaderless.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const KEYS = 130;

/** A server that stores its snapshot in pieces of a thousand characters needs more than ten. */
const PADDING = '.'.repeat(80);

/** The first pair has the characters with which programs join texts. */
const UNUSUAL = [
  ['c=d:e,f;g|h', 'i=j:k,l;m|n'],
  ['', 'o'],
  ['x', ''],
] as const;

export const aSnapshotHasAllKeys = labTest<Raft>({
  id: 'D33',
  title: 'a snapshot has every key of a large store',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'A snapshot is a copy of the whole store, however many keys it has. A follower replaces its store with it. If the disk has the snapshot in pieces, onStart reads all of them, in the order of their numbers.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const behind = 's3';
    const by = except(cluster, behind);
    await cluster.runFor(1);
    cluster.crash(behind);
    const leader = await leaderOf(cluster, { among: by });
    for (let key = 1; key < KEYS; key++)
      propose(cluster, leader, put(`key ${key}`, key === 1 ? key : key + PADDING));
    await agreeOn(cluster, put(`key ${KEYS}`, KEYS), { by });
    for (const server of by) await ask(cluster, server, { kind: 'take-snapshot' });
    cluster.restart(behind);
    await agreeOn(cluster, put('x', 'caught up'));
    // The invariants compare the results of all servers.
    for (const key of [1, KEYS]) await agreeOn(cluster, append(`key ${key}`, '+'));
    restart(cluster, behind);
    for (const key of [1, KEYS]) await agreeOn(cluster, append(`key ${key}`, '!'));
    await keepsAnyText(subject);
  },
});

/** s3 gets unusual keys and values only in a snapshot. */
async function keepsAnyText(subject: Subject<Raft>): Promise<void> {
  // The invariants would blame the snapshot's index for a wrong result.
  const cluster = raftCluster(subject, { invariants: [] });
  const by = except(cluster, 's3');
  await agreeOn(cluster, put('x', 'old'));
  await expectValue(cluster, 'constructor', '', 'No command has written that key');
  // With a snapshot of its own, s3 has the old x after its restart.
  await ask(cluster, 's3', { kind: 'take-snapshot' });
  cluster.crash('s3');
  for (const [key, value] of UNUSUAL) await agreeOn(cluster, put(key, value), { by });
  for (const server of by) await ask(cluster, server, { kind: 'take-snapshot' });
  cluster.restart('s3');
  await agreeOn(cluster, put('y', 'caught up'));
  const story = 'The write came while s3 was down, and is in the snapshots of the others';
  for (const [key, value] of UNUSUAL) await expectValue(cluster, key, value, story);
}

async function expectValue(
  cluster: RaftCluster,
  key: string,
  value: string,
  story: string,
): Promise<void> {
  await agreeOn(cluster, get(key));
  const read = cluster
    .outputs('applied')
    .findLast(({ node, data }) => node === 's3' && data.command?.kind === 'get');
  cluster.expect(
    read?.data.result === value,
    `s3 has ${JSON.stringify(read?.data.result)} under the key "${key}", and should have "${value}". ${story}`,
    read,
    'A key or a value may be any text, also the empty one. Keep the store in a Map: a plain object has a constructor already. Put all pairs into the snapshot, and do not join them into a text. A follower replaces its whole store with the snapshot.',
  );
}
