// Part C. Transactions with more keys than the other tests have.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { isolation } from '../history.ts';
import { ends } from '../run.ts';
import { LOCKS, play, SNAPSHOTS } from './schedules.ts';

const KEYS = 24;
const THINK_MS = 20;

function onEachKey(verb: string): string {
  return Array.from({ length: KEYS }, (_, at) => `${verb} x${at}`).join(', ');
}

export const manyKeys: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'C27',
    title: 'locks: a transaction with many keys holds up no transaction with other keys',
    reading: LOCKS.reading,
    guide: 'First make C3 pass.',
    run: async (subject) => {
      const advice = 'A lock covers one key, however many locks its transaction holds.';
      for (const verb of ['read', 'append']) {
        const { cluster, asked } = await play(
          subject,
          LOCKS,
          [onEachKey(verb), 0, 5 * THINK_MS],
          [`append x${KEYS}`, 5 * THINK_MS * (KEYS - 4), 0],
        );
        for (const one of asked)
          await ends(cluster, one, 'committed', 'r1 and r2 share no key', advice);
        const [wide, narrow] = asked;
        cluster.expect(
          (narrow?.answeredAtMs ?? 0) < (wide?.answeredAtMs ?? 0),
          `r2 (append x${KEYS}) waited for r1, which uses only the ${KEYS} keys x0 to x${KEYS - 1}`,
          narrow,
          advice,
        );
      }
    },
  }),
  labTest<Transactions>({
    id: 'C28',
    title: 'snapshots: a conflict counts on each of many keys',
    reading: SNAPSHOTS.reading,
    guide: 'First make C8 pass.',
    run: async (subject) => {
      const rule = isolation(
        'snapshot-isolation',
        `First make C8 pass. r1 appends to ${KEYS} keys, and r2 to one of them. A commit checks all keys that it appends to, and then adds a version to each.`,
      );
      for (const at of [0, KEYS / 2, KEYS - 1])
        await play(
          subject,
          { ...SNAPSHOTS, rule },
          [onEachKey('append'), 0, THINK_MS],
          [`read x${at}, append x${at}`, THINK_MS / 2, 0],
        );
    },
  }),
];
