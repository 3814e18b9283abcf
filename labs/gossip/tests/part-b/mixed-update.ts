// Part B: an update has entries that its receiver no longer needs, among new ones.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { changes, resolveBy, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay, drop, pair } from './pairs.ts';

/** In the order of writing and in that of the alphabet, forwards and backwards, a new key follows each needless one. */
const NEW_KEYS = ['bread', 'water'] as const;

/** While an update is under way, s2 gets "milk" by an earlier update, and writes "tea" itself. */
export async function mixAnUpdate(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  resolveBy(cluster, 'push');
  drop(cluster, { message: 'compare', from: 's2', forMs: cycles(4) });
  delay(cluster, { message: 'update', from: 's1', forMs: cycles(4) }, cycles(1.2));
  cluster.request('s1', write('milk', 'cold'), { atMs: cycles(0.5) });
  for (const key of [NEW_KEYS[0], 'tea', NEW_KEYS[1]]) {
    cluster.request('s1', write(key, 'fresh'), { atMs: cycles(1.5) });
  }
  cluster.request('s2', write('tea', 'black'), { atMs: cycles(2.5) });
  await cluster.runFor(cycles(4));
  for (const key of NEW_KEYS) {
    const [update] = cluster.delivered(
      ({ node, message }) =>
        node === 's2' &&
        message.kind === 'update' &&
        message.entries.some((one) => one.key === key),
    );
    cluster.expect(
      update === undefined ||
        changes(cluster).some(({ event, data }) => event === update.event && data.key === key),
      `s2 got "${key}" in an update, and did not output that item. The update was late, and s2 no longer needed some of its entries`,
      update,
      'Compare each entry of an update by itself. If one is not newer than yours, go on with the next: do not leave the loop.',
    );
  }
}
