// Part F. The stores of a writer propose different timestamps, and reply in either order.

import { labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { skew, SPANNER, transact } from '../../scenarios/clusters.ts';
import { commitOf } from './measures.ts';
import { answered, ends } from '../run.ts';

const faults = Object.keys(SPANNER).map((node) => skew(node, node === 'c2' ? 1 : -1));

export const greatestProposal = labTest<Transactions>({
  id: 'F15',
  title: 'a writer takes the greatest proposal, whichever store replies first',
  reading: { work: 'corbett-2012', section: '4.1.2 Assigning Timestamps to RW Transactions' },
  guide: 'First make F3 pass.',
  run: async (subject) => {
    for (const key of ['x', 'y']) {
      for (const slow of ['s1', 's2']) {
        const cluster = subject.cluster({ nodes: SPANNER, network: { delayMs: 2 }, faults });
        // The client or the other store may coordinate.
        for (const to of ['c1', slow === 's1' ? 's2' : 's1'])
          cluster.inject({ kind: 'link', atMs: 0, from: slow, to, delayMs: 8 });
        // The clock of c2 is ahead, so its read raises the proposal for this key above the clock of c1.
        const reader = cluster.request('c2', transact(`read ${key}`), { atMs: 300 });
        const writer = cluster.request('c1', transact('append x, append y'), { atMs: 310 });
        // The timestamp of this read lies between the two proposals.
        const other = key === 'x' ? 'y' : 'x';
        const between = cluster.request('c3', transact(`read ${other}`), { atMs: 350 });
        await answered(cluster, reader);
        await ends(cluster, writer, 'committed', 'its only rival was a read-only transaction');
        const read = commitOf(reader);
        const readAt = read?.timestamp ?? 0;
        const writtenAt = commitOf(writer)?.timestamp ?? 0;
        cluster.expect(
          writtenAt > readAt || read?.reads[0]?.includes(writer.id) === true,
          `r2 (append x, append y) committed at the timestamp ${writtenAt}, although r1 had read ${key} at ${readAt} without its append. ${slow} replied last`,
          writer,
          `After that read, ${storeOf(key)} must propose a timestamp above it. The writer takes the greatest of all proposals and latest: a later reply never lowers its timestamp.`,
        );
        await answered(cluster, between);
        const seen = commitOf(between);
        const seenAt = seen?.timestamp ?? Infinity;
        cluster.expect(
          seenAt >= writtenAt || seen?.reads[0]?.includes(writer.id) !== true,
          `r3 read ${other} at the timestamp ${seenAt} with the append of r2, which committed only at ${writtenAt}`,
          between,
          'Each store keeps the new version at the final timestamp of the writer, not at its own proposal. A read takes the latest version at or below its timestamp, also after a wait.',
        );
      }
    }
  },
});
