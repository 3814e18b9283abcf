// Part B: several sites choose the same partner in one cycle.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { AntiEntropy } from '../../contract.ts';
import { RULES_OF_REPLICAS } from '../replica-rules.ts';
import { lastChange, replicas, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { mixAnUpdate } from './mixed-update.ts';
import { exchangeInOneContact } from './one-contact.ts';

/** All of so many sites draw different partners less than once in ten million runs. */
const SITES = 20;

const keyOf = (site: NodeId): string => `key of ${site}`;

export const manyCallers = labTest<AntiEntropy>({
  id: 'B37',
  title: 'a site completes every contact, however many it has in one cycle',
  reading: { work: 'demers-1987', section: 'Basic Techniques: Anti-entropy' },
  guide:
    'First make B2 pass. A site has several contacts at the same time: its own, and those that others begin. Answer each message by itself, and send the answer to its sender.',
  run: async (subject, { seed }) => {
    const cluster = replicas(subject, SITES, { seed, invariants: RULES_OF_REPLICAS });
    for (const site of cluster.nodes) {
      cluster.request(site, write(keyOf(site), 'tea'), { atMs: cycles(0.5) });
    }
    await cluster.runFor(cycles(1.75));
    const contacts = cluster.delivered(
      ({ atMs, message }) =>
        message.kind === 'compare' && atMs > cycles(0.75) && atMs < cycles(1.5),
    );
    cluster.expect(
      contacts.length > 0,
      'no site has begun a contact in cycle 1',
      cluster.operations[0],
      'First make B2 pass.',
    );
    for (const contact of contacts) {
      const { from, node } = contact;
      const callers = contacts.filter((one) => one.node === node).map((one) => one.from);
      const isAnswered = cluster
        .sent(({ message }) => message.kind === 'digest')
        .some((act) => act.node === node && act.to === from);
      for (const [taker, giver] of [
        [from, node],
        [node, from],
      ] as const) {
        cluster.expect(
          lastChange(cluster, taker, keyOf(giver)) !== undefined,
          `each site wrote a key of its own. Then ${from} began a contact with ${node}, and after it ${taker} has not output the item of ${giver}. In that cycle ${node} got a checksum from ${callers.join(' and from ')}${isAnswered ? '' : `, and sent ${from} no digest`}`,
          contact,
        );
      }
    }
    await mixAnUpdate(subject);
    await exchangeInOneContact(subject);
  },
});
