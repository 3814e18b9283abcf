// Part B: the direction of a contact between two sites with different settings.

import { labTest } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { dropContactsOf, read, replicas, text, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { whyNoUpdate } from '../causes/stalled-contact.ts';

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
      await cluster.runFor(cycles(3));
      const value = await read(cluster, taker, 'tea');
      const stop = whyNoUpdate(cluster, direction);
      cluster.expect(
        value === 'green',
        `s1 resolves by ${direction} and s2 by ${other}. Only s1 begins contacts: after two of them ${taker} finds ${text(value)} for "tea", not "green"${stop === undefined ? '' : `. ${stop.sentence}`}`,
        stop?.at ?? cluster.delivered(({ message }) => message.kind === 'update').at(-1),
        stop?.advice,
      );
    }
  },
});
