// Part A: with a coin, some interests last long. A limit on the number of contacts ends those.

import type { Subject } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { TICKS_PER_CYCLE } from '../idle-ticks.ts';
import { cycles, isRumour, mannerText, sites, type Sites } from '../sites.ts';

/** A kind of contact that counts. */
export interface Contact {
  readonly counts: Manner['counts'];
  readonly isLost: boolean;
  /** These contacts, in words. */
  readonly which: string;
}

/**
 * The first search finds a limit of up to 5k contacts, and the second a fixed limit of up to 128. Each ends with the first
 * round in which an interest passes the limit, so right code seldom needs more than one. It needs more than `rounds` less
 * than once in a hundred million runs.
 */
const SEARCHES = [
  { k: 8, limit: 40, rumours: 200, rounds: 10 },
  { k: 128, limit: 128, rumours: 4, rounds: 6 },
] as const;

type Search = (typeof SEARCHES)[number];

export async function expectLongInterests(
  subject: Subject<Gossip>,
  seed: number,
  contact: Contact,
): Promise<void> {
  for (const search of SEARCHES) await findALongInterest(subject, seed, contact, search);
}

async function findALongInterest(
  subject: Subject<Gossip>,
  seed: number,
  { counts, isLost, which }: Contact,
  { k, limit, rumours, rounds }: Search,
): Promise<void> {
  const manner: Manner = { counts, by: 'coin', k };
  let most = 0;
  for (let round = 1; round <= rounds; round++) {
    const cluster = sites(subject, 2, {
      seed: seed * rounds + round,
      maxEvents: 2 * rumours * (limit + 2) * (10 + TICKS_PER_CYCLE),
      faults: isLost ? [{ kind: 'rule', atMs: 0, message: 'rumour', verdict: 'drop' }] : [],
    });
    tellBoth(cluster, rumours, manner);
    await cluster.runFor(cycles(limit + 1.5));
    const made = contactsOfEachInterest(cluster);
    // A7 reports a site that does not spread each of its rumours.
    if (made.length < 2 * rumours) return;
    most = Math.max(most, ...made);
    if (most > limit) return;
    const interests = 2 * rumours * rounds;
    cluster.expect(
      made.some((contacts) => contacts !== k),
      `each of ${made.length} interests in a rumour lasted for exactly ${k} ${which} (${mannerText(manner)}), as with a counter`,
      cluster.outputs('tired').at(-1),
      'Only manner.by decides between counter and coin, whichever contacts count. With a coin, only this.random.chance(1 / k) ends the interest.',
    );
    cluster.expect(
      round < rounds,
      `of ${interests} interests in a rumour, none lasted for more than ${most} ${which} (${mannerText(manner)}): about ${Math.round(interests * (1 - 1 / k) ** most)} should`,
      cluster.outputs('tired').at(-1),
      'With a coin, only this.random.chance(1 / k) ends the interest. Set no limit on the number of contacts.',
    );
  }
}

/** Both sites know each rumour, so each contact counts. */
function tellBoth(cluster: Sites, rumours: number, manner: Manner): void {
  for (const site of cluster.nodes) {
    for (let number = 1; number <= rumours; number++) {
      const rumour = `news ${number}`;
      cluster.request(site, { kind: 'tell', rumour, manner }, { atMs: cycles(0.5) });
    }
  }
}

/** How many contacts each site has made for each rumour. */
function contactsOfEachInterest(cluster: Sites): number[] {
  const made = new Map<string, number>();
  for (const { node, message } of cluster.acts.filter(isRumour)) {
    const interest = `${node} ${message.rumour}`;
    made.set(interest, (made.get(interest) ?? 0) + 1);
  }
  return [...made.values()];
}
