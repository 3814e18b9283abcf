// `npm run bench:faults`: how often a property with default settings finds a classic mistake in a small protocol.
//
//   npm run bench:faults                  20 seeds for each mistake, without storms (`simple`) and with them
//   npm run bench:faults -- --seeds 100 --sets swarm,harsh,storm
//   npm run bench:faults -- --seeds 5 --sets explored      an exploration in place of the property, where the protocol has one

import { parseArgs } from 'node:util';
import { type FaultSetName, runTests } from '@netsplit/harness';
import { chain } from './faults/chain.ts';
import { commit } from './faults/commit.ts';
import { counter } from './faults/counter.ts';
import { election } from './faults/election.ts';
import { lease } from './faults/lease.ts';
import { outbox } from './faults/outbox.ts';
import { register } from './faults/register.ts';
import { shard } from './faults/shard.ts';
import type { Specimen } from './faults/specimen.ts';
import { synod } from './faults/synod.ts';
import { sized } from './size.ts';
import { table } from './table.ts';

const SPECIMENS: readonly Specimen[] = [
  register,
  election,
  commit,
  counter,
  lease,
  synod,
  outbox,
  chain,
  shard,
];

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '20' },
    sets: { type: 'string', default: 'simple,default' },
  },
});
const seeds = Number(values.seeds);
const sets = values.sets.split(',');

async function failingSeeds(
  specimen: Specimen,
  mistake: string | undefined,
  set: string,
): Promise<number | undefined> {
  const test = set === 'explored' ? specimen.exploration : specimen.property;
  if (test === undefined) return undefined;
  const faultSet = set === 'default' || set === 'explored' ? undefined : (set as FaultSetName);
  const run = { tests: [test], subject: specimen.subject(mistake), faultSet };
  // The default runs 100 cases and 100 storms, so a named set gets as many cases.
  const runs = sized(faultSet === undefined ? 100 : 200, 2);
  const effort = { runs, twice: false, briefAboveEvents: 0 };
  let failing = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const [result] = await runTests({ ...run, ...effort, seed });
    if (result?.status === 'failed') failing += 1;
  }
  return failing;
}

const rows: (string | number)[][] = [];
for (const specimen of SPECIMENS) {
  for (const mistake of [undefined, ...specimen.mistakes]) {
    const counts: (number | undefined)[] = [];
    for (const set of sets) counts.push(await failingSeeds(specimen, mistake, set));
    rows.push([specimen.name, mistake ?? 'none', ...counts.map((count) => count ?? '–')]);
    // Right code has failed.
    if (mistake === undefined && counts.some((count = 0) => count > 0)) process.exitCode = 1;
  }
}
const sums = sets.map((_, at) => rows.reduce((sum, row) => sum + (Number(row[at + 2]) || 0), 0));
console.log(
  `Failing seeds of ${seeds}, each with 200 cases or one exploration; half of the default's cases are storms\n`,
);
console.log(table(['protocol', 'mistake', ...sets], [...rows, ['all', '', ...sums]]));
