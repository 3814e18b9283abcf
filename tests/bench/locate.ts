// `npm run bench:locate`: how often `netsplit test --locate` finds a mutant's mistake, from its first failing example.
//
//   npm run bench:locate                          every 50th mutant of all labs
//   npm run bench:locate -- raft --every 5 --each  a fifth of one lab's, each with its result

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import {
  type LabTest,
  listMutants,
  loadSubject,
  locate,
  readFailureTable,
  type SourceFile,
} from '@netsplit/harness';
import { diffArrays } from 'diff';
import { table } from './table.ts';

const LABS = join(import.meta.dirname, '../../labs');
/** A line counts as right if it is at most this far from one that the mutant changes. */
const NEAR_LINES = 3;

type Verdict = 'near' | 'elsewhere' | 'silent';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    every: { type: 'string', default: '50' },
    first: { type: 'string', default: '0' },
    seconds: { type: 'string', default: '45' },
    each: { type: 'boolean' },
  },
});

function isNear({ path, text }: SourceFile, line: number): boolean {
  const original = existsSync(path) ? readFileSync(path, 'utf8') : '';
  let first = 1;
  for (const { added, removed, count } of diffArrays(original.split('\n'), text.split('\n'))) {
    const next = removed ? first : first + count;
    if ((added || removed) && line >= first - NEAR_LINES && line < next + NEAR_LINES) return true;
    first = next;
  }
  return false;
}

async function judgeLab(lab: string): Promise<readonly Verdict[]> {
  const labDir = join(LABS, lab);
  const { tests } = (await import(pathToFileURL(join(labDir, 'tests/index.ts')).href)) as {
    readonly tests: readonly LabTest[];
  };
  const record = await readFailureTable(labDir);
  const verdicts: Verdict[] = [];
  for (const [at, mutant] of (await listMutants(labDir)).entries()) {
    const { fails = {} } = record.mutants[mutant] ?? {};
    const test = tests.find(({ id, kind }) => kind === 'example' && id in fails);
    if (at % Number(values.every) !== Number(values.first) || test === undefined) continue;
    const code = { labDir, source: { mutant } };
    const { files } = (await loadSubject(code)).code;
    const withinMs = 1000 * Number(values.seconds);
    const began = process.cpuUsage();
    const { found, tried, edits } = await locate({
      ...code,
      files,
      tests,
      failure: { test },
      seed: 1,
      withinMs,
    });
    const [name, line] = found?.place?.split(':') ?? [];
    const file = files.find((one) => one.name === name);
    const verdict =
      file === undefined ? 'silent' : isNear(file, Number(line)) ? 'near' : 'elsewhere';
    verdicts.push(verdict);
    if (values.each !== true) continue;
    const seconds = Math.round(process.cpuUsage(began).user / 1e6);
    console.log(
      `${verdict}: ${lab} ${test.id} ${mutant}, ${tried} of ${edits} edits, ${seconds} s`,
    );
    if (found === undefined) continue;
    console.log(`  ${found.place} ${found.change}`);
  }
  return verdicts;
}

function rowOf(name: string, all: readonly Verdict[]): readonly (string | number)[] {
  const count = (verdict: Verdict): number => all.filter((one) => one === verdict).length;
  return [name, all.length, count('near'), count('elsewhere'), count('silent')];
}

const course = readdirSync(LABS).filter((lab) => existsSync(join(LABS, lab, 'lab.json')));
const byLab = new Map<string, readonly Verdict[]>();
for (const lab of positionals.length > 0 ? positionals : course)
  byLab.set(lab, await judgeLab(lab));
console.log(
  table(
    ['lab', 'mutants', 'a line near the mistake', 'another line', 'no line'],
    [...[...byLab].map(([lab, all]) => rowOf(lab, all)), rowOf('all', [...byLab.values()].flat())],
  ),
);
