import { build, type BuildFailure, transformSync } from 'esbuild';
import { existsSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import type { Lab } from '@netsplit/course';
import { filesBelow, textOf } from './text-files.ts';
import { HandoutRefused } from './handout-refused.ts';
import { portableTsconfig } from './portable-tsconfig.ts';

/** The entry points of a lab. Students get these files and everything that they import. */
const ENTRIES = [
  'contract.ts',
  'given.ts',
  'history.ts',
  'mistranslation.ts',
  'picture.ts',
  'real.ts',
  'tests/index.ts',
  'scenarios/index.ts',
  'plots/index.ts',
];

/** Files that no entry point imports. Students get them too. */
const DOCUMENTS = ['README.md', 'lab.json', 'tsconfig.json', 'plots/README.md'];

/** Additional folders in the staff's copy. */
const OF_STAFF = ['solution', 'mutants', 'hidden'];

/**
 * Folders that no copy contains. A term's variant changes the tests and the reference, but not this second
 * solution, which would fail the changed tests.
 */
const OF_AUTHORS = ['another-solution'];

/**
 * The files of a lab for students, by path relative to the lab. The selection lists what to include, so
 * a new file stays out unless an entry point imports it.
 *
 * @throws {HandoutRefused} if an included file imports an excluded one
 */
export async function labFiles(lab: Lab): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  for (const path of [...(await reachable(lab)), ...DOCUMENTS]) {
    const text = textOf(lab.dir, path);
    if (text !== undefined)
      files.set(path, path === 'tsconfig.json' ? portableTsconfig(text) : text);
  }
  const starter = filesBelow(lab.dir, 'starter');
  if (starter.size === 0) {
    throw new HandoutRefused(
      `${lab.name} has no starter/: students would have nothing to begin with.`,
      'Write one; the contributor guide explains how.',
    );
  }
  for (const [path, text] of starter) {
    files.set(path, text);
    files.set(path.replace(/^starter\//, 'src/'), text);
  }
  return files;
}

/** The files of a lab that the staff's copy contains in any case, with those that they import. */
export function staffFiles(lab: Lab): Map<string, string> {
  // Hidden tests may also be in `tests/`. A copy has no test runner for `*.test.ts`.
  const tests = [...filesBelow(lab.dir, 'tests')].filter(([path]) => !path.endsWith('.test.ts'));
  const files = new Map([
    ...OF_STAFF.flatMap((folder) => [...filesBelow(lab.dir, folder)]),
    ...tests,
  ]);
  const sources = [...files.keys()].filter((path) => path.endsWith('.ts'));
  for (const path of importedBy(lab, new Set(sources))) {
    if (!/^(\.\.|src)\//.test(path)) files.set(path, textOf(lab.dir, path) ?? '');
  }
  return files;
}

async function reachable(lab: Lab): Promise<string[]> {
  const entryPoints = ENTRIES.filter((path) => existsSync(join(lab.dir, path)));
  const paths = await inputsOf(lab, entryPoints);
  for (const path of paths) {
    const [room = ''] = path.split('/');
    if (path.startsWith('..') || [...OF_STAFF, ...OF_AUTHORS, 'src', 'mistake'].includes(room)) {
      throw new HandoutRefused(
        `${lab.name}: a file for students imports ${path}, which students do not get.`,
        'Tests, scenarios and plots must use their subject instead of importing its code.',
      );
    }
  }
  return paths.toSorted();
}

async function inputsOf(lab: Lab, entryPoints: readonly string[]): Promise<string[]> {
  try {
    const { metafile } = await build({
      absWorkingDir: resolve(lab.dir),
      entryPoints: [...entryPoints],
      bundle: true,
      write: false,
      metafile: true,
      format: 'esm',
      outdir: 'out',
      packages: 'external',
      logLevel: 'silent',
      // Keep imports of types, because their files are needed to compile the handout.
      tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    });
    const seen = new Set(Object.keys(metafile.inputs).map((path) => path.split(sep).join('/')));
    // The bundler omits files that are imported only for their types.
    return [...seen, ...importedBy(lab, seen)];
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    const [first] = errors ?? [];
    if (first === undefined) throw error;
    const place = first.location ? ` (${first.location.file}:${first.location.line})` : '';
    throw new HandoutRefused(`${lab.name} does not compile${place}: ${first.text}`);
  }
}

/** Further files that the files `seen` import, directly or through each other. */
function importedBy(lab: Lab, seen: ReadonlySet<string>): string[] {
  const found = new Set<string>();
  // The loop adds the files that it finds, because they may import further files.
  const waiting = [...seen];
  for (let path = waiting.shift(); path !== undefined; path = waiting.shift()) {
    const text = textOf(lab.dir, path) ?? '';
    for (const [, specifier = ''] of text.matchAll(/\bfrom ['"](\.[^'"]+)['"]/g)) {
      const file = resolve(lab.dir, path, '..', specifier);
      const next = relative(resolve(lab.dir), file).split(sep).join('/');
      if (seen.has(next) || found.has(next) || textOf(lab.dir, next) === undefined) continue;
      if (!isImported(specifier, text)) continue;
      found.add(next);
      waiting.push(next);
    }
  }
  return [...found];
}

/** False for a file that only a comment names: that may be a test which the instructor has withdrawn. */
function isImported(specifier: string, source: string): boolean {
  // The compiler would drop the imports of types together with the comments.
  const withTypes = source.replace(/\b(import|export)\s+type\s+(?=[{*]|\w+\s+from\b)/g, '$1 ');
  try {
    const { code } = transformSync(withTypes, {
      loader: 'ts',
      minifyWhitespace: true,
      legalComments: 'none',
      tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    });
    return code.includes(JSON.stringify(specifier));
  } catch {
    // A file that does not compile imports nothing.
    return false;
  }
}
