// Part B: two sites got the same items in different orders.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { allAgree, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';
import { expectNoDigest } from './same-checksums.ts';

export const orderOfKeys = labTest<AntiEntropy>({
  id: 'B30',
  title: 'equal copies have equal checksums, in whatever order their keys came',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' },
  guide: 'First make B2 and B3 pass.',
  run: async (subject) => {
    const cluster = pair(subject);
    await cluster.runFor(cycles(0.5));
    cluster.request('s1', write('tea', 'green'));
    cluster.request('s2', write('milk', 'cold'));
    await cluster.runUntil(() => allAgree(cluster), {
      withinMs: cycles(5),
      what: 'both sites have "tea" and "milk"',
    });
    await cluster.runFor(cycles(0.5));
    await expectNoDigest(
      cluster,
      cycles(2),
      'both sites have the same two items: s1 had "tea" first, and s2 had "milk" first',
      'The checksum must not depend on the order of the keys, or each contact costs a whole digest. checksum(versions) hashes each version alone, and adds the hashes. One hash of the whole list works only if you sort the list first.',
    );
  },
});
