// Part C: a text is lost with its node, and the texts before and after it are not.

import { labTest } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { fetchAnEarlierText } from './earlier-text.ts';

/** The same time as in C6. */
const CAUGHT_UP_MS = 60_000;

export const lastingGap = labTest<TreeBroadcast>({
  id: 'C18',
  title: 'a text reaches all nodes even if the one before it is lost for good',
  reading: { work: 'leitao-2007', section: 'Fault Tolerance and Tree Repair' },
  guide:
    'First make C4 pass. A crash can leave a gap in the numbers of a source that never closes. Announce, ask for and deliver the texts behind a gap, too: a digest has all ranges, and isMissingSome and unknownTo look at each.',
  run: async (subject, { seed }) => {
    const cluster = nodes(subject, 3, { seed, network: { delayMs: 10 } });
    const delivers = (node: string, text: string, what = `${node} delivers "${text}"`) =>
      cluster.runUntil(() => reached(cluster, text).includes(node), {
        withinMs: CAUGHT_UP_MS,
        what,
      });
    broadcast(cluster, 'b1', 'first');
    await delivers('b2', 'first');
    await delivers('b3', 'first');
    await cluster.runFor(100);
    cluster.partition(['b1'], ['b2'], ['b3']);
    broadcast(cluster, 'b1', 'second');
    await cluster.runFor(300);
    cluster.heal();
    cluster.partition(['b1', 'b2'], ['b3']);
    broadcast(cluster, 'b1', 'third');
    // A node that delivers in order fetches the second text first. Then there is no gap, and that is right, too.
    await delivers('b2', 'third');
    cluster.crash('b1');
    await cluster.runFor(2000);
    cluster.heal();
    const gap = reached(cluster, 'second').includes('b2')
      ? ''
      : ', although "second" was lost with b1';
    await delivers('b3', 'third', `b3 gets "third" from b2${gap}`);
    await fetchAnEarlierText(subject, seed, {
      happen: async (group) => {
        broadcast(group, 'b1', 'second');
        await group.runFor(300);
      },
      story: 'broadcast "second" while it was cut off',
      advice:
        'The greatest number of a source does not say which texts a node has. Digests, grafts and their answers must cover all ranges, also those before a gap.',
    });
  },
});
