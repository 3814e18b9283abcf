// Part B: a certificate awakens once, however its old item comes and however often.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { allAgree, dropContactsOf, remove, resolveBy, write, type Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay, pair } from './pairs.ts';
import { deleteBehindLateDigests } from './two-activations.ts';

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
    cluster.expect(
      cluster.outputs('awakened')[0]?.event === came.event,
      's1 has a dormant certificate of "tea". It got the old item from s2, and did not output awakened for it',
      came,
    );
    expectOneAwakening(cluster);
    await meetTheItemAgain(pair(subject), 'pull');
    await meetTheItemAgain(pair(subject), 'push');
    await takeALaterActivation(pair(subject));
  },
});

/** The old item comes to s1 twice or more: in the digests that s1 pulls, or in late updates that s2 pushes. */
async function meetTheItemAgain(cluster: Replicas, direction: 'pull' | 'push'): Promise<void> {
  resolveBy(cluster, direction);
  cluster.partition(['s1'], ['s2']);
  cluster.request('s2', write('tea', 'green'));
  cluster.request('s1', remove('tea'), { atMs: cycles(0.5) });
  await cluster.runFor(ACTIVE_MS + cycles(2.5));
  cluster.heal();
  dropContactsOf(cluster, direction === 'pull' ? 's2' : 's1');
  delay(cluster, { message: 'update', from: 's2', forMs: cycles(2) }, cycles(1.5));
  await cluster.runFor(cycles(4));
  expectOneAwakening(cluster);
}

/** A late digest awakens s2, which passes the certificate to s1. Four cycles later a late digest shows s1 the old item. */
async function takeALaterActivation(cluster: Replicas): Promise<void> {
  await deleteBehindLateDigests(cluster);
  await cluster.runFor(ACTIVE_MS + cycles(7));
  for (const awakened of cluster.outputs('awakened')) {
    const [got] = cluster.delivered(
      ({ node, event, message }) =>
        node === awakened.node &&
        event < awakened.event &&
        message.kind === 'update' &&
        message.entries.some(
          (entry) => entry.kind !== 'item' && entry.activatedMs > awakened.atMs - ACTIVE_MS / 2,
        ),
    );
    cluster.expect(
      got === undefined,
      `${awakened.node} output that the certificate of "tea" awakened. It was not dormant there: ${got?.from} had sent it with a later activation (#${got?.event})`,
      awakened,
      'At equal stamps the later activation is the newer version. Take it as an entry, and drop your dormant certificate of that key. An active certificate cancels an old item, and does not awaken.',
    );
  }
}

/** For runs that end less than ACTIVE_MS after the first awakening. */
function expectOneAwakening(cluster: Replicas): void {
  const [first, second] = cluster.outputs('awakened');
  cluster.expect(
    second === undefined,
    `${second?.node} output that the certificate of "tea" awakened. It had awakened at #${first?.event}, and should still be active`,
    second,
    "When a certificate awakens, take it out of your dormant certificates, and make it an entry with this.now() as activatedMs. With its old activatedMs it soon becomes dormant again. Do both for a digest and for an update, and output 'awakened' once.",
  );
}
