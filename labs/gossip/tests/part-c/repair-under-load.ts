// Part C: nodes repair their tree while texts keep coming.

import { labTest, type LabTest } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, nodes, reached } from '../broadcasts.ts';
import { ignoredText } from '../causes/ignored-text.ts';

/** Nine nodes keep the run short. Each has four neighbours. */
const GROUP = 9;
/** The same time as in C3, where nothing else is broadcast meanwhile. */
const MENDED_MS = 10_000;
const TEXT_EVERY_MS = 200;

export const repairUnderLoad: readonly LabTest[] = [
  labTest<TreeBroadcast>({
    id: 'C10',
    title: 'a node fetches a missing text although word of newer ones keeps coming',
    reading: { work: 'leitao-2007', section: 'Fault Tolerance and Tree Repair' },
    guide:
      'Count the wait before a graft from the first word of a missing text. If each digest sets the timer again, it never fires while there is news.',
    run: async (subject, { seed }) => {
      const cluster = nodes(subject, GROUP, { seed });
      broadcast(cluster, 'b1', 'the first');
      await cluster.runFor(MENDED_MS);
      cluster.crash('b1');
      const alive = cluster.nodes.filter((node) => node !== 'b1');
      for (let index = 0; index * TEXT_EVERY_MS < MENDED_MS; index++) {
        const atMs = cluster.nowMs + index * TEXT_EVERY_MS;
        broadcast(cluster, alive[index % alive.length] ?? 'b2', `text ${index + 1}`, { atMs });
      }
      await cluster.runUntil(() => reached(cluster, 'text 1').length >= alive.length, {
        withinMs: MENDED_MS,
        what: 'b1 has crashed, and the 8 others deliver "text 1" while more texts are broadcast',
        cause: () => {
          const node = alive.find((one) => !reached(cluster, 'text 1').includes(one));
          return (
            ignoredText(cluster, 'text 1') ?? {
              sentence: `${node} has not delivered it`,
              at: cluster.delivered((act) => act.node === node).at(-1),
            }
          );
        },
      });
    },
  }),
];
