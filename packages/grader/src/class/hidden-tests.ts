import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { LabTest } from '@netsplit/harness';
import { importLabFile } from '@netsplit/harness/host';
import { build, transform } from 'esbuild';

/** The instructor's hidden tests cannot be used; the message gives the reason. */
export class HiddenTestsUnusable extends Error {
  override readonly name = 'InputError';
}

/**
 * Bundles an instructor's hidden tests into one module: a folder with an `index.ts` that exports `tests`, like a lab's
 * `tests/`. Imports of packages stay imports, so that every machine uses the course's own.
 *
 * @throws {HiddenTestsUnusable}
 */
export async function bundleHidden(folder: string): Promise<string> {
  return bundle(folder);
}

/** Bundles the hidden tests of a round again. Returns the kept module if its code is the same, so that its hash stays. */
export async function rebundleHidden(folder: string, kept: string | undefined): Promise<string> {
  const fresh = await bundle(folder);
  if (kept === undefined || fresh === kept) return fresh;
  // In older rounds, the module names its files from the working folder.
  const isSame =
    (await withoutComments(fresh)) === (await withoutComments(kept)) ||
    (await bundle(folder, process.cwd())) === kept;
  return isSame ? kept : fresh;
}

async function withoutComments(code: string): Promise<string> {
  return (await transform(code, { minifyWhitespace: true })).code;
}

/** @param base the module names its files from this folder; default that of the tests */
async function bundle(folder: string, base?: string): Promise<string> {
  const entry =
    existsSync(folder) && statSync(folder).isDirectory() ? join(folder, 'index.ts') : folder;
  if (!existsSync(entry)) {
    throw new HiddenTestsUnusable(
      `There are no hidden tests in ${folder}: it has no index.ts that exports \`tests\`.`,
    );
  }
  try {
    const { outputFiles } = await build({
      entryPoints: [resolve(entry)],
      absWorkingDir: base ?? dirname(realpathSync(entry)),
      bundle: true,
      write: false,
      format: 'esm',
      platform: 'node',
      target: 'node26',
      packages: 'external',
      logLevel: 'silent',
    });
    return outputFiles[0]?.text ?? '';
  } catch (error) {
    const [why = ''] = (error instanceof Error ? error.message : String(error))
      .split('\n')
      .slice(1);
    throw new HiddenTestsUnusable(`The hidden tests cannot be read: ${why}`);
  }
}

/** Loads such a module, with the packages of the course that has the lab, or else of the grader's course. */
export async function loadHidden(code: string, labDir: string): Promise<readonly LabTest[]> {
  // Node.js finds packages from a module's folder, so the module is written there for a moment, for this user only.
  const packages = packagesAbove(labDir) ?? packagesAbove(import.meta.dirname);
  if (packages === undefined)
    throw new HiddenTestsUnusable(`${labDir} is not within a course that is installed.`);
  const folder = join(packages, '.cache', 'netsplit');
  mkdirSync(folder, { recursive: true });
  const hash = createHash('sha256').update(code).digest('hex').slice(0, 16);
  const file = join(folder, `hidden-${hash}-${process.pid}.mjs`);
  writeFileSync(file, code, { mode: 0o600 });
  try {
    // The instructor's module is trusted; anything but a list is reported.
    const { tests } = await importLabFile<{ tests: readonly LabTest[] }>(file);
    if (!Array.isArray(tests)) {
      throw new HiddenTestsUnusable('The hidden tests do not export `tests` as a list.');
    }
    const odd = tests.findIndex((test) => typeof Object(test).id !== 'string');
    if (odd >= 0) {
      throw new HiddenTestsUnusable(
        `Entry ${odd + 1} of the hidden \`tests\` is no test. If it is a list of tests, write ... before it.`,
      );
    }
    return tests as readonly LabTest[];
  } finally {
    rmSync(file, { force: true });
  }
}

/** @throws {HiddenTestsUnusable} for an empty list: a class would be graded without the tests that its instructor has named */
export function expectHiddenTests(tests: readonly LabTest[], folder: string): void {
  if (tests.length > 0) return;
  throw new HiddenTestsUnusable(
    `There are no hidden tests in ${folder}: its \`tests\` is an empty list. Add the tests to that list, or leave out --hidden.`,
  );
}

function packagesAbove(folder: string): string | undefined {
  for (let at = folder; ; at = dirname(at)) {
    const packages = join(at, 'node_modules');
    if (existsSync(join(packages, '@netsplit', 'harness'))) return packages;
    if (dirname(at) === at) return undefined;
  }
}
