// Part G: names of snapshots that a plain object or a test for truth gets wrong.

import { labTest } from '@netsplit/harness';
import type { Bank } from '../../contract.ts';
import { whyNotComplete } from '../causes/not-complete.ts';
import { bank, OUTLINE, snapshot } from '../part-g.ts';
import { expectConsistentCut, isComplete } from '../snapshot.ts';

export const aSnapshotMayHaveAnyName = labTest<Bank>({
  id: 'G8',
  title: 'a snapshot may have any name',
  reading: OUTLINE,
  guide:
    'Take each snapshot as in G2. Keep snapshots in a Map, and ask has(name). A plain object seems to have the key ' +
    "'constructor' from the start, and `if (name)` takes an empty name for none.",
  run: async (subject) => {
    const cluster = bank(subject, {});
    for (const name of ['s10', 's1', 'constructor', '']) {
      cluster.request('p1', snapshot(name));
      await cluster.runFor(500);
      const cause = whyNotComplete(cluster);
      cluster.expect(
        isComplete(cluster, name),
        cause?.sentence ?? `the snapshot '${name}' is not complete`,
        cause?.at,
      );
      expectConsistentCut(cluster, name);
    }
  },
});
