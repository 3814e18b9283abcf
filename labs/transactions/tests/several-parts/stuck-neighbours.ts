// Parts D, F and G. Older transactions of a client wait for a silent store, and a newer one does not need that store.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { RETRY_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { answered, isolate, type Run } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { IN_D, IN_F, IN_G, type Part } from './designs.ts';

const EACH_GOES_ON =
  'Open transactions do not take turns. Begin each one at its request, and repeat the messages of all of them, not only of the oldest.';

const WHOLE_NAMES =
  "The same transaction was answered under the name r9. Compare whole names when you look for the transaction of a reply: 'r10' begins with 'r1'.";

/** The next messages to s2 need a retry. */
function loseMessages(cluster: Run): void {
  for (const from of ['c1', 's1'])
    cluster.inject({
      kind: 'cut',
      atMs: cluster.nowMs,
      links: [[from, 's2']],
      forMs: 3 * RETRY_MS,
    });
}

function stuckTransactions(id: string, part: Part, first: string): LabTest {
  return labTest<Transactions>({
    id,
    title: 'a transaction neither waits for a stuck one of its client nor shares its snapshot',
    reading: part.reading,
    guide: `First make ${first} pass.`,
    run: async (subject) => {
      const cluster = longCluster(
        subject,
        part,
        `First make ${first} pass. Here c1 had older transactions open. A new one must not reuse their timestamps or reads: other clients have committed since.`,
      );
      isolate(cluster, 's3');
      // A store of Spanner may have one safe time for all keys, so there the writer leaves s1 alone.
      const writer = part === IN_F ? 'append z2' : 'append x2, append z2';
      const stuck = ['read z', writer].map((text) => cluster.request('c1', transact(text)));
      await cluster.runFor(3 * RETRY_MS);
      await commits(cluster, 'c2', 'append y');
      for (const text of ['read x, read y', 'read y, append x, append y']) {
        loseMessages(cluster);
        const asked = cluster.request('c1', transact(text));
        const situation = `r1 and r2 of c1 need the silent s3. ${asked.id} (${text}) shares no key with them, and needs a retry to reach s2`;
        await answeredIn(cluster, asked, situation, EACH_GOES_ON);
      }
      // The last name is r10.
      while (cluster.operations.length < 10) {
        const asked = cluster.request('c1', transact('read x'));
        await answeredIn(
          cluster,
          asked,
          `r1 and r2 of c1 need the silent s3, and ${asked.id} (read x) does not`,
          asked.id === 'r10' ? WHOLE_NAMES : EACH_GOES_ON,
        );
      }
      cluster.heal();
      await answered(cluster, ...stuck);
    },
  });
}

export const stuckNeighbourOfD = stuckTransactions('D25', IN_D, 'D1 and D2');
export const stuckNeighbourOfF = stuckTransactions('F18', IN_F, 'F1 to F6');
export const stuckNeighbourOfG = stuckTransactions('G37', IN_G, 'G1 to G4');
