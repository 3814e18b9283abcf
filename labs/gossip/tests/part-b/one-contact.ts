// Part B: one contact in push-pull makes two copies equal, whichever kinds of entries go each way.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { dropContactsOf, lastChange, remove, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';

/** Each site may have nothing new, an item, a certificate, or both. */
const NEWS = [[], ['item'], ['certificate'], ['item', 'certificate']] as const;

export async function exchangeInOneContact(subject: Subject<AntiEntropy>): Promise<void> {
  for (const ofCaller of NEWS) {
    for (const ofPartner of NEWS) {
      const cluster = pair(subject);
      dropContactsOf(cluster, 's2');
      const news = [
        ...ofCaller.map((kind) => ({ kind, giver: 's1', taker: 's2' })),
        ...ofPartner.map((kind) => ({ kind, giver: 's2', taker: 's1' })),
      ].map((one) => ({ ...one, key: `${one.kind} of ${one.giver}` }));
      for (const { kind, giver, key } of news) {
        const request = kind === 'item' ? write(key, 'tea') : remove(key);
        cluster.request(giver, request, { atMs: cycles(0.5) });
      }
      await cluster.runFor(cycles(1.75));
      for (const { giver, taker, key } of news) {
        const last = cluster.delivered().at(-1);
        cluster.expect(
          lastChange(cluster, taker, key) !== undefined,
          `s1 began a contact in push-pull, with ${listOf(ofCaller)} to give and ${listOf(ofPartner)} to get. After it, ${taker} has not output the ${key}`,
          last,
          giver === 's1'
            ? 'Give each newer entry, whether it is an item or a certificate, and whether you want keys or not. The partner takes each of them.'
            : 'Want each key of which the digest has a newer version, also if you have nothing to give. The partner answers with the entry of each wanted key, a certificate too, whatever else the update brings.',
        );
      }
    }
  }
}

function listOf(kinds: (typeof NEWS)[number]): string {
  return kinds.map((kind) => `one ${kind}`).join(' and ') || 'nothing';
}
