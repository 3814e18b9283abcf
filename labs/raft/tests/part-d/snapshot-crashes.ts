// Scenes of part D: servers crash while they take a snapshot, after each of its effects in turn.

import { labTest, type Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { snapshotInvariants } from '../snapshot-rules.ts';

/** More effects than a server needs to take a snapshot: a write, a sync and some deletions. */
const MOST_EFFECTS = 8;

/** Each draw lets other unsynced writes survive. */
const DRAWS = 16;

const EFFECTS = new Set(['wrote', 'synced', 'sent', 'output', 'responded']);

export const crashesInASnapshot = labTest<Raft>({
  id: 'D7',
  title: 'servers that crash anywhere while they take a snapshot have the old log, or the snapshot',
  reading: { work: 'ongaro-2014', section: '§5.1.3, Implementation concerns' },
  guide:
    'First the snapshot, then a sync, and only then the deletion of what it replaces: restartJournal(…) does so. A crash may keep any of ' +
    'the unsynced writes and deletions. So if a snapshot has several keys, sync them before you write the record that names them.',
  run: async (subject) => {
    for (let effects = 0; effects <= MOST_EFFECTS; effects++) {
      const cluster = raftCluster(subject, { invariants: snapshotInvariants });
      for (const value of ['a', 'b', 'c']) await agreeOn(cluster, append('x', value));
      for (const server of serversOf(cluster)) {
        cluster.crash(server, { afterEffects: effects, ignoreTimers: true, disk: 'kept' });
        cluster.request(server, { kind: 'take-snapshot' });
      }
      await cluster.runFor(1);
      // Servers that had fewer effects are still up.
      for (const server of serversOf(cluster)) cluster.crash(server);
      await cluster.runFor(10);
      for (const server of serversOf(cluster)) cluster.restart(server);
      await agreeOn(cluster, append('x', 'd'));
      const result = cluster.outputs('applied').at(-1)?.data.result;
      cluster.expect(
        result === 'abcd',
        `all had applied a, b and c, crashed after ${effects} effects of a snapshot, and went on: now x is ${result}`,
        cluster.outputs('applied').at(-1),
      );
    }
    for (const effects of await placesBeforeSyncs(subject)) {
      for (let draw = 0; draw < DRAWS; draw++) await loseSomeWrites(subject, effects, draw);
    }
  },
});

/** No other server can repair the log of this one. Each call gives the same run. */
async function loneServer(subject: Subject<Raft>): Promise<RaftCluster> {
  const cluster = raftCluster(subject, { servers: 1, invariants: [] });
  for (const value of ['a', 'b']) await agreeOn(cluster, append('x', value));
  return cluster;
}

/** The numbers of effects of take-snapshot after which a series of two or more writes waits for its sync. */
async function placesBeforeSyncs(subject: Subject<Raft>): Promise<number[]> {
  const cluster = await loneServer(subject);
  cluster.request('s1', { kind: 'take-snapshot' });
  await cluster.runFor(1);
  const asked = cluster.acts.findLast(({ kind }) => kind === 'requested');
  const effects = cluster.acts.filter(
    ({ kind, event }) => event === asked?.event && EFFECTS.has(kind),
  );
  const places = [];
  let writes = 0;
  for (const [before, { kind }] of [...effects, { kind: 'synced' }].entries()) {
    if (kind === 'wrote') writes += 1;
    if (kind !== 'synced') continue;
    if (writes > 1) places.push(before);
    writes = 0;
  }
  return places.slice(0, MOST_EFFECTS);
}

async function loseSomeWrites(
  subject: Subject<Raft>,
  afterEffects: number,
  draw: number,
): Promise<void> {
  const cluster = await loneServer(subject);
  const crash = { kind: 'crash', node: 's1', disk: 'reordered', draw } as const;
  cluster.inject({ ...crash, atMs: cluster.nowMs, afterEffects, ignoreTimers: true });
  cluster.request('s1', { kind: 'take-snapshot' });
  await cluster.runFor(1);
  // Cancels the crash if it has not struck.
  cluster.resume('s1');
  cluster.restart('s1');
  await agreeOn(cluster, append('x', 'c'));
  const applied = cluster.outputs('applied').at(-1);
  cluster.expect(
    applied?.data.result === 'abc',
    `s1 had applied a and b, and crashed while it took a snapshot. Its disk kept only some of the unsynced changes. After the restart it appended c: now x is '${applied?.data.result}'`,
    applied,
  );
}
