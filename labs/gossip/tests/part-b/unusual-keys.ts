// Part B: a copy with very many keys, and certificates whose keys have unusual characters.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { changes, lastChange, remove, replicas, resolveBy, write } from '../replicas.ts';
import { PUNCTUATED } from '../several-parts/punctuated.ts';
import { cycles } from '../sites.ts';

/** More than the round limits of 1,000 and 1,024. */
const LARGE = Array.from({ length: 1100 }, (_, index) => `k${index + 1}`);

/** A site that pulls gets only what a digest shows. The wait lets a site send a few entries in each contact. */
export async function pullALargeCopy(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = replicas(subject, 2);
  resolveBy(cluster, 'pull');
  for (const key of LARGE) cluster.request('s1', write(key, 'v'));
  const missing = (): string[] => LARGE.filter((key) => !lastChange(cluster, 's2', key));
  await cluster.runFor(cycles(1.5));
  let got = 0;
  while (missing().length > 0 && changes(cluster).length > got) {
    got = changes(cluster).length;
    await cluster.runFor(cycles(5));
  }
  const [key] = missing();
  if (key === undefined) return;
  const digest = cluster
    .sent(({ node, message }) => node === 's1' && message.kind === 'digest')
    .at(-1);
  const listed =
    digest?.message.kind === 'digest'
      ? `. The last digest of s1 lists ${digest.message.versions.length}`
      : '';
  cluster.expect(
    false,
    `s1 has ${LARGE.length} items, and both sites pull. s2 lacks ${missing().length} of them, first "${key}", and has got none for five cycles${listed}`,
    digest,
    'The checksum and the digest cover all entries, however many there are. A site that pulls cannot ask for a key that no digest shows.',
  );
}

/** The first is plain. The others change if a site makes them part of a name and splits it again, or are known to a plain object. */
const ODD = ['tea', 'user:1', PUNCTUATED, 'constructor', '__proto__', ''];

export async function awakenOddKeys(subject: Subject<AntiEntropy>): Promise<void> {
  // No invariants: their reports would not name the key as the cause.
  const cluster = replicas(subject, 2);
  cluster.partition(['s1'], ['s2']);
  for (const key of ODD) cluster.request('s2', write(key, 'old'));
  await cluster.runFor(cycles(0.5));
  for (const key of ODD) cluster.request('s1', remove(key));
  await cluster.runFor(ACTIVE_MS + cycles(2));
  const healedAtMs = cluster.nowMs;
  cluster.heal();
  await cluster.runFor(cycles(10));
  const awakened = cluster.outputs('awakened');
  for (const key of ODD) {
    const hasAwakened = awakened.some(({ data }) => data.key === key);
    const outcome = hasAwakened ? 's2 has not taken that certificate' : 's1 has not awakened it';
    const plainWorked = key === 'tea' ? '' : '. With the key "tea" all went well';
    const advice =
      key === 'tea'
        ? 'First make B6 pass.'
        : 'Any text may be the key of a certificate. If you put it into the name of a timer, do not split that name at a separator. Keep dormant certificates in a Map: a plain object already has keys such as "constructor".';
    cluster.expect(
      hasAwakened && lastChange(cluster, 's2', key)?.data.value === null,
      `the certificate of "${key}" had to be dormant at s1 when the old item of s2 came back, and ${outcome}${plainWorked}`,
      awakened[0] ?? changes(cluster).at(-1),
      advice,
    );
    const [stale] = cluster.sent(
      ({ atMs, message }) =>
        atMs > healedAtMs &&
        message.kind === 'digest' &&
        message.versions.some(
          (one) => one.key === key && (one.activatedMs ?? Infinity) < cycles(1),
        ),
    );
    cluster.expect(
      stale === undefined,
      `the certificate of "${key}" had to be dormant at ${stale?.atMs} ms, and a digest of ${stale?.node} still lists it${plainWorked}`,
      stale,
      advice,
    );
  }
}
