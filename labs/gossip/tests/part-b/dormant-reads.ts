// Part B: a client reads a key whose certificate is dormant.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { read, remove, replicas, text, write, type Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';

export async function readADormantKey(subject: Subject<AntiEntropy>): Promise<void> {
  // If the certificate does not awaken even without a read, other tests say why.
  if (!(await awakens(await withADormantCertificate(subject)))) return;
  const cluster = await withADormantCertificate(subject);
  const value = await read(cluster, 's1', 'tea');
  const asked = cluster.operations.at(-1);
  cluster.expect(
    value === null,
    `s1 has a dormant certificate of "tea", and finds ${text(value)}`,
    asked,
    'A read of a deleted key finds null, also if its certificate is dormant.',
  );
  cluster.expect(
    await awakens(cluster),
    's1 was asked to read "tea" while its certificate was dormant. After that, the old copy at s2 did not awaken the certificate. Without the read, it does',
    asked,
    'If a read clears certificates away whose ACTIVE_MS are over, it must keep those that this site retains. They stay dormant for DORMANT_MS more.',
  );
}

/** The invariants are left out: they would report the item that comes back, and not the read that let it. */
async function withADormantCertificate(subject: Subject<AntiEntropy>): Promise<Replicas> {
  const cluster = replicas(subject, 2);
  cluster.partition(['s1'], ['s2']);
  cluster.request('s2', write('tea', 'green'));
  cluster.request('s1', remove('tea'), { atMs: cycles(0.5) });
  await cluster.runFor(ACTIVE_MS + cycles(3.5));
  return cluster;
}

async function awakens(cluster: Replicas): Promise<boolean> {
  cluster.heal();
  await cluster.runFor(cycles(4));
  return cluster.outputs('awakened').length > 0;
}
