// Part B: a death certificate at the ends of its life.

import { explained, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, compareStamps, CYCLE_MS, DORMANT_MS } from '../../given.ts';
import { forgottenEarly } from '../causes/certificates.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import {
  changes,
  dropContactsOf,
  lastChange,
  read,
  remove,
  replicas,
  resolveBy,
} from '../replicas.ts';
import { stampOf, text, write, type Replicas } from '../replicas.ts';
import { readADormantKey } from './dormant-reads.ts';
import { enoughSitesRetainIt } from './retention-sites.ts';
import { cycles } from '../sites.ts';
import { delay, pair } from './pairs.ts';
import { deleteTwice } from './two-deletions.ts';

const DORMANT = { work: 'demers-1987', section: 'Dormant Death Certificates' };

/** All sites have "tea", and no contact is under way. In a group of up to three, all retain each certificate. */
async function allHaveTea(
  subject: Subject<AntiEntropy>,
  count: number,
  seed: number,
): Promise<Replicas> {
  const cluster = replicas(subject, count, { seed, invariants: RULES_OF_REPLICAS });
  cluster.request('s1', write('tea', 'green'));
  await cluster.runUntil(() => changes(cluster).length === count, {
    withinMs: cycles(25),
    what: `all ${count} sites have "tea"`,
  });
  await cluster.runFor(CYCLE_MS / 2);
  return cluster;
}

function hasDeleted(cluster: Replicas, node: NodeId): boolean {
  return lastChange(cluster, node, 'tea')?.data.value === null;
}

const ENDS = [
  { endMs: ACTIVE_MS, when: 'after its time' },
  { endMs: ACTIVE_MS + DORMANT_MS, when: 'when even its dormant time was over' },
] as const;

const lateCertificateCancels = labTest<AntiEntropy>({
  id: 'B15',
  title: 'a certificate that arrives after its time still cancels an older item',
  reading: DORMANT,
  guide:
    'First take the certificate in the place of the older item, like any newer entry, however late it is. Then look whether its time is over, and put it aside. A wanted key may have no entry any more: leave it out of your answer.',
  run: async (subject, { seed }) => {
    for (const end of ENDS) await cancelLate(await allHaveTea(subject, 2, seed), end);
    await wantADormantCertificate(pair(subject));
  },
});

async function cancelLate(
  cluster: Replicas,
  { endMs, when }: (typeof ENDS)[number],
): Promise<void> {
  const atMs = cluster.nowMs;
  const byMs = endMs + cycles(2);
  cluster.inject({ kind: 'rule', atMs, from: 's1', message: 'update', verdict: 'delay', byMs });
  cluster.request('s1', remove('tea'));
  await cluster.runFor(cycles(1));
  // Without further contacts, no old copy can awaken the certificate.
  for (const node of cluster.nodes) dropContactsOf(cluster, node);
  await cluster.runFor(byMs + cycles(1));
  const late = cluster.need(
    cluster.delivered((act) => act.atMs > atMs + byMs && act.message.kind === 'update')[0],
    's1 deleted "tea", and did not send s2 the certificate in the next cycle',
  );
  const value = await read(cluster, 's2', 'tea');
  cluster.expect(
    value === null,
    `the certificate of "tea" came to s2 ${when}, and s2 still finds ${text(value)}`,
    late,
  );
  cluster.expect(
    hasDeleted(cluster, 's2'),
    `the certificate of "tea" came to s2 ${when}. s2 finds nothing now, and did not output that change`,
    late,
    "A late certificate that cancels an item changes the version of its key, like any newer entry. Call output('changed', …) before you put the certificate aside.",
  );
}

/** s2 wants a certificate between two items, and s1 hears that when the certificate is dormant. The invariants check what s1 answers. */
async function wantADormantCertificate(cluster: Replicas): Promise<void> {
  delay(cluster, { message: 'update', from: 's2', forMs: cycles(1.5) }, ACTIVE_MS + cycles(2));
  for (const request of [write('milk', 'cold'), remove('tea'), write('wine', 'red')]) {
    cluster.request('s1', request, { atMs: cycles(0.5) });
  }
  await cluster.runFor(ACTIVE_MS + cycles(4));
}

const pushedItemAwakens = labTest<AntiEntropy>({
  id: 'B16',
  title: 'an old item that is pushed awakens a certificate, until DORMANT_MS are over',
  reading: DORMANT,
  guide:
    'A retention site keeps a certificate until ACTIVE_MS + DORMANT_MS after its activation. Compare each item of an update with your dormant certificates: an older one awakens its certificate.',
  run: async (subject, { seed }) => {
    const cluster = await allHaveTea(subject, 2, seed);
    resolveBy(cluster, 'push');
    cluster.partition(['s1'], ['s2']);
    cluster.request('s1', remove('tea'));
    await cluster.runFor(ACTIVE_MS + DORMANT_MS - cycles(6));
    cluster.heal();
    // s1 sees no digest of s2, so only the item itself can awaken the certificate.
    dropContactsOf(cluster, 's1');
    await cluster.runUntil(() => cluster.outputs('awakened').length > 0, {
      withinMs: cycles(3),
      what: 'the old copy of "tea" that s2 pushes awakens the dormant certificate of s1',
      cause: () => {
        const at = cluster.delivered(({ message }) => message.kind === 'update').at(-1);
        if (at?.node !== 's1') return undefined;
        return { sentence: 's1 got the old item, and did not output awakened', at };
      },
    });
    await outliveAnOlderCertificate(await allHaveTea(subject, 2, seed));
    await readADormantKey(subject);
  },
});

