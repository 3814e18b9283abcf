// Part B: the time of some dormant certificates ends while their site retains a younger one.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, DORMANT_MS } from '../../given.ts';
import { remove, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';

// A plain object lists such keys by their number, so the younger certificate stands between the older ones.
const OLDER = ['1', '3'];
const YOUNGER = '2';
const DELETED_MS = cycles(0.5);
const END_MS = DELETED_MS + ACTIVE_MS + DORMANT_MS;

export async function forgetBesideAYoungerCertificate(
  subject: Subject<AntiEntropy>,
): Promise<void> {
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
    'Each certificate ends at its own time. In each cycle, check the age of every dormant certificate: do not stop at a young one. One timer for all is not enough if each new certificate sets it anew.',
  );
}
