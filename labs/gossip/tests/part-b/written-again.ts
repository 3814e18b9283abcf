// Part B: a key is written again after its deletion, and the oldest version comes back.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import {
  dropContactsOf,
  lastChange,
  read,
  remove,
  replicas,
  resolveBy,
  text,
  write,
} from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay, drop, pair } from './pairs.ts';

/** s1 retains the certificate. It gets the new item by a request, or from s2. */
export async function writeOverADormantCertificate(
  subject: Subject<AntiEntropy>,
  seed: number,
): Promise<void> {
  for (const writer of ['s1', 's2']) {
    const cluster = replicas(subject, 3, { seed });
    cluster.partition(['s1', 's2'], ['s3']);
    cluster.request('s3', write('tea', 'green'));
    cluster.request('s1', remove('tea'), { atMs: cycles(0.5) });
    await cluster.runFor(ACTIVE_MS + cycles(3.5));
    const written = cluster.request(writer, write('tea', 'black'));
    await cluster.runUntil(() => lastChange(cluster, 's1', 'tea')?.data.value === 'black', {
      withinMs: cycles(40),
      what: `s1 has the "tea" that ${writer} wrote while its certificate was dormant`,
      cause: () =>
        written.answered && lastChange(cluster, writer, 'tea')?.data.value !== 'black'
          ? {
              sentence: `${writer} answered that write, and its last output of "tea" is not the new value`,
              at: written,
              advice:
                "A write replaces a dormant certificate like any other entry. Drop the certificate, keep the item, and call output('changed', …).",
            }
          : undefined,
    });
    const taken = lastChange(cluster, 's1', 'tea');
    // s1 only sees the digests of s3, so s3 keeps its old item.
    resolveBy(cluster, 'pull');
    await cluster.runFor(cycles(1.5));
    cluster.heal();
    cluster.partition(['s1', 's3'], ['s2']);
    dropContactsOf(cluster, 's3');
    await cluster.runFor(cycles(15));
    const value = await read(cluster, 's1', 'tea');
    cluster.expect(
      value === 'black',
      `s1 had a dormant certificate of "tea", and took the newer item "black" (#${taken?.event}). Then it met an old copy, and now it finds ${text(value)}`,
      cluster.outputs('awakened').at(-1) ?? cluster.operations.at(-1),
      'A newer entry replaces a dormant certificate, whether a request or an update brings it. Delete that certificate, or it may awaken and take the place of the entry.',
    );
  }
}

/** A late digest awakens the certificate of s1. When it is dormant again, it meets an item from between its two times. */
export async function writeBeforeAnAwakening(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  cluster.request('s2', write('tea', 'green'));
  delay(cluster, { message: 'digest', from: 's2', forMs: cycles(1.5) }, ACTIVE_MS + cycles(3));
  await cluster.runFor(cycles(1.5));
  const forMs = 2 * ACTIVE_MS + cycles(5);
  drop(cluster, { message: 'compare', forMs });
  drop(cluster, { message: 'update', forMs });
  cluster.request('s1', remove('tea'));
  cluster.request('s2', write('tea', 'black'), { atMs: cycles(2.5) });
  await cluster.runFor(forMs + cycles(3));
  const value = await read(cluster, 's1', 'tea');
  cluster.expect(
    value === 'black',
    `s2 wrote "black" after s1 had deleted "tea". Three cycles after they met again, s1 finds ${text(value)}`,
    cluster.operations.at(-1),
  );
}
