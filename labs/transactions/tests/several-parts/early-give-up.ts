// Parts D and F. A node falls silent at each step of a writer that has no rival.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, PATIENCE_MS, RETRY_MS } from '../../given.ts';
import { transact } from '../../scenarios/clusters.ts';
import { longCluster } from '../long-cluster.ts';
import { afterEachSend, answered, isolate } from '../run.ts';
import { IN_D, IN_F, type Part } from './designs.ts';

const WRITER = transact('append x, append y');

/** A node that counts the ticks of a periodic timer may be this early. */
const LEAST_WAIT_MS = PATIENCE_MS - 2 * RETRY_MS;

function patientWriter(id: string, part: Part, needed: readonly string[], guide: string): LabTest {
  return labTest<Transactions>({
    id,
    title: 'a writer waits at least PATIENCE_MS for a silent node',
    reading: part.reading,
    guide,
    run: async (subject) => {
      const calm = longCluster(subject, part, guide);
      await answered(calm, calm.request('c1', WRITER));
      for (const silent of needed) {
        for (const atMs of [0, ...afterEachSend(calm, ['c1'], 10)]) {
          const cluster = longCluster(subject, part, guide);
          const asked = cluster.request('c1', WRITER);
          await cluster.runFor(atMs);
          isolate(cluster, silent);
          await cluster.runFor(Math.max(0, LEAST_WAIT_MS - atMs));
          cluster.expect(
            asked.response?.kind !== 'aborted',
            `c1 answered r1 (append x, append y) with 'aborted' only ${Math.round(asked.answeredAtMs ?? 0)} ms after its request. r1 has no rival, and ${silent} was silent from ${Math.round(atMs)} ms on`,
            asked,
            'Repeat a call without a reply. Give up on a silent node only after PATIENCE_MS, or never. If you count the tries, they have to last that long.',
          );
        }
      }
    },
  });
}

export const patientWriterOfD = patientWriter(
  'D34',
  IN_D,
  ['s1', 's2', ORACLE],
  'First make D1 pass.',
);
export const patientWriterOfF = patientWriter('F29', IN_F, ['s1', 's2'], 'First make F1 pass.');
