// Part F: a device comes back with more writes than a generous message holds.

import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { PRIMARY, SETTLE_MS } from '../../given.ts';
import { COMMITMENT } from '../readings.ts';
import { ask, type Objection, type Replicas, replicas, settle } from '../replicas.ts';
import { isListing, listedBy, plan } from '../todo-rules.ts';

/** More than the limits 500 and 512. Each write outputs the whole log, so twice as many would take four times as long. */
const WRITES = 520;

function missingCommit(cluster: Replicas): Objection | undefined {
  for (const node of cluster.nodes) {
    const at = listedBy(cluster, node);
    const committed = at !== undefined && isListing(at.data) ? at.data.committed : [];
    const first = cluster.operations.findIndex(({ id }, place) => committed[place] !== id);
    if (first === -1) continue;
    return {
      sentence: `${node} has ${committed.length} commits, and write number ${first + 1} of t2 is not in its place among them. t2 made ${WRITES} writes while it was cut off`,
      at,
    };
  }
  return undefined;
}

export const longAbsence = labTest<Crdts>({
  id: 'F32',
  title: 'more than five hundred offline writes are all committed, in their order',
  reading: COMMITMENT,
  guide:
    'First make F12 pass. If you limit a message, send the oldest writes and commits that the peer lacks, and go on in the next message. A device that has a write is taken to have all earlier ones of that writer.',
  run: async (subject) => {
    // The rules of logs would read the whole log after each write.
    const cluster = replicas(subject, { todo: 2 }, []);
    cluster.partition([PRIMARY], ['t2']);
    for (let done = 0; done < WRITES; done++) await ask(cluster, 't2', plan('shop', 9));
    cluster.heal();
    await settle(cluster, missingCommit, 5 * SETTLE_MS);
  },
});
