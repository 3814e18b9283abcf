// Part B: a later contact brings an item that the earlier ones did not.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import type { Direction } from '../../given.ts';
import { lastChange, resolveBy, write, type Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay, drop, pair } from './pairs.ts';

export async function loseMessages(
  subject: Subject<AntiEntropy>,
  direction: Direction,
): Promise<void> {
  for (const message of ['digest', 'update'] as const) {
    const cluster = pair(subject);
    resolveBy(cluster, direction);
    drop(cluster, { message, forMs: cycles(2.5) });
    cluster.request('s1', write('milk', 'cold'));
    await expectMilk(
      cluster,
      direction,
      `Each ${message} of the first two cycles was lost, and no message after that`,
      'Any message may be lost. Answer each checksum and each digest by what the two copies have now, also if you have sent or asked for the same before.',
    );
  }
}

/** While s2 asks for "tea", s1 writes "milk" and then "tea" again. The answer has only the latest write. */
export async function overtakeAnItem(
  subject: Subject<AntiEntropy>,
  direction: Direction,
): Promise<void> {
  const cluster = pair(subject);
  resolveBy(cluster, 'pull');
  delay(cluster, { message: 'update', from: 's2', forMs: cycles(1.5) }, cycles(0.5));
  cluster.request('s1', write('tea', 'green'), { atMs: cycles(0.5) });
  cluster.request('s1', write('milk', 'cold'), { atMs: cycles(1.2) });
  cluster.request('s1', write('tea', 'black'), { atMs: cycles(1.3) });
  await cluster.runFor(cycles(1.8));
  resolveBy(cluster, direction);
  await expectMilk(
    cluster,
    direction,
    's1 wrote "milk" and then "tea", while s2 was asking for "tea" alone',
    'Compare the versions key by key. A site that has a later change may still lack an earlier change of another key, even from the same site.',
  );
}

async function expectMilk(
  cluster: Replicas,
  direction: Direction,
  sentence: string,
  advice: string,
): Promise<void> {
  await cluster.runUntil(() => lastChange(cluster, 's2', 'milk') !== undefined, {
    withinMs: cycles(30),
    what: `both sites ${direction}, and s2 gets "milk" from s1`,
    cause: () => {
      const caller = direction === 'push' ? 's1' : 's2';
      const later = cluster.delivered(({ atMs }) => atMs > cycles(3));
      const at =
        later.find(({ node, message }) => node === caller && message.kind === 'digest') ??
        later.find(({ from }) => from === caller);
      return { sentence, at, advice };
    },
  });
}
