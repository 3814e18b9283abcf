// Part A: measures how often the coin ends an interest.

import { labTest, type Subject } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { whyOtherOdds } from '../causes/wrong-odds.ts';
import { TICKS_PER_CYCLE } from '../idle-ticks.ts';
import { cycles, isRumour, mannerText, sites } from '../sites.ts';
import { type Contact, expectLongInterests } from './long-interests.ts';

/** All sites know the rumour, so each contact counts. Code may take another way for each kind. */
const CONTACTS: readonly Contact[] = [
  { counts: 'blind', isLost: false, which: 'contacts' },
  { counts: 'feedback', isLost: false, which: 'useless contacts' },
  { counts: 'feedback', isLost: true, which: 'contacts without an answer' },
];

/** With k = 1 the result is certain. */
const COINS = [
  { k: 1, count: 10, judged: 1 },
  { k: 8, count: 450, judged: 24 },
] as const;

/** The number of standard deviations that the test allows. */
const DEVIATIONS = 6;

export const coinOdds = labTest<Gossip>({
  id: 'A12',
  title: 'each contact that counts ends the interest with probability 1/k',
  reading: { work: 'demers-1987', section: 'Complex Epidemics: Counter vs. Coin' },
  guide:
    'Throw the coin once for each contact that counts, when the next cycle begins: this.random.chance(1 / k). It is the same coin for a blind contact, a useless one and one without an answer. Nothing else ends the interest.',
  run: async (subject, { seed }) => {
    for (const coin of COINS) {
      for (const contact of CONTACTS) await throwCoins(subject, seed, coin, contact);
    }
    for (const contact of CONTACTS) await expectLongInterests(subject, seed, contact);
  },
});

async function throwCoins(
  subject: Subject<Gossip>,
  seed: number,
  { k, count, judged }: (typeof COINS)[number],
  contact: Contact,
): Promise<void> {
  const { counts, isLost, which } = contact;
  const manner: Manner = { counts, by: 'coin', k };
  const cluster = sites(subject, count, {
    seed,
    maxEvents: count * (judged + 2) * (10 + TICKS_PER_CYCLE),
    faults: isLost ? [{ kind: 'rule', atMs: 0, message: 'rumour', verdict: 'drop' }] : [],
  });
  for (const site of cluster.nodes) {
    cluster.request(site, { kind: 'tell', rumour: 'tea', manner }, { atMs: cycles(0.5) });
  }
  await cluster.runFor(cycles(judged + 1.5));
  const contacts = cluster.sent(isRumour);
  cluster.expect(
    contacts.length > 0,
    'all sites were told a rumour, and none has spread it',
    cluster.operations[0],
    'First make A1 pass.',
  );
  const bySite = new Map<string, number>();
  for (const { node } of contacts) bySite.set(node, (bySite.get(node) ?? 0) + 1);
  const made = [...bySite.values()];
  const throws = made.reduce((sum, own) => sum + Math.min(own, judged), 0);
  const ends = made.filter((own) => own <= judged).length;
  const expected = throws / k;
  if (Math.abs(ends - expected) <= DEVIATIONS * Math.sqrt(expected * (1 - 1 / k))) return;
  const passed = CONTACTS.slice(0, CONTACTS.indexOf(contact));
  const { sentence, at, advice } = whyOtherOdds(cluster, { k, throws, ends }, passed.at(-1));
  cluster.expect(
    false,
    `of ${throws} ${which}, ${ends} ended the interest (${mannerText(manner)}): ${k === 1 ? 'all' : `about ${Math.round(expected)}`} should. ${sentence}`,
    at,
    advice,
  );
}
