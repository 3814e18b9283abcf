// A query over three stores of part F, some of which are unreachable. Yield is the share of queries that get an answer.
// Harvest is the share of the data in an answer.

import { type Chart, plot, type Series, type Subject } from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import { commitOf, mean, SPANNER, transact } from '../tests/part-f/measures.ts';
import { isolate } from '../tests/run.ts';

const STORES = ['s1', 's2', 's3'];
const PERCENTS = [0, 10, 20, 30, 40, 50, 60];
const QUERIES = {
  'one transaction': ['read x, read y, read z'],
  'each key alone': ['read x', 'read y', 'read z'],
};

/** The number of unreachable stores, and the share of the keys that the query had read after a second. */
type Outage = readonly [down: number, harvest: number];

/** Runs the query once for each set of unreachable stores. */
async function outagesOf(
  subject: Subject<Transactions>,
  texts: readonly string[],
  seed: number,
): Promise<Outage[]> {
  const outages: Outage[] = [];
  for (let set = 0; set < 2 ** STORES.length; set++) {
    const down = STORES.filter((_, bit) => (set >> bit) % 2 === 1);
    const cluster = subject.cluster({ nodes: SPANNER, seed });
    if (down.length > 0) isolate(cluster, ...down);
    const asked = texts.map((text) => cluster.request('c1', transact(text)));
    await cluster.runFor(1000);
    outages.push([down.length, mean(asked.map((one) => Number(commitOf(one) !== undefined)))]);
  }
  return outages;
}

/** The expected value if each store is unreachable with probability p. */
function expected(
  outages: readonly Outage[],
  p: number,
  valueOf: (harvest: number) => number,
): number {
  return outages.reduce(
    (sum, [down, harvest]) =>
      sum + p ** down * (1 - p) ** (STORES.length - down) * valueOf(harvest),
    0,
  );
}

function line(name: string, share: (p: number) => number): Series {
  return {
    name,
    kind: 'line',
    points: PERCENTS.map((percent) => [percent, 100 * share(percent / 100)]),
  };
}

function chart(title: string, label: string, series: readonly Series[]): Chart {
  return {
    title,
    x: { label: 'chance p that a store is unreachable', unit: '%' },
    y: { label, unit: '%', to: 100 },
    series,
  };
}

export const harvestAndYield = plot<Transactions>({
  id: 'harvest-and-yield',
  title: 'Harvest and yield of a query over three stores',
  members: [3, 3, 3],
  runs: [1, 1, 1],
  draw: async (subject, { seed }) => {
    const yields: Series[] = [];
    const harvests: Series[] = [];
    for (const [name, texts] of Object.entries(QUERIES)) {
      const outages = await outagesOf(subject, texts, seed);
      const yieldAt = (p: number) => expected(outages, p, Math.ceil);
      yields.push(line(name, yieldAt));
      harvests.push(
        line(name, (p) => expected(outages, p, (harvest) => harvest) / (yieldAt(p) || 1)),
      );
    }
    yields.push({ ...line('(1 − p)³', (p) => (1 - p) ** 3), kind: 'dots', isExpected: true });
    return {
      title: 'Harvest and yield: all of the data sometimes, or some of it nearly always',
      aside: 'all 8 outages, weighted by their probability',
      charts: [
        chart('Yield', 'queries with an answer', yields),
        chart('Harvest', 'keys in an answer', harvests),
      ],
    };
  },
});
