// Part B: the time of a certificate counts from its activation, whatever else happens at its site.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, DORMANT_MS } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { remove, replicas, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay, pair } from './pairs.ts';

// A plain object lists such keys by their number, so the younger certificate stands between the older ones.
// There are more of those than cycles after their end, so it is not enough to forget one in each cycle.
const OLDER = ['1', ...Array.from({ length: 20 }, (_, index) => `${index + 3}`)];
const YOUNGER = '2';
const DELETED_MS = cycles(0.5);
const END_MS = DELETED_MS + ACTIVE_MS + DORMANT_MS;

export async function endEachAtItsOwnTime(subject: Subject<AntiEntropy>): Promise<void> {
  await forgetBesideAYoungerCertificate(subject);
  await forgetALateCertificate(subject);
  await meetAnOldItemWhileActive(subject);
}

async function forgetBesideAYoungerCertificate(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  cluster.partition(['s1'], ['s2']);
  for (const key of OLDER) {
    cluster.request('s2', write(key, 'old'));
    cluster.request('s1', remove(key), { atMs: DELETED_MS });
  }
  cluster.request('s1', remove(YOUNGER), { atMs: DELETED_MS + cycles(60) });
  await cluster.runFor(END_MS + cycles(10));
  cluster.heal();
  await cluster.runFor(cycles(3));
  const [awakened] = cluster.outputs('awakened');
  cluster.expect(
    awakened === undefined,
    `s1 had to forget the certificate of "${awakened?.data.key}" at ${END_MS} ms, and awakened it at ${awakened?.atMs} ms. It also retains the younger certificate of "${YOUNGER}"`,
    awakened,
    'Each certificate ends at its own time. In each cycle, check the age of every dormant certificate: do not stop at a young one, nor at the first that ends. One timer for all is not enough if each new certificate sets it anew.',
  );
}

const LATE_MS = ACTIVE_MS + cycles(60);

/** The certificate of s1 comes to s2 when s2 has a younger dormant one. Then s2 meets the old item of s3. */
async function forgetALateCertificate(subject: Subject<AntiEntropy>): Promise<void> {
  // In a group of three, all sites retain each certificate.
  const cluster = replicas(subject, 3, { invariants: RULES_OF_REPLICAS });
  cluster.partition(['s1', 's2'], ['s3']);
  delay(cluster, { message: 'update', from: 's1', forMs: ACTIVE_MS + cycles(2) }, LATE_MS);
  cluster.request('s3', write('tea', 'old'));
  cluster.request('s1', remove('tea'), { atMs: DELETED_MS });
  cluster.request('s2', remove('milk'), { atMs: DELETED_MS + cycles(40) });
  await cluster.runFor(END_MS + cycles(10));
  cluster.heal();
  cluster.partition(['s1'], ['s2', 's3']);
  await cluster.runFor(cycles(15));
  const [awakened] = cluster.outputs('awakened');
  cluster.expect(
    awakened === undefined,
    `the certificate of "tea" was activated at ${DELETED_MS} ms, and came to s2 more than ${LATE_MS} ms later. s2 had to forget it at ${END_MS} ms, and awakened it at ${awakened?.atMs} ms`,
    awakened,
    'Forget a certificate ACTIVE_MS + DORMANT_MS after its activatedMs, whenever it came or became dormant here. Check every dormant certificate in each cycle: an older one may come after a younger one.',
  );
}

async function meetAnOldItemWhileActive(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  cluster.partition(['s1'], ['s2']);
  cluster.request('s2', write('tea', 'old'));
  cluster.request('s1', remove('tea'), { atMs: DELETED_MS });
  await cluster.runFor(DELETED_MS + ACTIVE_MS / 2);
  cluster.heal();
  await cluster.runFor(cycles(3));
  for (const act of cluster.sent()) {
    const entries = act.message.kind === 'update' ? act.message.entries : [];
    for (const entry of entries) {
      if (entry.kind === 'item') continue;
      cluster.expect(
        entry.activatedMs < DELETED_MS + cycles(1),
        `s1 deleted "tea" at ${DELETED_MS} ms. The certificate met an old item while it was active, and ${act.node} sent it with the activation ${entry.activatedMs} ms`,
        act,
        'Only a dormant certificate awakens. An active one cancels an older item like any newer entry, and keeps its activatedMs: it stops spreading ACTIVE_MS after that.',
      );
    }
  }
}
