import { labTest, type Invariant, type LabTest, type Subject } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import { cycleAt, type Manner } from '../../given.ts';
import { cycles, isQuiet, isRumour, learnings, mannerText, names } from '../sites.ts';
import { sites, type Sites } from '../sites.ts';
import { TICKS_PER_CYCLE } from '../idle-ticks.ts';
import { heardFromSomebody, interestIsLostByTheRule } from '../rumour-rules.ts';

// Part A: the tables of the paper, measured anew.

/** A row of the paper's tables, and how far off a measurement may be. */
export interface Row {
  readonly k: number;
  /** The share of sites that never hear of the rumour: s. */
  readonly residue: number;
  /** How many times the rumour is sent, over the number of sites: m. */
  readonly traffic: number;
  readonly residueError: number;
  readonly trafficError: number;
}

/** @see Demers and others 1987, Table 1: feedback and counters, 1000 sites */
export const TABLE_1: readonly Row[] = [
  { k: 1, residue: 0.18, traffic: 1.7, residueError: 0.085, trafficError: 0.25 },
  { k: 2, residue: 0.037, traffic: 3.3, residueError: 0.035, trafficError: 0.2 },
  { k: 3, residue: 0.011, traffic: 4.5, residueError: 0.02, trafficError: 0.22 },
  { k: 4, residue: 0.0036, traffic: 5.6, residueError: 0.0135, trafficError: 0.22 },
  { k: 5, residue: 0.0012, traffic: 6.7, residueError: 0.0105, trafficError: 0.25 },
];

/** @see Demers and others 1987, Table 2: blind and coin, 1000 sites */
export const TABLE_2: readonly Row[] = [
  { k: 1, residue: 0.96, traffic: 0.04, residueError: 0.1, trafficError: 0.1 },
  { k: 2, residue: 0.2, traffic: 1.6, residueError: 0.12, trafficError: 0.4 },
  { k: 3, residue: 0.06, traffic: 2.8, residueError: 0.038, trafficError: 0.4 },
  { k: 4, residue: 0.021, traffic: 3.9, residueError: 0.02, trafficError: 0.47 },
  { k: 5, residue: 0.008, traffic: 4.9, residueError: 0.0125, trafficError: 0.6 },
];

export const SITES = 1000;
const FEW_SITES = 10;
const MOST_CYCLES = 150;
/** The contacts of one site for one rumour of each manner. The rows of Table 1 add up to 22. */
const MOST_CONTACTS = 60;

/** The means over all rumours of one manner. */
export interface Measured {
  readonly manner: Manner;
  readonly residue: number;
  readonly traffic: number;
}

/**
 * Spreads `each` rumours in each of these manners, all in one cluster, and each from another site. The rumours do not affect
 * each other, because a site draws a partner for each of them. So each rumour is an experiment of its own, and sharing the
 * cluster saves time.
 */
export async function rumours(
  subject: Subject<Gossip>,
  options: { manners: readonly Manner[]; each: number; size: number; seed: number },
  rules: readonly Invariant<Gossip>[] = [],
): Promise<{ measured: Measured[]; cluster: Sites }> {
  const { manners, each, size, seed } = options;
  const cluster = sites(subject, size, {
    seed,
    maxEvents: size * (2 * each * MOST_CONTACTS + MOST_CYCLES * (TICKS_PER_CYCLE + 1)),
    invariants: [heardFromSomebody, ...rules],
  });
  const named = new Map<string, { heard: number; sent: number }>();
  let begun = 0;
  for (let manner = 0; manner < manners.length; manner++) {
    for (let copy = 0; copy < each; copy++) {
      const rumour = nameOf(manner, copy);
      named.set(rumour, { heard: 0, sent: 0 });
      const first = names(size)[begun % size];
      const chosen = manners[manner];
      if (first === undefined || chosen === undefined) continue;
      cluster.request(first, { kind: 'tell', rumour, manner: chosen });
      begun += 1;
    }
  }
  await cluster.runFor(1);
  const mayGoOn = (): boolean =>
    cluster.nowMs < cycles(MOST_CYCLES) &&
    cluster.sent(isRumour).length < size * each * MOST_CONTACTS;
  while (!isQuiet(cluster) && mayGoOn()) await cluster.runFor(cycles(10));
  cluster.expect(
    isQuiet(cluster),
    `${begun} rumours among ${size} sites, and after ${cycleAt(cluster.nowMs)} cycles and ${cluster.sent(isRumour).length} contacts they have not all ended`,
    cluster.sent(isRumour).at(-1),
    "Call output('tired', { rumour }) when a site loses interest. Test A3 checks when.",
  );
  for (const { data } of learnings(cluster)) count(named, data.rumour).heard += 1;
  for (const { message } of cluster.sent(isRumour)) count(named, message.rumour).sent += 1;
  const measured = manners.map((manner, index) => {
    const copies = Array.from({ length: each }, (_, copy) => count(named, nameOf(index, copy)));
    const grown = copies.filter(({ heard }) => heard > size / 10);
    const meant = diesYoung(manner) && grown.length > 0 ? grown : copies;
    const heard = meant.reduce((total, one) => total + one.heard, 0);
    const sent = meant.reduce((total, one) => total + one.sent, 0);
    return {
      manner,
      residue: 1 - heard / size / meant.length,
      traffic: sent / size / meant.length,
    };
  });
  return { measured, cluster };
}

