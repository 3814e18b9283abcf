import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Catalogue, Lab } from '@netsplit/course';
import { shellWord } from '@netsplit/harness/shell-word';
import { homeOf } from '../../workspace/desk.ts';
import { loadTests } from '../../workspace/lab-code.ts';

/** Findings that do not fail a lab, a sentence each. */
export async function remarksOn(lab: Lab, catalogue: Catalogue): Promise<readonly string[]> {
  return [
    ...unknownSections(lab, catalogue),
    ...(await unknownWorks(lab, catalogue)),
    ...partsWithoutPoints(lab),
    ...unformattedFiles(lab),
  ];
}

/** Without a rubric, a gradebook gives the same score for such a part, solved or not. */
function partsWithoutPoints({ manifest: { parts, tests } }: Lab): readonly string[] {
  return parts
    .filter(({ id }) => !tests.some(({ part, points }) => part === id && points > 0))
    .map(({ id }) => `the tests of part ${id} give no points in lab.json`);
}

/** Students read these ids in reports. */
async function unknownWorks(lab: Lab, catalogue: Catalogue): Promise<readonly string[]> {
  const { listMutants, readMutant } = await import('@netsplit/harness');
  const cited = (await loadTests(lab)).map(({ id, reading }) => [id, reading.work] as const);
  for (const name of await listMutants(lab.dir)) {
    // The check of the mutants reports a header that cannot be read.
    const mutant = await readMutant(lab.dir, name).catch(() => undefined);
    if (mutant !== undefined) cited.push([name, mutant.reading.work]);
  }
  const own = new Set(
    lab.manifest.parts.flatMap(({ readings }) => readings.map(({ work }) => work)),
  );
  return cited
    .filter(([, work]) => work !== '' && !catalogue.has(work) && !own.has(work))
    .map(([name, work]) => `${name} cites ${work}, which neither the catalogue nor lab.json has`);
}

/** The catalogue lists only sections that labs of the course read. Another one may be new, or mistyped. */
function unknownSections({ manifest }: Lab, catalogue: Catalogue): ReadonlySet<string> {
  const found = new Set<string>();
  for (const { work, section } of manifest.parts.flatMap(({ readings }) => readings)) {
    const taught = catalogue.get(work)?.taught;
    if (taught === undefined) continue;
    const known = new Set(Object.values(taught).flatMap((parts) => Object.values(parts).flat()));
    if (known.has(section)) continue;
    const others = [...known].map((one) => `"${one}"`).join(', ') || 'none';
    found.add(
      `the catalogue does not know the section "${section}" of ${work}; it knows ${others}`,
    );
  }
  return found;
}

const FORMATTERS = [
  { name: 'oxfmt', script: 'node_modules/oxfmt/bin/oxfmt', config: '.oxfmtrc.json' },
  {
    name: 'prettier',
    script: 'node_modules/prettier/bin/prettier.cjs',
    config: '.prettierrc.json',
  },
] as const;

/** Asks the formatter that is installed in the lab's course, if there is one. */
function unformattedFiles(lab: Lab): readonly string[] {
  const cwd = homeOf(lab);
  const has = (file: string): boolean => existsSync(join(cwd, file));
  const formatter = FORMATTERS.find(({ script, config }) => has(script) && has(config));
  if (formatter === undefined) return [];
  const { name, script } = formatter;
  const { stdout, error } = spawnSync(process.execPath, [script, '--list-different', lab.dir], {
    cwd,
    encoding: 'utf8',
  });
  if (error !== undefined) return [`the format was not checked: ${error.message}`];
  const files = stdout.split(/\r?\n/).filter((file) => file !== '');
  return files.map((file) => `${file} is not formatted: npx ${name} --write ${shellWord(file)}`);
}
