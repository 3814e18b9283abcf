// Part C: a node restarts several times within a second, and broadcasts in each life.

import { labTest } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { whyLost } from '../causes/lost-text.ts';

const LIVES = 4;
/** The same time as in C6. */
const CAUGHT_UP_MS = 60_000;

export const shortLives = labTest<TreeBroadcast>({
  id: 'C17',
  title: 'the texts of each life of a node are new, however often and soon it restarts',
  reading: { work: 'leitao-2007', section: 'Dynamic Membership' },
  guide: 'First make C1 pass. Then give each life of a node a source of its own, in onStart.',
  run: async (subject, { seed }) => {
    const cluster = nodes(subject, 2, { seed, network: { delayMs: 10 } });
    for (let life = 1; life <= LIVES; life++) {
      const text = `of life ${life}`;
      broadcast(cluster, 'b1', text);
      await cluster.runUntil(() => reached(cluster, text).includes('b2'), {
        withinMs: CAUGHT_UP_MS,
        what: `b2 delivers the text that b1 broadcasts in its life ${life}`,
        cause: () => (life === 1 ? undefined : whyLost(cluster, text)),
      });
      cluster.crash('b1');
      await cluster.runFor(100);
      cluster.restart('b1');
      await cluster.runFor(10);
    }
  },
});