/**
 * Whether to leave out rumours that ended before they had reached many sites. With a coin and k = 2, that is one of a
 * thousand rumours, and the paper's figures are of the others. With k = 1 no rumour reaches many sites, so all count.
 */
function diesYoung({ by, k }: Manner): boolean {
  return by === 'coin' && k > 1;
}

function nameOf(manner: number, copy: number): string {
  return `${manner}-${copy}`;
}

function count(
  named: Map<string, { heard: number; sent: number }>,
  rumour: string,
): { heard: number; sent: number } {
  return named.get(rumour) ?? { heard: 0, sent: 0 };
}

const interestInEachRumour: Invariant<Gossip> = {
  ...interestIsLostByTheRule,
  advice: `Here a site spreads several rumours at once. Keep a manner, a counter and the last answer for each rumour. ${interestIsLostByTheRule.advice}`,
};

async function expectTable(
  subject: Subject<Gossip>,
  table: readonly Row[],
  options: { manner: Omit<Manner, 'k'>; seed: number; each: number; name: string },
): Promise<void> {
  const { each, seed, name } = options;
  const manners = table.map(({ k }): Manner => ({ ...options.manner, k }));
  // Unfinished code fails among a few sites already. That run is far quicker to play and to report.
  await rumours(subject, { manners, each: 1, size: FEW_SITES, seed }, [interestInEachRumour]);
  const { measured, cluster } = await rumours(subject, { manners, each, size: SITES, seed });
  for (const [index, { manner, residue, traffic }] of measured.entries()) {
    const row = cluster.need(table[index], `${name} has no such row`);
    const here = `among ${SITES} sites with ${mannerText(manner)}`;
    const end = cluster.outputs('tired').find(({ data }) => data.rumour === nameOf(index, 0));
    cluster.expect(
      Math.abs(traffic - row.traffic) <= row.trafficError,
      `${here}, a rumour was sent ${traffic.toFixed(2)} times a site on average. ${name} has ${row.traffic}, and the stated error is ${row.trafficError}`,
      end,
    );
    cluster.expect(
      Math.abs(residue - row.residue) <= row.residueError,
      `${here}: a share of ${residue.toFixed(4)} never heard the rumour. ${name} has ${row.residue}, and the stated error is ${row.residueError}`,
      end,
    );
  }
}

/**
 * How many rumours to spread for each k. One is accurate enough, and with a thousand sites each one takes time.
 *
 * The standard deviation of one rumour is 0.04 in traffic, and from 0.016 (k = 1) to 0.0011 (k = 5) in residue. The stated
 * errors allow five of these, the rounding of the paper's figures by up to 0.05, and a little more for the tail of the
 * residue. About one of 100,000 correct solutions fails.
 */
const FEEDBACK_RUMOURS = 1;

const table1 = labTest<Gossip>({
  id: 'A4',
  title: 'residue and traffic of feedback and counters are those of Table 1',
  reading: { work: 'demers-1987', section: 'Table 1' },
  guide:
    'If A2 and A3 pass, look at the partners. Draw a new partner in each cycle from all peers: sample(this.random, this.peers, 1). Otherwise, too much traffic means that sites lose interest too late, and too little that they lose it too early.',
  run: (subject, { seed }) =>
    expectTable(subject, TABLE_1, {
      manner: { counts: 'feedback', by: 'counter' },
      seed,
      each: FEEDBACK_RUMOURS,
      name: 'Table 1',
    }),
});

/**
 * How many rumours to spread for each k. A coin may end a rumour at once. With two rumours, both end at once in one of a
 * million tests.
 *
 * The standard deviation of the mean of two is up to 0.1 in traffic (k = 5), and from 0.015 (k = 1 and 2) to 0.002 (k = 5) in
 * residue. The stated errors allow at least six of these, and the rounding of the paper's figures. Of 100,000 tables of a
 * second implementation, none was outside.
 */
const COIN_RUMOURS = 2;

const table2 = labTest<Gossip>({
  id: 'A5',
  title: 'residue and traffic of blind and coin are those of Table 2',
  reading: { work: 'demers-1987', section: 'Table 2' },
  guide:
    'Blind: the answers do not matter. Coin: after each contact the interest ends with probability 1/k, ' +
    'this.random.chance(1 / k). With k = 1 every site tells exactly one other.',
  run: (subject, { seed }) =>
    expectTable(subject, TABLE_2, {
      manner: { counts: 'blind', by: 'coin' },
      seed,
      each: COIN_RUMOURS,
      name: 'Table 2',
    }),
});

export const tablesOfThePaper: readonly LabTest[] = [table1, table2];
