// npm run bench:jail [lab] [cases] — what the jail costs: the reference graded in both hosts, in the same run. By the clock,
// and in processor time, which other processes on the machine change less.

import { join, resolve } from 'node:path';
import { gradeSubmission } from '@netsplit/grader';
import type { LabTest } from '@netsplit/harness';
import { median } from './rounds.ts';
import { sized } from './size.ts';
import { table } from './table.ts';

const SEEDS = [1, 2];
const AT_ONCE = sized([1, 16, 64], [16]);
/** The hosts take turns, because a machine's speed drifts by more than the jail costs. */
const ROUNDS = sized(3, 1);

interface Cost {
  readonly ms: number;
  /** Of this process. */
  readonly ownCpuMs: number;
  /** Of the student's. */
  readonly childCpuMs: number;
  readonly events: number;
}

interface Round {
  readonly direct: Cost;
  readonly jailed: readonly Cost[];
}

const lab = process.argv[2] ?? 'raft';
const runs = Number(process.argv[3] ?? 20);
const labDir = resolve(import.meta.dirname, '../../labs', lab);
const { tests } = (await import(join(labDir, 'tests/index.ts'))) as { tests: readonly LabTest[] };
// Leaves out exhaustive tests, which run no cluster, and tests of pure functions, which are called many at a time.
const clusters = tests
  .filter(({ kind, input }) => kind !== 'exhaustive' && input === undefined)
  .slice(0, sized(Infinity, 1));

async function graded(host: 'direct' | 'jail', atOnce = 1, cases = runs): Promise<Cost> {
  const began = performance.now();
  const beganCpu = process.cpuUsage();
  const submission = join(labDir, 'solution');
  const { verdicts } = await gradeSubmission({
    submission,
    lab,
    labDir,
    tests: clusters,
    seeds: SEEDS,
    runs: cases,
    host,
    atOnce,
    samples: 0,
  });
  const sum = (of: (one: (typeof verdicts)[number]['cost']) => number): number =>
    verdicts.reduce((total, { cost }) => total + of(cost), 0);
  const { user, system } = process.cpuUsage(beganCpu);
  return {
    ms: performance.now() - began,
    ownCpuMs: (user + system) / 1000,
    childCpuMs: sum(({ cpuMs }) => cpuMs),
    events: sum(({ events }) => events),
  };
}

/** The medians over all rounds. */
function row(name: string, costIn: (round: Round) => Cost): string[] {
  const perEvent = (msOf: (cost: Cost, direct: Cost) => number): string => {
    const all = rounds.map((round) => msOf(costIn(round), round.direct) / round.direct.events);
    return (1000 * median(all)).toFixed(1);
  };
  return [
    name,
    perEvent(({ ms }) => ms),
    perEvent(({ ownCpuMs, childCpuMs }) => ownCpuMs + childCpuMs),
    perEvent(({ childCpuMs }) => childCpuMs),
    perEvent(({ ownCpuMs, childCpuMs }, direct) => ownCpuMs + childCpuMs - direct.ownCpuMs),
  ];
}

console.log(
  `${lab}: ${clusters.length} tests of clusters, ${runs} cases a property, ${SEEDS.length} seeds\n`,
);
// Once for the engine to know the code.
await graded('direct', 1, 2);
await graded('jail', 1, 2);
const rounds: Round[] = [];
for (let round = 0; round < ROUNDS; round++) {
  const direct = await graded('direct');
  const jailed: Cost[] = [];
  for (const atOnce of AT_ONCE) jailed.push(await graded('jail', atOnce));
  rounds.push({ direct, jailed });
}
console.log(
  table(
    ['µs an event', 'real time', 'processor time', 'in the child', 'more than direct'],
    [
      row('direct', ({ direct }) => direct),
      ...AT_ONCE.map((atOnce, at) =>
        row(`jail, ${atOnce} at once`, ({ jailed }) => jailed[at] as Cost),
      ),
    ],
  ),
);
