// Part B: the first contacts of two sites, if one has no entry, or if only their names decide between two stamps.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { compareStamps, type Direction } from '../../given.ts';
import { unansweredContacts } from '../causes/unanswered-contacts.ts';
import { whyLacking } from '../causes/stalled-contact.ts';
import { dropContactsOf, read, resolveBy, stampOf, stampText, text, write } from '../replicas.ts';
import { cycles, IN_STEP } from '../sites.ts';
import { pair } from './pairs.ts';

/** B4 begins with empty sites, too, but its run is too long to show at which step a contact stops. */
export async function fillAnEmptySite(
  subject: Subject<AntiEntropy>,
  direction: Direction,
): Promise<void> {
  const cluster = pair(subject);
  dropContactsOf(cluster, 's2');
  resolveBy(cluster, direction);
  const [giver, node] = direction === 'push' ? ['s1', 's2'] : ['s2', 's1'];
  cluster.request(giver, write('tea', 'green'));
  await cluster.runFor(cycles(2.5));
  const value = await read(cluster, node, 'tea');
  if (value === 'green') return;
  const cause = whyLacking(cluster, direction, { node, key: 'tea', value: 'green' });
  cluster.expect(
    false,
    `${direction}, and only s1 begins contacts. ${node} had no entry, and after two cycles it finds ${text(value)} for "tea", not "green"${cause === undefined ? '' : `. ${cause.sentence}`}`,
    cause?.at,
    cause?.advice,
  );
}

/** As texts, s10 comes before s2. By their numbers, and in the order of the cluster, it comes after s2. */
export async function breakATie(subject: Subject<AntiEntropy>): Promise<void> {
  const nodes = { s2: 'replica', s10: 'replica' };
  // No invariants: their reports would not name the tie.
  const cluster = subject.cluster({ nodes, network: IN_STEP });
  await cluster.runFor(cycles(0.5));
  const ofS2 = cluster.request('s2', write('tea', 'of s2'));
  const ofS10 = cluster.request('s10', write('tea', 'of s10'));
  await cluster.runFor(cycles(2));
  const stamps = [stampOf(cluster, ofS2), stampOf(cluster, ofS10)] as const;
  const [greater, smaller] = compareStamps(...stamps) > 0 ? stamps : [stamps[1], stamps[0]];
  const expected = `of ${greater.site}`;
  for (const node of cluster.nodes) {
    const value = await read(cluster, node, 'tea');
    cluster.expect(
      value === expected,
      `s2 and s10 wrote "tea" at the same moment. By compareStamps, ${stampText(greater)} is greater than ${stampText(smaller)}. Two cycles later ${node} finds ${text(value)}, not "${expected}"`,
      cluster.delivered(({ message }) => message.kind !== 'compare').at(-1),
      unansweredContacts(cluster, [cycles(0.5), cluster.nowMs], 'the site of a stamp') ??
        'Use compareStamps wherever you compare two stamps. At equal times it compares the names of the sites as texts, not as numbers. If two places in your code order stamps differently, the copies may never agree.',
    );
  }
}
