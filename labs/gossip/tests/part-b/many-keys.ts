// Part B: sites with many items, and retention sites with many certificates.

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, compareStamps, CYCLE_MS } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { changes, lastChange, read, remove, replicas, resolveBy } from '../replicas.ts';
import { stampOf, text, write, type Replicas } from '../replicas.ts';
import { enoughSitesRetainIt } from './retention-sites.ts';
import { PUNCTUATED } from '../several-parts/punctuated.ts';
import { cycles, names } from '../sites.ts';
import { expectUnchangedCertificates } from './unchanged-certificates.ts';
import { awakenOddKeys, pullALargeCopy } from './unusual-keys.ts';
import { loseMessages, overtakeAnItem } from './missed-items.ts';

const DORMANT = { work: 'demers-1987', section: 'Dormant Death Certificates' };

function numberedKeys(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `k${index + 1}`);
}

const ITEMS = new Map([
  ['', 'of the empty key'],
  ['constructor', 'a builder'],
  ['__proto__', 'a model'],
  ['milk tea', 'of a key that begins with the next'],
  ['milk', ''],
  [PUNCTUATED, PUNCTUATED],
  ...numberedKeys(130).map((key) => [key, `value of ${key}`] as const),
]);

const everyItemSpreads = labTest<AntiEntropy>({
  id: 'B19',
  title: 'every item spreads, however many there are and whatever their keys and values',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' },
  guide:
    'A digest lists all entries. Any text may be a key or a value, the empty text too. Keep entries in a Map: a plain object already has keys such as "constructor". Look each entry up by its whole key, and do not join keys into one text.',
  run: async (subject, { seed }) => {
    for (const direction of ['push', 'pull'] as const) {
      const cluster = replicas(subject, 2, { seed, invariants: RULES_OF_REPLICAS });
      resolveBy(cluster, direction);
      const writes = [...ITEMS].map(([key, value]) => cluster.request('s1', write(key, value)));
      await cluster.runFor(1);
      for (const operation of writes) stampOf(cluster, operation);
      const keys = [...ITEMS.keys()];
      const isMissing = (key: string): boolean => lastChange(cluster, 's2', key) === undefined;
      await cluster.runUntil(() => !keys.some(isMissing), {
        withinMs: cycles(30),
        what: `both sites ${direction}, and s2 has all ${ITEMS.size} items of s1`,
        cause: () => {
          const missing = keys.filter(isMissing);
          const [key = ''] = missing;
          return {
            sentence: `s2 lacks ${missing.length} of them, first "${key}", whose value is ${text(ITEMS.get(key) ?? null)}`,
            at: changes(cluster).at(-1),
          };
        },
      });
      for (const [key, expected] of ITEMS) {
        const value = await read(cluster, 's2', key);
        cluster.expect(
          value === expected,
          `s2 finds ${text(value)} for "${key}", not "${expected}"`,
          cluster.operations.at(-1),
        );
      }
      await writeTheSameValue(cluster);
    }
    for (const direction of ['push', 'pull'] as const) {
      await loseMessages(subject, direction);
      await overtakeAnItem(subject, direction);
    }
    await pullALargeCopy(subject);
  },
});

async function writeTheSameValue(cluster: Replicas): Promise<void> {
  const again = cluster.request('s1', write('k1', 'value of k1'));
  await cluster.runFor(cycles(5));
  const stamp = stampOf(cluster, again);
  const held = lastChange(cluster, 's2', 'k1');
  cluster.expect(
    held !== undefined && compareStamps(held.data.stamp, stamp) === 0,
    `s1 wrote "k1" again with the same value, under the stamp (${stamp.time}, ${stamp.site}). Five cycles later s2 has not output that version`,
    cluster.delivered(
      ({ node, atMs, message }) =>
        node === 's2' && atMs > again.invokedAtMs && message.kind === 'update',
    )[0] ?? again,
    "A greater stamp makes a new version, also if the value is the same. Keep it, or the checksums differ for ever, and call output('changed', …) for it.",
  );
}

/** A site that is cut off writes these keys. Then s1 deletes them, although no other site has the items. */
async function deleteUnseen(
  cluster: Replicas,
  away: NodeId,
  keys: readonly string[],
): Promise<void> {
  cluster.partition(
    [away],
    cluster.nodes.filter((node) => node !== away),
  );
  for (const key of keys) cluster.request(away, write(key, 'old'));
  await cluster.runFor(CYCLE_MS / 2);
  const deletions = keys.map((key) => cluster.request('s1', remove(key)));
  await cluster.runFor(1);
  for (const operation of deletions) stampOf(cluster, operation);
}

