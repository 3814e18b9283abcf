import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Catalogue, type Lab, workTitles } from '@netsplit/course';
import type { LabTest, Plot, Reading, Scenario } from '@netsplit/harness';
import { InputError } from '../errors.ts';

/** Loads a lab's tests, in the order of `lab.json`. @throws {InputError} if the two list different tests */
export async function loadTests(lab: Lab): Promise<readonly LabTest[]> {
  const tests = await exported<LabTest>(lab, 'tests');
  const byId = new Map(tests.map((test) => [test.id, test]));
  const doubled = tests.find((test) => byId.get(test.id) !== test);
  if (doubled !== undefined) {
    throw new InputError(`${lab.name}: two tests have the id ${doubled.id}.`);
  }
  const listed = lab.manifest.tests.map(({ id }) => id);
  const unlisted = tests.map(({ id }) => id).filter((id) => !listed.includes(id));
  if (unlisted.length > 0) {
    throw new InputError(`${lab.name}: lab.json does not list the test ${unlisted.join(', ')}.`);
  }
  return listed.map((id) => {
    const test = byId.get(id);
    if (test === undefined) {
      throw new InputError(
        `${lab.name}: lab.json lists the test ${id}, which tests/index.ts does not export.`,
      );
    }
    return test;
  });
}

/** Loads a lab's scenarios. */
export function loadScenarios(lab: Lab): Promise<readonly Scenario[]> {
  return exported<Scenario>(lab, 'scenarios');
}

/** Loads a lab's figures. Not every lab has some. */
export async function loadPlots(lab: Lab): Promise<readonly Plot[]> {
  return existsSync(join(lab.dir, 'plots', 'index.ts')) ? exported<Plot>(lab, 'plots') : [];
}

async function exported<Item>(
  lab: Lab,
  name: 'tests' | 'scenarios' | 'plots',
): Promise<readonly Item[]> {
  const file = join(lab.dir, name, 'index.ts');
  if (!existsSync(file)) {
    throw new InputError(
      `${lab.name} has no ${name}/index.ts.`,
      'The lab is incomplete: get it again.',
    );
  }
  const { importLabFile } = await import('@netsplit/harness/host');
  const module = await importLabFile<Record<typeof name, readonly Item[]>>(file).catch(
    (error: unknown) => {
      throw loadError(`The ${name} of ${lab.name} cannot be loaded`, error);
    },
  );
  const items = module[name];
  if (!Array.isArray(items)) throw new InputError(`${file} does not export \`${name}\` as a list.`);
  return items as readonly Item[];
}

/** Blames a lab's files for an error of their import, unless the machine or a missing package caused it. */
function loadError(what: string, error: unknown): unknown {
  if (!(error instanceof Error)) return new InputError(`${what}: ${String(error)}`);
  const isMissingFile =
    error.message.startsWith('Cannot find module') && !/node_modules/.test(error.message);
  if ('code' in error && !isMissingFile) return error;
  const frames = (error.stack ?? '').split('\n').filter((line) => /^\s+at /.test(line));
  const own = frames.find((line) => /\.ts:\d+/.test(line) && !line.includes('node_modules'));
  return new InputError(`${what}: ${error.name}: ${error.message}`, own?.trim());
}

/** Returns a function that names a reading: by the title of the work, or its id if the catalogue lacks it. */
export function citationFrom(catalogue: Catalogue): (reading: Reading) => string {
  const titles = new Map(Object.entries(workTitles(catalogue)));
  return ({ work, section }) => `${titles.get(work) ?? work}, ${section}`;
}
