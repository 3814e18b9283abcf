// Part G. Keys with punctuation are written, read and moved.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups } from '../../scenarios/clusters.ts';
import { answered } from '../run.ts';
import { punctuated, splitText } from '../several-parts/punctuation.ts';
import { MOVE_MS, store } from './groups.ts';

const PLAIN_KEYS = ['x', 'y'];

const test = labTest<Transactions>({
  id: 'G45',
  title: 'keys may have punctuation, also in a shard that moves',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide: 'First make G1 and G6 pass.',
  run: async (subject) => {
    for (const keys of [PLAIN_KEYS, PLAIN_KEYS.map(punctuated)]) {
      const cluster = store(subject, { nodes: groups(1) });
      const steps = keys.flatMap((key) => [
        { kind: 'read', key } as const,
        { kind: 'append', key } as const,
      ]);
      const ask = (client: string) => cluster.request(client, { kind: 'transact', steps });
      await answered(cluster, ask('c1'), ask('c2'));
      cluster.request(MASTER, assign('g3 g3 g3'));
      await cluster.runFor(MOVE_MS);
      await answered(cluster, ask('c1'));
    }
  },
});

export const movingPunctuation = explainedTest<Transactions>(test, splitText);