async function outliveAnOlderCertificate(cluster: Replicas): Promise<void> {
  cluster.partition(['s1'], ['s2']);
  cluster.request('s1', remove('milk'));
  await cluster.runFor(cycles(12));
  const deleted = cluster.request('s1', remove('tea'));
  await cluster.runFor(ACTIVE_MS + DORMANT_MS - cycles(6));
  cluster.heal();
  await cluster.runFor(cycles(4));
  cluster.expect(
    cluster.outputs('awakened').length > 0,
    's1 deleted "milk", and "tea" 12 cycles later. When only the time of the first certificate was over, the old copy of "tea" at s2 did not awaken the second',
    deleted,
    'Each certificate has its own time. Forget only those whose time is over.',
  );
}

const laterDeletionWins = labTest<AntiEntropy>({
  id: 'B17',
  title: 'of two certificates the one with the greater stamp wins, whichever was activated later',
  reading: { work: 'demers-1987', section: 'Anti-Entropy with Dormant Death Certificates' },
  guide:
    'Compare the stamps first, also between two certificates. The activation timestamps decide only if the stamps are equal.',
  run: async (subject, { seed }) => {
    const cluster = await allHaveTea(subject, 3, seed);
    cluster.partition(['s1'], ['s2'], ['s3']);
    cluster.request('s1', remove('tea'));
    await cluster.runFor(ACTIVE_MS + cycles(2));
    const deleted = cluster.request('s2', remove('tea'));
    await cluster.runFor(1);
    const stamp = stampOf(cluster, deleted);
    cluster.heal();
    cluster.partition(['s1', 's3'], ['s2']);
    await cluster.runUntil(() => hasDeleted(cluster, 's3'), {
      withinMs: ACTIVE_MS,
      what: 'the dormant certificate of s1 cancels the old copy of "tea" that s3 has',
    });
    cluster.heal();
    const lacksIt = (node: NodeId): boolean =>
      compareStamps(lastChange(cluster, node, 'tea')?.data.stamp ?? stamp, stamp) !== 0;
    await cluster.runUntil(() => !cluster.nodes.some(lacksIt), {
      withinMs: ACTIVE_MS,
      what: `all sites have the later deletion of "tea", which s2 made at ${stamp.time} ms`,
      cause: () => {
        const node = cluster.nodes.find(lacksIt);
        const at = cluster.delivered((act) => act.node === node && act.message.kind === 'update');
        return {
          sentence: `the last change that ${node} has output is the earlier deletion`,
          at: at.at(-1),
          advice:
            'Compare the stamps first, also between two certificates: the activation timestamps decide only if the stamps are equal. A certificate with another stamp is another version, so output that change, although the value stays null. If the later certificate never came, check that your checksum covers active certificates.',
        };
      },
    });
    await deleteTwice(subject);
  },
});

const DELETIONS = 60;

const retentionSitesAreDrawn = labTest<AntiEntropy>({
  id: 'B18',
  title: 'each certificate has retention sites of its own',
  reading: DORMANT,
  guide:
    'Draw the other retention sites anew for each deletion: sample(this.random, this.peers, RETENTION_SITES - 1). Otherwise a few sites store all certificates.',
  run: async (subject, { seed }) => {
    const keys = Array.from({ length: DELETIONS }, (_, number) => `k${number}`);
    await drawRetentionSites(subject, seed, keys, `${DELETIONS} keys`);
    await drawRetentionSites(
      subject,
      seed,
      keys.map(() => 'tea'),
      `the same key ${DELETIONS} times`,
    );
  },
});

async function drawRetentionSites(
  subject: Subject<AntiEntropy>,
  seed: number,
  keys: readonly string[],
  what: string,
): Promise<void> {
  const cluster = replicas(subject, 8, {
    seed,
    invariants: [...RULES_OF_REPLICAS, enoughSitesRetainIt],
  });
  for (const key of keys) cluster.request('s1', remove(key));
  await cluster.runFor(1);
  const drawn = cluster.operations.map((operation) => {
    stampOf(cluster, operation);
    const { response } = operation;
    return response?.kind === 'deleted' ? response.retainedBy.toSorted().join(', ') : '';
  });
  // There are 21 pairs of peers. Sixty draws give the same pair with a probability of 21 to the power of -59.
  cluster.expect(
    new Set(drawn).size > 1,
    `s1 deleted ${what}, and the same sites retain all certificates: ${drawn[0] || 'none'}`,
    cluster.operations.at(-1),
  );
}

export const certificates: readonly LabTest[] = [
  lateCertificateCancels,
  ...explained([pushedItemAwakens], forgottenEarly),
  laterDeletionWins,
  retentionSitesAreDrawn,
];
