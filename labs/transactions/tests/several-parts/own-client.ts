// Parts D and F. A client learns of a newer list in one transaction, while an older reader of the same client waits for that key.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { answered, type Run } from '../run.ts';
import { IN_D, IN_F, type Part } from './designs.ts';

/** Just after a repetition of the slow reader, so that a new reader gets y before the next one. */
const HEALED_AT_MS = 210;

function cutOffY(cluster: Run, atMs: number, untilMs: number): void {
  cluster.inject({ kind: 'cut', atMs, links: [['c1', storeOf('y')]], forMs: untilMs - atMs });
}

function ownClient(id: string, part: Part, guide: string): LabTest {
  return labTest<Transactions>({
    id,
    title: 'a slow reader keeps its snapshot while its own client uses newer lists',
    reading: part.reading,
    guide,
    run: async (subject) => {
      for (const writer of ['c2', 'c1']) {
        const cluster = longCluster(
          subject,
          part,
          `${guide} r1 got x at once, and y only after r2 had committed at ${writer} and r3 had begun at c1. Each transaction reads at its own timestamp. It takes neither a timestamp nor a list from another transaction of its client.`,
        );
        if (writer === 'c1') cutOffY(cluster, 0, 8);
        cutOffY(cluster, writer === 'c1' ? 40 : 0, HEALED_AT_MS);
        await answered(
          cluster,
          cluster.request('c1', transact('read x, read y')),
          cluster.request(writer, transact('append x, append y'), { atMs: 10 }),
          cluster.request('c1', transact('read y'), { atMs: HEALED_AT_MS + 1 }),
        );
      }
    },
  });
}

export const ownClientOfD = ownClient('D35', IN_D, 'First make D2 and D16 pass.');
export const ownClientOfF = ownClient('F30', IN_F, 'First make F3 and F12 pass.');
