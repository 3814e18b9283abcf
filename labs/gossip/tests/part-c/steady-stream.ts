// Part C: a batch leaves although new texts keep coming.

import { labTest } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { FIRST_TEXT_AT_MS } from './first-text.ts';
import { expectBatchesAfterPruning } from './pruned-pair.ts';

/** No node of nine is more than two links from b1. The tree of C8 has ways of four. */
const GROUP = 9;
const SETTLED_MS = 5000;
/** As often as C8 has an operation. */
const TEXT_EVERY_MS = 20;
const TEXTS = 150;
/** The longest latency of the second budget. */
const MAX_MS = 2000;

export const steadyStream = labTest<TreeBroadcast>({
  id: 'C16',
  title: 'a batch leaves in time, in a steady stream and after a node had no link of the tree',
  reading: { work: 'leitao-2007', section: 'Gossip and Tree Construction' },
  guide:
    'Set the timer of a batch only for the first text that waits: setTimer replaces a pending timer, so a steady stream would put it off for ever. When the timer fires, send the batch and empty it, so that the next text sets the timer again.',
  run: async (subject, { seed }) => {
    const cluster = nodes(subject, GROUP, { seed, role: 'thrifty' });
    await cluster.runFor(FIRST_TEXT_AT_MS);
    const first = broadcast(cluster, 'b1', 'the first');
    await cluster.runFor(SETTLED_MS);
    cluster.expect(
      reached(cluster, 'the first').length === GROUP,
      `b1 was asked to broadcast a first text, and ${reached(cluster, 'the first').length} of ${GROUP} nodes have delivered it`,
      first,
      'First make C8 pass: ThriftyBroadcaster does all that Broadcaster does.',
    );
    const lag = MAX_MS / TEXT_EVERY_MS;
    for (let number = 1; number <= TEXTS + lag; number++) {
      if (number <= TEXTS) broadcast(cluster, 'b1', `text ${number}`);
      await cluster.runFor(TEXT_EVERY_MS);
      if (number < lag || number - lag >= TEXTS) continue;
      const text = `text ${number - lag + 1}`;
      const missing = cluster.nodes.filter((node) => !reached(cluster, text).includes(node));
      if (missing.length === 0) continue;
      const askedMs = cluster.nowMs - MAX_MS;
      const [sent] = cluster.sent(({ message }) => JSON.stringify(message).includes(`"${text}"`));
      const left =
        sent === undefined ? 'has not sent it' : `sent it ${sent.atMs - askedMs} ms later`;
      cluster.expect(
        false,
        `b1 broadcasts a text every ${TEXT_EVERY_MS} ms. It was asked for "${text}" at ${askedMs} ms, and ${left}. After ${MAX_MS} ms the text has not reached ${missing.join(', ')}`,
        cluster.outputs('delivered').find(({ data }) => data.text === text),
      );
    }
    await expectBatchesAfterPruning(subject, seed, MAX_MS);
  },
});
