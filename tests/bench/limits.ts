// `npm run bench:limits`: how often `netsplit test --coverage` exposes a wrong limit that is too high for the tests.
// It multiplies the numbers that a mutant adds, and runs the first part that the mutant used to fail.
//
//   npm run bench:limits                            every mutant with such a number
//   npm run bench:limits -- crdts --every 5 --each  a fifth of one lab's, each with its result
//   npm run bench:limits -- --durations             the delays of timers and stored deadlines instead

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import {
  applyMutant,
  type LabTest,
  listMutants,
  loadCovered,
  type Observations,
  readFailureTable,
  readMutant,
  runTests,
} from '@netsplit/harness';
import { table } from './table.ts';

const LABS = join(import.meta.dirname, '../../labs');
const RUN = { runs: 10, twice: false, briefAboveEvents: 0 };
/** A number of two or more digits where a limit can stand. */
const LIMIT = /(?<=[<>%]=? (?:\S+ [+-] )?|slice\((?:0, |-))\d[\d_]+\b(?!\.)/g;
const DURATION = /(?<=setTimer\([^()]*, |now\(\) \+ )\d[\d_]+\b(?!\.)/g;

const VERDICTS = ['still fails', 'an experiment fails', 'only listed', 'not listed'] as const;
type Verdict = (typeof VERDICTS)[number];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    every: { type: 'string', default: '1' },
    each: { type: 'boolean' },
    durations: { type: 'boolean' },
  },
});

const withHigherLimits = (diff: string): string =>
  diff.replaceAll(/^\+.*/gm, (line) =>
    line.replaceAll(values.durations === true ? DURATION : LIMIT, '$&_000'),
  );

async function judge(
  labDir: string,
  edited: ReadonlyMap<string, string>,
  tests: readonly LabTest[],
): Promise<Verdict> {
  const code = { labDir, source: 'solution', edited } as const;
  const covered = await loadCovered(code);
  const seen = new Map<LabTest, Observations>();
  for (const test of tests) {
    const [result] = await runTests({ ...RUN, tests: [test], subject: covered.subject });
    if (result?.status === 'failed') return 'still fails';
    seen.set(test, covered.seen.splice(0));
  }
  for await (const { failure } of covered.lowerLimits(seen, RUN)) {
    if (failure !== undefined) return 'an experiment fails';
  }
  return covered.gapsAfter([...seen.values()]).limits.length > 0 ? 'only listed' : 'not listed';
}

async function judgeLab(lab: string): Promise<readonly Verdict[]> {
  const labDir = join(LABS, lab);
  const { tests } = (await import(pathToFileURL(join(labDir, 'tests/index.ts')).href)) as {
    readonly tests: readonly LabTest[];
  };
  const record = await readFailureTable(labDir);
  const verdicts: Verdict[] = [];
  let candidates = 0;
  for (const name of await listMutants(labDir)) {
    const mutant = await readMutant(labDir, name);
    const text = withHigherLimits(mutant.text);
    if (text === mutant.text || candidates++ % Number(values.every) !== 0) continue;
    const first = tests.find(({ id }) => id in (record.mutants[name]?.fails ?? {}));
    const chosen = tests.filter(({ part, kind }) => part === first?.part && kind !== 'exhaustive');
    const verdict = await judge(labDir, await applyMutant(labDir, { ...mutant, text }), chosen);
    verdicts.push(verdict);
    if (values.each === true) console.log(`${verdict}: ${lab} ${name}`);
  }
  return verdicts;
}

function rowOf(name: string, all: readonly Verdict[]): readonly (string | number)[] {
  return [name, ...VERDICTS.map((verdict) => all.filter((one) => one === verdict).length)];
}

const course = readdirSync(LABS).filter((lab) => existsSync(join(LABS, lab, 'lab.json')));
const byLab = new Map<string, readonly Verdict[]>();
for (const lab of positionals.length > 0 ? positionals : course)
  byLab.set(lab, await judgeLab(lab));
const rows = [...byLab].map(([lab, all]) => rowOf(lab, all));
console.log(table(['lab', ...VERDICTS], [...rows, rowOf('all', [...byLab.values()].flat())]));
