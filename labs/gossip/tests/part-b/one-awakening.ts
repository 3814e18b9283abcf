// Part B: one update brings an old item and wants another key.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { allAgree, dropContactsOf, remove, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';

export const oneAwakening = labTest<AntiEntropy>({
  id: 'B34',
  title: 'an old item awakens its certificate once, also in an update that wants keys',
  reading: { work: 'demers-1987', section: 'Anti-Entropy with Dormant Death Certificates' },
  guide:
    'Compare each item of an update with your dormant certificates, whatever else the update has or wants. An older item awakens its certificate.',
  run: async (subject) => {
    const cluster = pair(subject);
    cluster.request('s1', write('tea', 'green'));
    await cluster.runUntil(() => allAgree(cluster), {
      withinMs: cycles(5),
      what: 'both sites have "tea"',
    });
    await cluster.runFor(cycles(0.5));
    cluster.partition(['s1'], ['s2']);
    cluster.request('s1', remove('tea'));
    cluster.request('s1', write('milk', 'cold'));
    await cluster.runFor(ACTIVE_MS + cycles(2));
    cluster.heal();
    // s1 sees no digest of s2, so only the item itself can awaken the certificate.
    dropContactsOf(cluster, 's1');
    const healedMs = cluster.nowMs;
    await cluster.runFor(cycles(3));
    const came = cluster.need(
      cluster.delivered(
        ({ node, atMs, message }) =>
          node === 's1' &&
          atMs > healedMs &&
          message.kind === 'update' &&
          message.entries.some(({ key }) => key === 'tea'),
      )[0],
      'the partition has healed, and in three cycles s2 has not pushed its old copy of "tea" to s1',
    );
    const [first, second] = cluster.outputs('awakened');
    cluster.expect(
      first?.event === came.event,
      's1 has a dormant certificate of "tea". It got the old item from s2, and did not output awakened for it',
      came,
    );
    cluster.expect(
      second === undefined,
      `${second?.node} output that the certificate of "tea" awakened, and it has been active since #${first?.event}`,
      second,
      "Only a dormant certificate awakens. Output 'awakened' once, when you make it an entry again.",
    );
  },
});
