// Part B: one message brings several items to a site with dormant certificates.

import { labTest, type Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, compareStamps } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import {
  dropContactsOf,
  remove,
  replicas,
  resolveBy,
  stampOf,
  stampText,
  write,
} from '../replicas.ts';
import { cycles } from '../sites.ts';

/**
 * When s1 writes each key, and when s2 deletes it. Live items stand before, between and after the old ones. There are more old
 * items than contacts, so one awakening for each message is not enough.
 */
const KEYS = [
  { key: 'bread', writtenMs: 100, deletedMs: undefined },
  { key: 'cake', writtenMs: 200, deletedMs: 250 },
  { key: 'figs', writtenMs: 350, deletedMs: 300 },
  { key: 'milk', writtenMs: 400, deletedMs: 450 },
  { key: 'oats', writtenMs: 460, deletedMs: 470 },
  { key: 'rice', writtenMs: 480, deletedMs: 490 },
  { key: 'salt', writtenMs: 500, deletedMs: 500 },
  { key: 'tea', writtenMs: 600, deletedMs: undefined },
] as const;

/** The ways by which the items of s1 come to s2, and the site that must begin no contact. */
const WAYS = [
  { direction: 'pull', silent: 's1', kind: 'digest' },
  { direction: 'push', silent: 's2', kind: 'update' },
  { direction: 'push', silent: 's1', kind: 'digest' },
] as const;

export const eachOldItemAwakens = labTest<AntiEntropy>({
  id: 'B23',
  title: 'each old item of a message awakens its certificate, also if only the sites differ',
  reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
  guide:
    'Look for a dormant certificate for every version of a digest and every item of an update, in each direction: do not leave the loop early. Compare with compareStamps: at equal times the site decides.',
  run: async (subject, { seed }) => {
    for (const way of WAYS) await bringItems(subject, seed, way);
  },
});

async function bringItems(
  subject: Subject<AntiEntropy>,
  seed: number,
  { direction, silent, kind }: (typeof WAYS)[number],
): Promise<void> {
  const cluster = replicas(subject, 2, { seed, invariants: RULES_OF_REPLICAS });
  cluster.partition(['s1'], ['s2']);
  resolveBy(cluster, direction);
  const changes = KEYS.flatMap(({ key, writtenMs, deletedMs }) => {
    const written = cluster.request('s1', write(key, 'old'), { atMs: writtenMs });
    if (deletedMs === undefined) return [];
    return [{ key, written, deleted: cluster.request('s2', remove(key), { atMs: deletedMs }) }];
  });
  await cluster.runFor(ACTIVE_MS + cycles(2.5));
  cluster.heal();
  dropContactsOf(cluster, silent);
  await cluster.runFor(cycles(3));
  for (const { key, written, deleted } of changes) {
    const [item, certificate] = [stampOf(cluster, written), stampOf(cluster, deleted)];
    if (compareStamps(item, certificate) > 0) continue;
    const came = cluster.need(
      cluster.delivered(({ node, message }) => node === 's2' && message.kind === kind).at(-1),
      `both sites ${direction}, their databases differ, and in three cycles s2 got no ${kind}`,
      undefined,
      'First make B2 pass.',
    );
    cluster.expect(
      cluster.outputs('awakened').some(({ data }) => data.key === key),
      `in a ${direction}, the ${kind} of s1 has "${key}" with the stamp ${stampText(item)}. s2 retains a dormant certificate with the greater stamp ${stampText(certificate)}, and did not awaken it`,
      came,
    );
  }
}
