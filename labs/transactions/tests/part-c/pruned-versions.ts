// Part C. A database may delete the versions that no open snapshot can see.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { isolation } from '../history.ts';
import { type Planned, play, SNAPSHOTS } from './schedules.ts';

const ADVICE =
  'If you delete old versions, first find the least snapshot of all open transactions, also of those that write. It may be 0. Of each key, keep the newest version that this snapshot sees, however old, and all later ones.';

const writesY = (atMs: number): Planned => ['append y', atMs, 0];
const readsYLate = (atMs: number): Planned => ['read x, read y', atMs, 200];

const SCHEDULES: readonly (readonly Planned[])[] = [
  // The visible version of y is older than the snapshot.
  [writesY(0), ['append z', 20, 0], readsYLate(40), writesY(60)],
  // The slow transaction has written.
  [writesY(0), ['append x, read y', 20, 200], writesY(40)],
  // The oldest snapshot is that of the empty database.
  [readsYLate(0), writesY(20), readsYLate(40), writesY(60)],
  // As a text, the name of the eleventh transaction comes before that of the ninth.
  Array.from({ length: 12 }, (_, at) => (at === 8 || at === 10 ? readsYLate : writesY)(20 * at)),
  // The first two together, for a database that deletes only after many commits, or once a second.
  [
    writesY(0),
    ['append z', 40, 0],
    ['append x, read y', 80, 1500],
    ...Array.from({ length: 66 }, (_, at) => writesY(120 + 20 * at)),
  ],
];

export async function prunedVersions(subject: Subject<Transactions>): Promise<void> {
  const database = { ...SNAPSHOTS, rule: isolation('snapshot-isolation', ADVICE) };
  for (const schedule of SCHEDULES) await play(subject, database, ...schedule);
}
