import { plot } from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';
import { expectedReadMs, expectedUpdateMs, measuredMs } from '../tests/part-c/latency.ts';
import { replicationLag } from './lag.ts';

type Point = readonly [servers: number, ms: number];

/** Measures how long a write and a read take in chains of different lengths, and compares with van Renesse and Schneider 2004, §5.1. */
const lengthOfTheChain = plot<PrimaryBackup>({
  id: 'chain',
  title: 'What a longer chain costs',
  members: [1, 6, 10],
  runs: [1, 1, 1],
  draw: async (subject, { members }, progress) => {
    const writes: Point[] = [];
    const reads: Point[] = [];
    const lengths = Array.from({ length: members }, (_, index) => index + 1);
    for (const servers of lengths) {
      const { writeMs, readMs } = await measuredMs(subject, servers);
      writes.push([servers, writeMs]);
      reads.push([servers, readMs]);
    }
    progress(1);
    const expected = (msOf: (servers: number) => number): Point[] =>
      lengths.map((servers) => [servers, msOf(servers)]);
    return {
      title: 'What a longer chain costs',
      aside: 'one write and one read, with nothing else going on',
      charts: [
        {
          title: 'From a request to its answer',
          x: { label: 'servers in the chain', from: 0 },
          y: { label: 'time', unit: 'ms', from: 0 },
          series: [
            { name: 'write', kind: 'dots', points: writes },
            { name: 'read', kind: 'dots', points: reads },
            {
              name: '1 + 50 + 20 (t − 1) + t',
              kind: 'line',
              isExpected: true,
              points: expected(expectedUpdateMs),
            },
            { name: '1 + 5 + 1', kind: 'line', isExpected: true, points: expected(expectedReadMs) },
          ],
          note: 'Each further server makes a write 21 ms longer. A read takes the tail, and no other server.',
        },
      ],
    };
  },
});

export const plots = [lengthOfTheChain, replicationLag];
