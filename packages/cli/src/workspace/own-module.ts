import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { BuildFailure, Plugin } from 'esbuild';
import { InputError } from '../errors.ts';

/**
 * Loads a file of the user's from any folder, again on each call, and returns its exports.
 *
 * @param name the file as the user would type it
 * @throws {InputError} for any error of the file; with `hint` if there is no such file
 */
export async function loadOwnModule(
  path: string,
  name: string,
  hint?: string,
): Promise<Readonly<Record<string, unknown>>> {
  if (!existsSync(path)) throw new InputError(`There is no file ${name}.`, hint);
  if (!statSync(path).isFile()) throw new InputError(`${name} is a folder, not a file.`, hint);
  const code = await bundle(path, name);
  try {
    return await evaluate(code);
  } catch (error) {
    throw new InputError(`${name} cannot be loaded: ${wordsOf(error)}`, placeIn(path, name, error));
  }
}

/** Bundles the file with its imports, so that it does not matter which package the file is in. */
async function bundle(path: string, name: string): Promise<string> {
  // Loaded here: most commands that could take a user's file get none.
  const { build } = await import('esbuild');
  try {
    const { outputFiles } = await build({
      entryPoints: [path],
      bundle: true,
      write: false,
      outfile: `${path}.bundle.mjs`,
      format: 'esm',
      platform: 'node',
      target: 'node26',
      sourcemap: 'inline',
      // esbuild never ends if it has to quote a file whose last line ends in a Latin-1 letter.
      sourcesContent: false,
      // Names in a source map are relative to the code, which will be in another folder.
      sourceRoot: `${pathToFileURL(dirname(path)).href}/`,
      logLevel: 'silent',
      plugins: [ownPackages],
    });
    return outputFiles[0]?.text ?? '';
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? [];
    if (first === undefined) throw error;
    const line = first.location === null ? '' : `, line ${first.location.line}`;
    throw new InputError(`${name}${line}: ${first.text}.`);
  }
}

/** Resolves imports of Netsplit from here, because the user's file may be anywhere. */
const ownPackages: Plugin = {
  name: 'own packages',
  setup({ onResolve }) {
    onResolve({ filter: /^@?netsplit(\/|$)/ }, async ({ path }) => {
      // With the hooks, a name resolves to the bundled library. They are slow to start, and most models import only types.
      const { allowSources } = await import('@netsplit/harness/host');
      await allowSources();
      return { path: fileURLToPath(import.meta.resolve(path)) };
    });
  },
};

/**
 * Deletes the module's folder before the user's code runs: Ctrl-C in an endless loop would leave it behind.
 * It has no line end, so that the code keeps its line numbers.
 */
const DELETE_FOLDER =
  "process.getBuiltinModule('node:fs').rmSync(import.meta.dirname, { recursive: true, force: true });";

async function evaluate(code: string): Promise<Readonly<Record<string, unknown>>> {
  // A file, because a data: address would be repeated in every line of a stack trace.
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-module-'));
  const file = join(folder, 'module.mjs');
  try {
    writeFileSync(file, DELETE_FOLDER + code);
    process.setSourceMapsEnabled(true);
    return (await import(pathToFileURL(file).href)) as Readonly<Record<string, unknown>>;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function wordsOf(error: unknown): string {
  if (!(error instanceof Error)) return `it throws ${String(error)}`;
  return `${error.name}: ${error.message.split('\n')[0]}`;
}

/** The first line of the file that an error's stack names. */
export function placeIn(path: string, name: string, error: unknown): string | undefined {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  // A space in a path is %20 where the name comes from a source map.
  const names = [path, pathToFileURL(path).pathname];
  const line = names.flatMap((known) => {
    const at = stack.indexOf(`${known}:`);
    return at < 0 ? [] : (/^\d+/.exec(stack.slice(at + known.length + 1))?.[0] ?? []);
  })[0];
  return line === undefined ? undefined : `Look at ${name}, line ${line}.`;
}
