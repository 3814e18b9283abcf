// Part B: the direction of a contact between two sites with different settings.

import { labTest, type SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import type { Direction } from '../../given.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import {
  dropContactsOf,
  lastChange,
  read,
  remove,
  replicas,
  resolveBy,
  text,
  write,
  type Replicas,
} from '../replicas.ts';
import { cycles } from '../sites.ts';
import { whyNoUpdate } from '../causes/stalled-contact.ts';
import { pair } from './pairs.ts';

export const theCallerDecides = labTest<AntiEntropy>({
  id: 'B14',
  title: 'the site that begins a contact decides its direction',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' },
  guide:
    'A digest repeats the direction of the compare that it answers. Your own direction counts only for the contacts that you begin.',
  run: async (subject) => {
    for (const [direction, other] of [
      ['push', 'pull'],
      ['pull', 'push'],
    ] as const) {
      const cluster = replicas(subject, 2, { invariants: RULES_OF_REPLICAS });
      dropContactsOf(cluster, 's2');
      cluster.request('s1', { kind: 'resolve', direction });
      cluster.request('s2', { kind: 'resolve', direction: other });
      const [giver, taker] = direction === 'push' ? ['s1', 's2'] : ['s2', 's1'];
      cluster.request(giver, write('tea', 'green'));
      cluster.request(taker, remove('milk'));
      await cluster.runFor(cycles(3));
      const value = await read(cluster, taker, 'tea');
      const stop = whyNoUpdate(cluster, direction);
      cluster.expect(
        value === 'green',
        `s1 resolves by ${direction} and s2 by ${other}. Only s1 begins contacts: after two of them ${taker} finds ${text(value)} for "tea", not "green"${stop === undefined ? '' : `. ${stop.sentence}`}`,
        stop?.at ?? cluster.delivered(({ message }) => message.kind === 'update').at(-1),
        stop?.advice,
      );
      const against = lastChange(cluster, giver, 'milk');
      cluster.expect(
        against === undefined,
        `only s1 begins contacts, and it resolves by ${direction}. Still the certificate of "milk" went from ${taker} to ${giver}`,
        against,
        'A certificate goes only in the direction of the contact, like an item. Give no entry in a pull, and want none in a push.',
      );
      const { at, asked } = lastCompare(cluster, 's2');
      cluster.expect(
        asked === undefined || asked === other,
        `s2 was told to resolve by ${other}. It answered the contacts of s1, which resolves by ${direction}, and then began a contact with the direction ${asked}`,
        at,
        "Only the request 'resolve' changes your direction. The direction of a compare counts for that contact alone: put it into the digest, and do not store it.",
      );
    }
    await changeTheDirection(pair(subject));
  },
});

async function changeTheDirection(cluster: Replicas): Promise<void> {
  await cluster.runFor(cycles(0.5));
  for (const told of [undefined, 'pull', 'push', 'push-pull'] as const) {
    if (told !== undefined) resolveBy(cluster, told);
    const toldMs = cluster.nowMs;
    await cluster.runFor(cycles(1));
    const { at, asked } = lastCompare(cluster, 's1');
    cluster.expect(
      at === undefined || at.atMs >= toldMs || asked === (told ?? 'push-pull'),
      `s1 was told to resolve by ${told}, and began no contact in the next cycle`,
      cluster.acts.findLast((act) => act.kind === 'timer' && act.node === 's1'),
      'Send compare to one peer in each cycle, in each direction, also if your database is empty. The digest that answers it may awaken a dormant certificate.',
    );
    cluster.expect(
      asked === undefined || asked === (told ?? 'push-pull'),
      `s1 was ${told === undefined ? 'told no direction' : `last told to resolve by ${told}`}, and began a contact with the direction ${asked}`,
      at,
      "A site begins with push-pull. Each request 'resolve' replaces its direction, and each compare carries the present one.",
    );
  }
}

function lastCompare(
  cluster: Replicas,
  site: NodeId,
): { at?: SentAct<AntiEntropy>; asked?: Direction } {
  const at = cluster
    .sent(({ node, message }) => node === site && message.kind === 'compare')
    .at(-1);
  return at?.message.kind === 'compare' ? { at, asked: at.message.direction } : {};
}