function stillAlive(cluster: Replicas, node: NodeId, keys: readonly string[]): string[] {
  return keys.filter((key) => lastChange(cluster, node, key)?.data.value !== null);
}

const WAYS = [
  { direction: 'push', delayMs: 0, keys: numberedKeys(3) },
  { direction: 'pull', delayMs: 0, keys: numberedKeys(3) },
  { direction: 'push', delayMs: ACTIVE_MS + cycles(1), keys: numberedKeys(3) },
  { direction: 'push-pull', delayMs: 0, keys: numberedKeys(20) },
] as const;

const certificatesWithoutItems = labTest<AntiEntropy>({
  id: 'B20',
  title: 'a retention site keeps each certificate, also if it never had the item',
  reading: DORMANT,
  guide:
    'Ask for a certificate and keep it like any other entry, also if you have no item to cancel: the item may come later. A retention site keeps each of its certificates until DORMANT_MS are over, also one that arrives after ACTIVE_MS. An old item awakens it, as in B6.',
  run: async (subject, { seed }) => {
    for (const { direction, delayMs, keys } of WAYS) {
      // In a group of three, all sites retain each certificate.
      const cluster = replicas(subject, 3, {
        seed,
        invariants: [...RULES_OF_REPLICAS, enoughSitesRetainIt],
      });
      resolveBy(cluster, direction);
      if (delayMs > 0) {
        const late = { from: 's1', message: 'update', verdict: 'delay', byMs: delayMs } as const;
        cluster.inject({ kind: 'rule', atMs: 0, ...late });
      }
      await deleteUnseen(cluster, 's3', keys);
      await cluster.runFor(ACTIVE_MS + delayMs + cycles(2));
      const [caller, partner] = direction === 'pull' ? ['s2', 's1'] : ['s1', 's2'];
      const contacts = cluster.sent(
        ({ node, message, atMs }) =>
          node === caller && message.kind === 'compare' && atMs < ACTIVE_MS,
      );
      cluster.expect(
        contacts.length > 0,
        `${caller} has begun no contact`,
        undefined,
        'First make B2 pass.',
      );
      // Once in 2^19 runs, the caller draws s3 in every cycle. Then s2 cannot have the certificates.
      if (!contacts.some(({ to }) => to === partner)) continue;
      cluster.heal();
      cluster.partition(['s1'], ['s2', 's3']);
      await cluster.runUntil(() => stillAlive(cluster, 's3', keys).length === 0, {
        withinMs: cycles(90),
        what: `all sites ${direction}, and the ${keys.length} certificates that s2 retains cancel the old items of s3`,
        cause: () => {
          const [key] = stillAlive(cluster, 's3', keys);
          const at = cluster
            .delivered(
              ({ node, message }) =>
                node === 's2' &&
                message.kind === 'update' &&
                message.entries.some((entry) => entry.key === key && entry.kind !== 'item'),
            )
            .at(0);
          const sentence =
            at === undefined
              ? `s2 had no item for "${key}", and never got its certificate from s1`
              : `s2 got the certificate of "${key}" at ${at.atMs} ms, and s3 still has the item`;
          return { sentence, at: at ?? changes(cluster).findLast(({ data }) => data.key === key) };
        },
      });
    }
    await awakenOddKeys(subject);
  },
});

const retentionSitesStay = labTest<AntiEntropy>({
  id: 'B21',
  title: 'a certificate keeps its retention sites when it awakens',
  reading: { work: 'demers-1987', section: 'Anti-Entropy with Dormant Death Certificates' },
  guide:
    'When a certificate awakens, set only its activation timestamp. Its stamp and its retention sites stay the same.',
  run: async (subject, { seed }) => {
    const keys = numberedKeys(6);
    const cluster = replicas(subject, 6, { seed, invariants: RULES_OF_REPLICAS });
    await deleteUnseen(cluster, 's2', keys);
    await cluster.runFor(ACTIVE_MS + cycles(2));
    cluster.heal();
    cluster.partition(['s1', 's2'], names(6).slice(2));
    await cluster.runUntil(() => stillAlive(cluster, 's2', keys).length === 0, {
      withinMs: cycles(150),
      what: 'the dormant certificates of s1 cancel the old items of s2',
      cause: () => ({
        sentence: `s2 still has "${stillAlive(cluster, 's2', keys)[0]}"`,
        at: changes(cluster).at(-1),
        advice: 'First make B6 and B20 pass.',
      }),
    });
    expectUnchangedCertificates(cluster);
  },
});

export const manyKeys: readonly LabTest[] = [
  everyItemSpreads,
  certificatesWithoutItems,
  retentionSitesStay,
];
