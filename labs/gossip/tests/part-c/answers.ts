// Part C: a node answers each request, also if it has no text or no link of the tree.

import { labTest } from '@netsplit/harness';
import type { BroadcastRequest, TreeBroadcast } from '../../contract.ts';
import { nodes, readsTellWhatWasDelivered, type Group } from '../broadcasts.ts';

/** A node may answer from a short timer. */
const AT_ONCE_MS = 10;

const CLASSES = { broadcaster: 'Broadcaster', thrifty: 'ThriftyBroadcaster' } as const;

export const answers = labTest<TreeBroadcast>({
  id: 'C20',
  title: 'a node answers each request at once, whatever texts and links it has',
  reading: { work: 'leitao-2007', section: 'Gossip and Tree Construction' },
  guide:
    'Respond in onRequest, on every way through it: also if you have no text, or no link of the tree. A text may wait for its batch, but the answer to its request does not.',
  run: async (subject, { seed }) => {
    for (const [role, name] of Object.entries(CLASSES)) {
      const cluster = nodes(subject, 2, {
        role,
        seed,
        invariants: [readsTellWhatWasDelivered],
        // The copy of the first text prunes the only link.
        faults: [{ kind: 'rule', atMs: 0, verdict: 'duplicate' }],
      });
      await ask(cluster, { kind: 'read' }, `is a ${name} without texts. It was read`);
      await ask(
        cluster,
        { kind: 'broadcast', text: 'tea' },
        `is a ${name}. It was asked to broadcast`,
      );
      await cluster.runFor(3000);
      await ask(
        cluster,
        { kind: 'broadcast', text: 'cake' },
        `is a ${name}, and a copy may have pruned its only link. It was asked to broadcast`,
      );
    }
  },
});

async function ask(cluster: Group, request: BroadcastRequest, how: string): Promise<void> {
  const asked = cluster.request('b1', request);
  await cluster.runFor(AT_ONCE_MS);
  cluster.expect(asked.answered, `b1 ${how}, and has not answered in ${AT_ONCE_MS} ms`, asked);
}
