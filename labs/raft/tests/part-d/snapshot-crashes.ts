// Scenes of part D: servers crash while they take a snapshot, after each of its effects in turn.

import { labTest, type Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { append } from '../commands.ts';
import { type RaftAct, raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { snapshotInvariants } from '../snapshot-rules.ts';

/** More effects than a server needs to take a snapshot: a write, a sync and some deletions. */
const MOST_EFFECTS = 8;

/** Each draw lets other unsynced writes survive. */
const DRAWS = 16;

const EFFECTS = new Set(['wrote', 'synced', 'sent', 'output', 'responded']);

/** A server without peers crashes while it takes a snapshot. */
interface Scene {
  /** The server has appended these before. */
  readonly letters: string;
  /** It took an earlier snapshot after this letter. */
  readonly snapshotAfter?: string;
  readonly disk: 'reordered' | 'torn';
  /** The numbers of effects after which it crashes. */
  readonly placesIn: (effects: readonly RaftAct[]) => readonly number[];
  readonly advice?: string;
}

const SCENES: readonly Scene[] = [
  { letters: 'ab', disk: 'reordered', placesIn: beforeSyncs },
  {
    // The records of the two snapshots have numbers of different lengths.
    letters: 'abcdefghijk',
    snapshotAfter: 'b',
    disk: 'reordered',
    placesIn: beforeSyncs,
    advice:
      "This was its second snapshot. A crash may bring back the first one, and some of the records after it. In onStart, begin at the newest snapshot, as readJournal does. Compare the numbers in keys as numbers: as texts, '10' comes before '9'.",
  },
  {
    letters: 'abcd',
    snapshotAfter: 'b',
    disk: 'torn',
    placesIn: (effects) =>
      effects.flatMap((act, at) => (act.kind === 'wrote' && act.value !== undefined ? at + 1 : [])),
    advice:
      'This was its second snapshot. A torn write also destroys the old value of its key. So write each snapshot under a new key, and keep the old one until the new one is synced, as restartJournal(…) does. In onStart, begin at the newest snapshot that can be read.',
  },
];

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
    for (const scene of SCENES) {
      const effects = await effectsOfASnapshot(await loneServer(subject, scene));
      for (const place of scene.placesIn(effects).slice(0, MOST_EFFECTS)) {
        for (let draw = 0; draw < DRAWS; draw++) {
          await crashInASnapshot(await loneServer(subject, scene), scene, place, draw);
        }
      }
    }
  },
});

/** No other server can repair the log of this one. Each call gives the same run. */
async function loneServer(subject: Subject<Raft>, scene: Scene): Promise<RaftCluster> {
  const cluster = raftCluster(subject, { servers: 1, invariants: [] });
  for (const letter of scene.letters) {
    await agreeOn(cluster, append('x', letter));
    if (letter === scene.snapshotAfter) await ask(cluster, 's1', { kind: 'take-snapshot' });
  }
  return cluster;
}

async function effectsOfASnapshot(cluster: RaftCluster): Promise<RaftAct[]> {
  cluster.request('s1', { kind: 'take-snapshot' });
  await cluster.runFor(1);
  const asked = cluster.acts.findLast(({ kind }) => kind === 'requested');
  return cluster.acts.filter(({ kind, event }) => event === asked?.event && EFFECTS.has(kind));
}

/** The numbers of effects after which a series of two or more writes waits for its sync. */
function beforeSyncs(effects: readonly RaftAct[]): number[] {
  const places = [];
  let writes = 0;
  for (const [before, { kind }] of [...effects, { kind: 'synced' }].entries()) {
    if (kind === 'wrote') writes += 1;
    if (kind !== 'synced') continue;
    if (writes > 1) places.push(before);
    writes = 0;
  }
  return places;
}

async function crashInASnapshot(
  cluster: RaftCluster,
  { letters, disk, advice }: Scene,
  afterEffects: number,
  draw: number,
): Promise<void> {
  const crash = { kind: 'crash', node: 's1', disk, draw } as const;
  cluster.inject({ ...crash, atMs: cluster.nowMs, afterEffects, ignoreTimers: true });
  cluster.request('s1', { kind: 'take-snapshot' });
  await cluster.runFor(1);
  // Cancels the crash if it has not struck.
  cluster.resume('s1');
  cluster.restart('s1');
  await cluster.runFor(1);
  const damage =
    disk === 'torn' ? 'The crash tore a write' : 'Its disk kept only some of the unsynced changes';
  const story = `x was '${letters}', and s1 crashed while it took a snapshot. ${damage}`;
  const started = cluster.acts.findLast(({ kind }) => kind === 'started');
  cluster.expect(
    cluster.isUp('s1'),
    `${story}. It restarted, could not read its disk, and stopped`,
    started,
    advice,
  );
  await agreeOn(cluster, append('x', 'z'));
  const applied = cluster.outputs('applied').at(-1);
  cluster.expect(
    applied?.data.result === `${letters}z`,
    `${story}. After the restart it appended z: now x is '${applied?.data.result}'`,
    applied,
    advice,
  );
}
