// Part C: the tree becomes cheap again after it was disturbed.

import { labTest, type LabTest } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, NODES, reached, type Group } from '../broadcasts.ts';
import { whyMissing } from '../causes/missing-text.ts';

/** The budget of C2: under 30 messages an operation, and every second operation is a broadcast. */
const MESSAGES_PER_TEXT = 60;
/** The same time as in C3. */
const MENDED_MS = 10_000;
const TEXTS = 4;
const TEXT_EVERY_MS = 2500;

async function spread(cluster: Group, text: string): Promise<void> {
  broadcast(cluster, 'b1', text);
  await cluster.runUntil(() => reached(cluster, text).length >= NODES, {
    withinMs: MENDED_MS,
    what: `all ${NODES} nodes deliver "${text}"`,
    cause: () => whyMissing(cluster, text, { among: cluster.nodes, withinMs: MENDED_MS }),
  });
  await cluster.runFor(TEXT_EVERY_MS);
}

export const laterTrees: readonly LabTest[] = [
  labTest<TreeBroadcast>({
    id: 'C14',
    title: 'after half of the nodes have restarted, a text keeps to the budget of messages again',
    reading: { work: 'leitao-2007', section: 'Gossip and Tree Construction' },
    guide:
      'A node that comes back takes all its links for links of the tree, and a graft adds a link, too. So prune whenever a known text arrives, not only while the first tree grows. Prune at both ends: leave the link out yourself, and tell the sender, even if you have told it before.',
    run: async (subject, { seed }) => {
      const cluster = nodes(subject, NODES, { seed });
      await spread(cluster, 'the first');
      await spread(cluster, 'the second');
      for (const node of cluster.nodes.filter((_, index) => index % 2 === 1)) {
        cluster.crash(node);
        cluster.restart(node);
      }
      await cluster.runFor(MENDED_MS);
      for (let number = 1; number <= TEXTS; number++) await spread(cluster, `text ${number}`);
      const last = `"text ${TEXTS}"`;
      const arrivals = cluster.delivered(({ message }) => JSON.stringify(message).includes(last));
      cluster.expect(
        arrivals.length < MESSAGES_PER_TEXT,
        `12 nodes restarted, and ${TEXTS - 1} texts have spread since. Still ${last} arrived in ${arrivals.length} messages: a tree needs ${NODES - 1}, and the budget is under ${MESSAGES_PER_TEXT}`,
        arrivals.find((act) => act !== arrivals.find(({ node }) => node === act.node)),
      );
    },
  }),
];
