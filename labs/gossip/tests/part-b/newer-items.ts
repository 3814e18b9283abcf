// Part B: newer items come to a site whose certificates are dormant.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, compareStamps, DORMANT_MS } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import {
  lastChange,
  read,
  remove,
  replicas,
  resolveBy,
  stampOf,
  stampText,
  text,
  write,
  type Replicas,
} from '../replicas.ts';
import { cycles } from '../sites.ts';

const DELETED_MS = 500;
/** The two stamps of "salt" differ only in their sites. */
const WRITTEN_MS = { tea: 600, salt: DELETED_MS };

export const newerItems = labTest<AntiEntropy>({
  id: 'B26',
  title: 'a newer item replaces a dormant certificate, in each direction and for good',
  reading: { work: 'demers-1987', section: 'Dormant Death Certificates' },
  guide:
    'First make B2 pass. Compare a version with your dormant certificate by compareStamps. If the version is newer, want it when a digest shows it, and take it when an update brings it.',
  run: async (subject, { seed }) => {
    for (const direction of ['pull', 'push'] as const) {
      const cluster = replicas(subject, 2, { seed, invariants: RULES_OF_REPLICAS });
      cluster.partition(['s1'], ['s2']);
      resolveBy(cluster, direction);
      const changes = Object.entries(WRITTEN_MS).map(([key, atMs]) => ({
        key,
        deleted: cluster.request('s1', remove(key), { atMs: DELETED_MS }),
        written: cluster.request('s2', write(key, 'new'), { atMs }),
      }));
      await cluster.runFor(ACTIVE_MS + cycles(2.5));
      cluster.heal();
      await cluster.runFor(cycles(3));
      for (const { key, deleted, written } of changes) {
        const [item, certificate] = [stampOf(cluster, written), stampOf(cluster, deleted)];
        if (compareStamps(item, certificate) < 0) continue;
        const value = await read(cluster, 's1', key);
        const kind = direction === 'pull' ? 'digest' : 'update';
        cluster.expect(
          value === 'new',
          `s1 deleted "${key}" with the stamp ${stampText(certificate)}, and s2 wrote it with the greater stamp ${stampText(item)}. They met when the certificate was dormant. After three cycles of ${direction}, s1 finds ${text(value)}`,
          cluster.delivered(({ node, message }) => node === 's1' && message.kind === kind).at(-1),
        );
      }
      await outliveTheCertificate(cluster);
    }
  },
});

/** s1 is alone, so no contact can bring back an item that it loses. */
async function outliveTheCertificate(cluster: Replicas): Promise<void> {
  cluster.partition(['s1'], ['s2']);
  const taken = lastChange(cluster, 's1', 'tea');
  await cluster.runFor(DORMANT_MS);
  const value = await read(cluster, 's1', 'tea');
  cluster.expect(
    value === 'new',
    `s1 took a newer item for "tea" while its certificate was dormant. Now the time of that certificate is over, and s1 finds ${text(value)}`,
    taken,
    'When an item replaces a certificate, drop the certificate, with any timer or deadline that it has. Its end must not remove the item.',
  );
}
