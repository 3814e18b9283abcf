import { build, transform } from 'esbuild';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { allowSources } from '../subject/lab-file.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { withoutSentences } from './sentences.ts';

/** Hash of a module with all that it imports → the ids of the tests that it exports. */
export type TestVersion = Readonly<Record<string, readonly string[]>>;

/** Hash of a module → its hash without its sentences. */
export type TestLogic = Readonly<Record<string, string>>;

const INDEX = 'tests/index.ts';
const GIVEN = 'given.ts';

/** Hashes a lab's tests, their data files and everything that they import from the lab, without comments. */
export async function hashOfTests(labDir: string): Promise<string> {
  const { texts, modules } = await bundled(labDir, [INDEX]);
  return hash([...texts, ...dataHashes(labDir, modules)]);
}

/** Hashes all that the lab gives to its students' code. The tests may import only a part of it. */
export async function hashOfGiven(labDir: string): Promise<string> {
  const { texts } = existsSync(join(labDir, GIVEN))
    ? await bundled(labDir, [GIVEN])
    : { texts: [] };
  return hash(texts);
}

/** Finds the module that defines each test. A test counts as changed if its module changes, or a file that the module imports. */
export async function versionOfTests(
  labDir: string,
  tests: readonly LabTest[],
): Promise<TestVersion> {
  return versionOf(await definingModules(labDir, tests));
}

/** The version of a lab's tests, and the hashes that tell a rewording from another change. */
export async function versionWithLogic(
  labDir: string,
  tests: readonly LabTest[],
): Promise<{ readonly version: TestVersion; readonly logic: TestLogic }> {
  const modules = await definingModules(labDir, tests);
  const logic = Object.fromEntries(
    modules.map(({ text, data }) => [
      hash([text, ...data]),
      hash([...withoutSentences(text), ...data]),
    ]),
  );
  return { version: versionOf(modules), logic };
}

interface DefiningModule {
  /** The module, bundled with all that it imports. */
  readonly text: string;
  /** The hashes of the data files, which any module may read. */
  readonly data: readonly string[];
  readonly ids: readonly string[];
}

function versionOf(modules: readonly DefiningModule[]): TestVersion {
  return Object.fromEntries(modules.map(({ text, data, ids }) => [hash([text, ...data]), ids]));
}

async function definingModules(
  labDir: string,
  tests: readonly LabTest[],
): Promise<readonly DefiningModule[]> {
  const all = (await bundled(labDir, [INDEX])).modules.filter((path) => path.startsWith('tests/'));
  const data = dataHashes(labDir, all);
  const { texts } = await bundled(labDir, all);
  const modules = all.map((path, index) => ({ path, text: texts[index] ?? '' }));
  // The shortest bundle that exports a test is of the module that defines it: modules that re-export the test contain it, too.
  modules.sort((one, other) => one.text.length - other.text.length);
  await allowSources();
  const load = (path: string): Promise<unknown> =>
    import(pathToFileURL(join(resolve(labDir), path)).href);
  // The given tests may come from a bundle, and are then other objects than those of the modules.
  const { tests: defined } = (await load(INDEX)) as { tests: readonly LabTest[] };
  const left = new Set(tests.map((test) => defined.find(({ id }) => id === test.id) ?? test));
  const defining: DefiningModule[] = [];
  for (const { path, text } of modules) {
    const module = await load(path);
    const own = [...left].filter((test) => holds(module, test));
    for (const test of own) left.delete(test);
    if (own.length > 0) defining.push({ text, data, ids: own.map(({ id }) => id) });
  }
  return defining;
}

/** A hash of each file in `tests/` that is neither code nor imported. A test may read it while it runs. */
function dataHashes(labDir: string, imported: readonly string[]): readonly string[] {
  return readdirSync(join(labDir, 'tests'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(labDir, join(parentPath, name)).replaceAll(sep, '/'))
    .filter((path) => !/\/\.|\.[cm]?[jt]s$|~$/.test(path) && !imported.includes(path))
    .toSorted()
    .map((path) => {
      // A checkout on Windows may have other line endings.
      const text = readFileSync(join(labDir, path), 'latin1').replaceAll('\r\n', '\n');
      return hash([path, text]);
    });
}

/** The tests of one version that are new or different in another. */
export function changedTests(before: TestVersion, now: TestVersion): ReadonlySet<string> {
  return new Set(
    Object.entries(now).flatMap(([module, ids]) =>
      ids.filter((id) => before[module]?.includes(id) !== true),
    ),
  );
}

/** The changed tests that differ only in their sentences. They pass the same code as before. */
export function rewordedTests(
  before: TestVersion,
  now: TestVersion,
  logic: TestLogic,
): readonly string[] {
  const byLogic = (version: TestVersion): TestVersion =>
    Object.fromEntries(
      Object.entries(version).map(([module, ids]) => [logic[module] ?? module, ids]),
    );
  const different = changedTests(byLogic(before), byLogic(now));
  return [...changedTests(before, now)].filter((id) => !different.has(id));
}

/** Whether a module's exports contain a test, directly or in lists and tables. */
function holds(exported: unknown, test: LabTest, depth = 3): boolean {
  if (exported === test) return true;
  if (depth === 0 || typeof exported !== 'object' || exported === null) return false;
  return Object.values(exported).some((value) => holds(value, test, depth - 1));
}

const WITHOUT_COMMENTS = {
  format: 'esm',
  // Another target may change the hashes that labs have recorded.
  target: 'es2023',
  minifyWhitespace: true,
  legalComments: 'none',
  logLevel: 'silent',
  tsconfigRaw: {},
} as const;

/** Compiles TypeScript to JavaScript without comments. */
export async function withoutComments(text: string): Promise<string> {
  return (await transform(text, { ...WITHOUT_COMMENTS, loader: 'ts' })).code;
}

async function bundled(
  labDir: string,
  entryPoints: string[],
): Promise<{ readonly texts: readonly string[]; readonly modules: readonly string[] }> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: resolve(labDir),
    entryPoints,
    outdir: 'bundled',
    bundle: true,
    packages: 'external',
    write: false,
    metafile: true,
    ...WITHOUT_COMMENTS,
  });
  return { texts: outputFiles.map(({ text }) => text), modules: Object.keys(metafile.inputs) };
}

function hash(texts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 16);
}
