// Part B: a key is deleted twice. The greater stamp must win at both sites.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, compareStamps, DORMANT_MS } from '../../given.ts';
import {
  lastChange,
  remove,
  replicas,
  stampText,
  winners,
  write,
  type Replicas,
} from '../replicas.ts';
import { cycles } from '../sites.ts';
import { connectOnly, updateLate } from './meetings.ts';
import { delay, pair } from './pairs.ts';

export async function deleteTwice(subject: Subject<AntiEntropy>): Promise<void> {
  await atTheSameMoment(pair(subject));
  await atTheSameSite(pair(subject));
  await withALateCertificate(pair(subject));
  for (const awayMs of [cycles(2), DORMANT_MS + cycles(2)]) {
    for (const writtenMs of [0, cycles(1)]) {
      await overADormantCertificate(pair(subject), { writtenMs, awayMs });
    }
  }
  await hearOfALaterDeletion(subject);
  await hearLateOfALaterDeletion(subject);
}

async function atTheSameMoment(cluster: Replicas): Promise<void> {
  for (const node of cluster.nodes) cluster.request(node, remove('tea'), { atMs: cycles(0.5) });
  await cluster.runFor(cycles(3.5));
  expectLastDeletion(
    cluster,
    'both sites deleted "tea" at the same moment',
    "Two stamps with the same time and different sites are two versions. Use compareStamps to decide whether you take an entry, and whether you output 'changed'.",
  );
}

async function atTheSameSite(cluster: Replicas): Promise<void> {
  cluster.partition(['s1'], ['s2']);
  for (const atMs of [cycles(0.5), ACTIVE_MS - cycles(0.5)]) {
    cluster.request('s1', remove('tea'), { atMs });
  }
  await cluster.runFor(ACTIVE_MS + cycles(2.5));
  cluster.heal();
  await cluster.runFor(cycles(3));
  expectLastDeletion(
    cluster,
    's1 deleted "tea" twice, and met s2 when only the time of the first certificate was over',
    'Each deletion makes a new certificate, with this.now() as its activatedMs. It spreads for ACTIVE_MS from then, whenever the certificate that it replaces would have ended.',
  );
}

/** The older certificate reaches s1 when the newer one is dormant there. The invariants check that s1 refuses it. */
async function withALateCertificate(cluster: Replicas): Promise<void> {
  delay(cluster, { message: 'update', from: 's2', forMs: cycles(1.5) }, ACTIVE_MS + cycles(3));
  cluster.request('s2', remove('tea'), { atMs: cycles(0.5) });
  cluster.request('s1', remove('tea'), { atMs: cycles(1.5) });
  await cluster.runFor(ACTIVE_MS + cycles(5));
}

/** s2 writes before the first deletion or after it. It comes back while the second certificate is active, or when only that one is left. */
async function overADormantCertificate(
  cluster: Replicas,
  { writtenMs, awayMs }: { readonly writtenMs: number; readonly awayMs: number },
): Promise<void> {
  const againMs = ACTIVE_MS + cycles(2.5);
  cluster.partition(['s1'], ['s2']);
  cluster.request('s2', write('tea', 'old'), { atMs: writtenMs });
  for (const atMs of [cycles(0.5), againMs]) cluster.request('s1', remove('tea'), { atMs });
  await cluster.runFor(againMs + awayMs);
  cluster.heal();
  await cluster.runFor(cycles(3));
  expectLastDeletion(
    cluster,
    `s1 deleted "tea" again when its first certificate was dormant, and ${awayMs} ms later it met the older item of s2`,
    'A deletion replaces a dormant certificate of its key, too. Drop the old certificate, with any timer or deadline that it has. Otherwise it removes the new one when it awakens, or when you check its age.',
  );
}

/** All three sites are cut off. s1 deletes "tea", s3 writes it, and s2 deletes it. Only the later certificate cancels the item. */
async function writeBetweenDeletions(
  subject: Subject<AntiEntropy>,
  againMs: number,
): Promise<Replicas> {
  // The invariants would object sooner, with advice that does not name the dormant certificate.
  const cluster = replicas(subject, 3);
  cluster.partition(['s1'], ['s2'], ['s3']);
  cluster.request('s1', remove('tea'), { atMs: cycles(0.5) });
  cluster.request('s3', write('tea', 'black'), { atMs: cycles(1.5) });
  cluster.request('s2', remove('tea'), { atMs: againMs });
  await cluster.runFor(againMs);
  return cluster;
}

/** The certificate of s2 replaces the dormant one of s1. */
async function hearOfALaterDeletion(subject: Subject<AntiEntropy>): Promise<void> {
  const againMs = ACTIVE_MS + cycles(2.5);
  const cluster = await writeBetweenDeletions(subject, againMs);
  for (const [giver, taker, away] of [
    ['s2', 's1', 's3'],
    ['s1', 's3', 's2'],
  ] as const) {
    cluster.heal();
    cluster.partition([giver, taker], [away]);
    await cluster.runUntil(() => lastChange(cluster, taker, 'tea')?.data.stamp.site === 's2', {
      withinMs: cycles(60),
      what: `${taker} gets from ${giver} the deletion of "tea" that s2 made at ${againMs} ms`,
      cause: () => ({
        sentence: 's1 had a dormant certificate of an earlier deletion when it met s2',
        at: cluster
          .delivered(({ node, message }) => node === 's1' && message.kind === 'update')
          .at(-1),
        advice:
          'A certificate with a greater stamp replaces a dormant one, like any newer entry. Take it, and drop the old certificate with any timer or deadline that it has. Otherwise the old one removes the new one when you check its age.',
      }),
    });
  }
}

/** The certificate of s2 reaches s1 only after its time. */
async function hearLateOfALaterDeletion(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = await writeBetweenDeletions(subject, cycles(2.5));
  const at = await updateLate(cluster, 's2', 's1');
  if (at === undefined) return;
  connectOnly(cluster, 's1', 's3');
  await cluster.runUntil(() => lastChange(cluster, 's3', 'tea')?.data.stamp.site === 's2', {
    withinMs: cycles(60),
    what: 's1 cancels the item that s3 wrote between two deletions of "tea"',
    cause: () => ({
      sentence: `s1 had a dormant certificate of the first deletion. That of the second came at #${at.event}, after its time`,
      at,
      advice:
        'Compare the stamps before you look at the age. A late certificate replaces an older certificate, as it replaces an older item. Then its retention sites keep it dormant, and an old item awakens it.',
    }),
  });
}

function expectLastDeletion(cluster: Replicas, what: string, advice: string): void {
  const { stamp } = cluster.need(winners(cluster).get('tea'), 'no site has answered a deletion');
  for (const node of cluster.nodes) {
    const last = lastChange(cluster, node, 'tea');
    const came = cluster.delivered(
      (act) =>
        act.node === node &&
        act.message.kind === 'update' &&
        act.message.entries.some((entry) => compareStamps(entry.stamp, stamp) === 0),
    )[0];
    // A site without any change of the key has never had an entry for it.
    cluster.expect(
      last !== undefined || came === undefined,
      `${what}. ${node} had no entry for "tea", got the certificate ${stampText(stamp)}, and has not output a change`,
      came,
      `Take a certificate and output 'changed' with the value null, also if you have no item to cancel. ${advice}`,
    );
    cluster.expect(
      last !== undefined && compareStamps(last.data.stamp, stamp) === 0,
      `${what}. Three cycles later, ${node} has not output the change with the greater stamp, ${stampText(stamp)}`,
      cluster.delivered((act) => act.node === node && act.message.kind === 'update')[0] ??
        cluster.operations.at(-1),
      advice,
    );
  }
}
