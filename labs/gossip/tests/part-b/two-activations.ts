// Part B: two sites awaken the same certificate at different times, and meet while both activations spread.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, CYCLE_MS } from '../../given.ts';
import { unansweredContacts } from '../causes/unanswered-contacts.ts';
import { remove, resolveBy, write, type Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay, drop, pair } from './pairs.ts';
import { expectNoDigest, RUNNING_CHECKSUM } from './same-checksums.ts';

/** The two ways by which the activation of s1 comes to s2, and the site that must begin no contact. */
const WAYS = [
  { direction: 'push', silent: 's2', how: 's1 began two contacts to push' },
  { direction: 'pull', silent: 's1', how: 's2 began two contacts to pull' },
] as const;

export async function meetTwoActivations(subject: Subject<AntiEntropy>): Promise<void> {
  for (const { direction, silent, how } of WAYS) {
    const cluster = pair(subject);
    await awakenBoth(cluster);
    const later = cluster.outputs('awakened').find(({ node }) => node === 's1');
    // B12 reports a digest that awakens nothing.
    if (later === undefined) return;
    resolveBy(cluster, direction);
    drop(cluster, { message: 'compare', from: silent, forMs: cycles(2) });
    const fromMs = cluster.nowMs;
    await cluster.runFor(cycles(2));
    // A new key makes both sites show their digests.
    const sinceMs = cluster.nowMs;
    cluster.request('s1', write('salt', 'fine'));
    await cluster.runFor(cycles(1));
    for (const site of cluster.nodes) {
      for (const act of cluster.sent(({ node, atMs }) => node === site && atMs > sinceMs)) {
        if (act.message.kind !== 'digest') continue;
        const shownMs = act.message.versions.find(({ key }) => key === 'tea')?.activatedMs ?? null;
        const shown =
          shownMs === null ? 'no such certificate' : `the earlier activation of ${shownMs} ms`;
        cluster.expect(
          shownMs !== null && shownMs > later.atMs - CYCLE_MS,
          `s1 awakened the certificate of "tea" at ${later.atMs} ms (#${later.event}). Then ${how}. Now the digest of ${site} shows ${shown}`,
          act,
          site === 's1'
            ? 'A certificate that awakens gets this.now() as its activatedMs, and spreads for ACTIVE_MS from then. An update may bring it with an earlier activation. At equal stamps, take a certificate only if its activatedMs is greater than yours.'
            : (unansweredContacts(cluster, [fromMs, sinceMs], 'the activation of a certificate') ??
                'At equal stamps, the certificate with the greater activatedMs is newer, also if both are active. Use that comparison in three places: for the entries that you give, the keys that you want, and the entries that you take. Some updates were lost before: give or want an entry again whenever a digest shows the difference.'),
        );
      }
    }
  }
  await keepTheLaterActivation(subject);
}

/** Both sites have the later activation when the time of the earlier one ends. */
async function keepTheLaterActivation(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  await awakenBoth(cluster);
  const [earlier, later] = cluster.outputs('awakened');
  if (earlier === undefined || later === undefined) return;
  await cluster.runFor(cycles(2));
  const story = `${earlier.node} awakened the certificate of "tea" at ${earlier.atMs} ms, and ${later.node} at ${later.atMs} ms (#${later.event}). They have met since, and both should spread it until ${later.atMs + ACTIVE_MS} ms`;
  await expectNoDigest(cluster, cycles(2), story, RUNNING_CHECKSUM);
  await expectNoDigest(
    cluster,
    later.atMs + ACTIVE_MS - CYCLE_MS - cluster.nowMs,
    story,
    'Count ACTIVE_MS from the activatedMs of the certificate that you have now. If a timer or a queue ends certificates, the time of the earlier activation must not end the later one, although their stamps are equal.',
  );
}

/** Deletes an item whose digests are still under way. They reach s2 and, four cycles later, s1 when its certificate is dormant. */
export async function deleteBehindLateDigests(cluster: Replicas): Promise<void> {
  cluster.request('s1', write('tea', 'green'));
  await cluster.runFor(cycles(1.5));
  cluster.request('s1', write('milk', 'cold'));
  delay(cluster, { message: 'digest', from: 's1', forMs: cycles(1) }, ACTIVE_MS + cycles(3));
  delay(cluster, { message: 'digest', from: 's2', forMs: cycles(1) }, ACTIVE_MS + cycles(7));
  await cluster.runFor(cycles(1));
  cluster.request('s1', remove('tea'));
}

/** Late digests with the old item awaken s2, and four cycles later s1. The update of s2 reaches s1 after that. */
async function awakenBoth(cluster: Replicas): Promise<void> {
  await deleteBehindLateDigests(cluster);
  await cluster.runFor(ACTIVE_MS + cycles(2));
  const forMs = cycles(6);
  drop(cluster, { message: 'compare', forMs });
  drop(cluster, { message: 'update', from: 's1', forMs });
  delay(cluster, { message: 'update', from: 's2', forMs }, cycles(5));
  await cluster.runFor(forMs);
}
