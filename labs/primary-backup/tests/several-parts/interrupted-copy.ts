// Parts B and C: a large state may travel in pieces, and it changes when only the first one has arrived.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { join, type Pair } from '../pair.ts';
import { cutOff, type Service } from '../service.ts';

/** More than 100, a likely size of a piece. No smaller size but 1 divides it. */
const KEYS = 103;

/** A server that backs off has sent the state again by then. */
const LONGEST_RETRY_MS = 600;

/** s2 gets its part and one message of s1. All further ones are lost. */
async function beginToCopy(pair: Pair, cluster: Service): Promise<void> {
  cluster.heal();
  // s2 may ignore a state until it knows of its part.
  const link = { from: 's1', to: 's2' };
  cluster.inject({ ...link, kind: 'link', atMs: cluster.nowMs, lossProbability: 1 });
  await pair.reach(cluster, 's1', 's2', `${pair.decider} hears s2 now`);
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.inject({ ...link, kind: 'rule', atMs: cluster.nowMs, nth: 1, verdict: 'deliver' });
  await cluster.runFor(LONGEST_RETRY_MS);
}

/** The copy goes on in the same view or chain, or begins again in a later one. */
export async function interruptACopy(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  for (const losesItsPart of [false, true]) {
    const cluster = await pair.begin(subject, 2);
    await done(cluster, 'c2', get('x1'));
    for (let at = 1; at <= KEYS; at++) await done(cluster, 'c1', put(`x${at}`, 'a'));
    await beginToCopy(pair, cluster);
    if (losesItsPart) {
      cutOff(cluster, 's2');
      await pair.reach(cluster, 's1', null, `${pair.decider} hears nothing from s2`);
    }
    const writes = [
      cluster.request('c1', append('x1', 'b')),
      cluster.request('c2', append(`x${KEYS}`, 'b')),
    ];
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.heal();
    await join(pair, cluster, 's1', 's2');
    for (const write of writes) await answerTo(cluster, write, ' once the network has healed');
    await done(cluster, 'c2', get('x1'), ': s2 had time to copy the state');
    await cluster.runFor(2 * PING_EVERY_MS);
    cluster.crash('s1');
    const later = losesItsPart ? ` in a later ${pair.decision}` : '';
    for (const { node, request } of writes) {
      await expectValue(
        cluster,
        node,
        request.key,
        'ab',
        `${node} appended b once, after losses had interrupted the copy of ${KEYS} keys to s2. Then s2 got the state${later}, and took over`,
        () =>
          'If the state travels in pieces, s2 needs all of them, also a shorter last one, and all have to show the state of one moment. ' +
          `Do not mix them with pieces of an earlier ${pair.decision}, or from before a write.`,
      );
    }
  }
}
