// Part C: a node restarts many times, several within a second, and broadcasts in each life.

import { labTest, type Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, CLASSES, nodes, reached, type Group, type Role } from '../broadcasts.ts';
import { whyLost } from '../causes/lost-text.ts';
import { fetchAnEarlierText } from './earlier-text.ts';

/** Among so many lives, two are likely to draw the same of a thousand names. With 32 bits, that happens once in five million runs. */
const LIVES = 40;
/** The same time as in C6. */
const CAUGHT_UP_MS = 60_000;

export const shortLives = labTest<TreeBroadcast>({
  id: 'C17',
  title: 'the texts of each life of a node are new, however often and soon it restarts',
  reading: { work: 'leitao-2007', section: 'Dynamic Membership' },
  guide: 'First make C1 pass. Then give each life of a node a source of its own, in onStart.',
  run: async (subject, { seed }) => {
    await broadcastInEachLife(subject, seed, 'broadcaster');
    await fetchAnEarlierText(subject, seed, {
      happen: restartB1,
      story: 'came back from a crash',
      advice:
        'Keep announcing, asking for and handing out the texts of every source, also when you know a later life of its node.',
    });
    await tellSimilarNamesApart(subject, seed);
    await broadcastInEachLife(subject, seed, 'thrifty');
  },
});

async function broadcastInEachLife(
  subject: Subject<TreeBroadcast>,
  seed: number,
  role: Role,
): Promise<void> {
  const cluster = nodes(subject, 2, { seed, role, network: { delayMs: 10 } });
  for (let life = 1; life <= LIVES; life++) {
    const text = `of life ${life}`;
    broadcast(cluster, 'b1', text);
    await cluster.runUntil(() => reached(cluster, text).includes('b2'), {
      withinMs: CAUGHT_UP_MS,
      what: `b2 delivers the text that b1, a ${CLASSES[role]}, broadcasts in its life ${life}`,
      cause: () => (life === 1 ? undefined : whyLost(cluster, text)),
    });
    await restartB1(cluster);
  }
}

async function restartB1(cluster: Group): Promise<void> {
  cluster.crash('b1');
  await cluster.runFor(100);
  cluster.restart('b1');
  await cluster.runFor(10);
}

/** Without a separator, life 11 of b1 and life 1 of b11 are both "b111". */
async function tellSimilarNamesApart(subject: Subject<TreeBroadcast>, seed: number): Promise<void> {
  const cluster = nodes(subject, 11, { seed, network: { delayMs: 10 } });
  await cluster.runFor(10);
  for (let life = 1; life < 11; life++) await restartB1(cluster);
  broadcast(cluster, 'b11', 'cake');
  const at = broadcast(cluster, 'b1', 'tea');
  await cluster.runUntil(() => reached(cluster, 'tea').includes('b11'), {
    withinMs: CAUGHT_UP_MS,
    what: 'b11 delivers "tea", which b1 broadcasts in its life 11',
    cause: () =>
      reached(cluster, 'tea').some((node) => reached(cluster, 'cake').includes(node))
        ? whyLost(cluster, 'tea')
        : {
            sentence: 'b11 broadcast "cake" in its life 1, and no node has delivered both',
            at,
            advice:
              'Compare the sources of the two texts. Put a separator between the node and its life: "b1" + 11 and "b11" + 1 are the same text.',
          },
  });
}
