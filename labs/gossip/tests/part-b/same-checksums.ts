// Part B: sites that came to equal copies by different ways send no digests.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS } from '../../given.ts';
import { allAgree, remove, write, type Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';

export const RUNNING_CHECKSUM =
  'Equal copies must have equal checksums, or each contact costs a whole digest. If you keep the checksum in a field, it must equal checksum(versions) after every change: also when an entry is replaced, and when a certificate ends or gets a later activation. That sum has 32 bits, so take it modulo 2³² after a subtraction, too. In TypeScript, >>> 0 does that.';

/** Runs for this time. Fails the test if a site sends a digest in it. */
export async function expectNoDigest(
  cluster: Replicas,
  forMs: number,
  story: string,
  advice: string,
): Promise<void> {
  const sinceMs = cluster.nowMs;
  await cluster.runFor(forMs);
  const [digest] = cluster.sent(({ atMs, message }) => atMs > sinceMs && message.kind === 'digest');
  cluster.expect(
    digest === undefined,
    `${story}. So their checksums should be equal, but ${digest?.node} sent a digest at ${digest?.atMs} ms`,
    digest,
    advice,
  );
}

export async function missAVersion(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  await cluster.runFor(cycles(0.5));
  for (const value of ['green', 'black']) cluster.request('s1', write('tea', value));
  await cluster.runUntil(() => allAgree(cluster), {
    withinMs: cycles(5),
    what: 'both sites have the second version of "tea"',
  });
  await cluster.runFor(cycles(0.5));
  await expectNoDigest(
    cluster,
    cycles(2),
    's1 wrote "tea" twice, and both sites have the second version',
    RUNNING_CHECKSUM,
  );
}

/** The checksums of so many certificates add up to more than 32 bits. */
const DELETIONS = 6;

export async function missCertificates(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  cluster.partition(['s1'], ['s2']);
  for (let key = 1; key <= DELETIONS; key++) cluster.request('s1', remove(`k${key}`));
  await cluster.runFor(ACTIVE_MS + cycles(2.5));
  cluster.heal();
  await expectNoDigest(
    cluster,
    cycles(2),
    `s1 deleted ${DELETIONS} keys while it was cut off from s2. ACTIVE_MS have passed, and neither site has an item or an active certificate`,
    `A dormant certificate is in no checksum. ${RUNNING_CHECKSUM}`,
  );
}
