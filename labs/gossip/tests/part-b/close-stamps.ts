// Part B: two writes of one key whose stamps differ very little.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { compareStamps } from '../../given.ts';
import { read, stampOf, stampText, text, write } from '../replicas.ts';
import { cycles, IN_STEP } from '../sites.ts';

/** Two sites, and how much later the second one writes. */
const WRITERS: readonly (readonly [NodeId, NodeId, laterMs: number])[] = [
  ['s1', 's10', 0],
  ['s10', 's11', 0],
  ['s1', 's2', 0.25],
  ['s2', 's1', 0.25],
];

export const closeStamps = labTest<AntiEntropy>({
  id: 'B29',
  title: 'the greater stamp wins, however little two stamps differ',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Notation' },
  guide:
    'First make B2 pass. compareStamps tells any two stamps apart, and checksum(versions) covers the whole stamp.',
  run: async (subject, { seed }) => {
    for (const [first, second, laterMs] of WRITERS) {
      const nodes = { [first]: 'replica', [second]: 'replica' };
      const cluster = subject.cluster({ nodes, network: IN_STEP, seed });
      const writeAt = (site: NodeId, atMs: number) =>
        cluster.request(site, write('tea', `of ${site}`), { atMs });
      const writes = [writeAt(first, 500), writeAt(second, 500 + laterMs)] as const;
      await cluster.runFor(cycles(3.5));
      const [one, other] = [stampOf(cluster, writes[0]), stampOf(cluster, writes[1])];
      const [smaller, greater] = compareStamps(one, other) < 0 ? [one, other] : [other, one];
      for (const site of cluster.nodes) {
        const value = await read(cluster, site, 'tea');
        cluster.expect(
          value === `of ${greater.site}`,
          `${first} and ${second} wrote "tea", and the stamp ${stampText(greater)} is greater than ${stampText(smaller)}. Three cycles later ${site} finds ${text(value)}, not "of ${greater.site}"`,
          cluster.operations.at(-1),
          one.time === other.time
            ? 'At equal times compareStamps compares the whole names of the sites, as texts. checksum(versions) covers the whole name, too.'
            : 'A time may have a fraction. compareStamps compares the times as they are: round neither a time nor the difference of two.',
        );
      }
    }
  },
});
