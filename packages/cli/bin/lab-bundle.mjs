// Importing a lab's TypeScript file by file takes longer than most tests run. So the command imports a lab's files from a bundle,
// which it keeps beside its own.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cachedBundle } from './bundle-cache.mjs';
import { SHARED_MODULES } from './bundle-command.mjs';

/** The files of a lab that commands import most. They share the modules that they have in common. */
const ENTRIES = [
  'contract',
  'picture',
  'history',
  'mistranslation',
  'real',
  'tests/index',
  'scenarios/index',
  'plots/index',
];

/** The folder of each lab's bundle. A thread keeps its first one, as it keeps imported modules. */
const bundles = new Map();

/**
 * The URL of a lab's file in the lab's bundle. Undefined if the file must be imported as it is.
 *
 * @param {string} file an absolute path
 * @param {{ folder: string, libraries: Record<string, string> }} command the command's bundle
 */
export async function bundledLabFile(file, command) {
  const ending = (entry) => `${sep}${join(entry)}.ts`;
  const entry = ENTRIES.find((one) => file.endsWith(ending(one)));
  if (entry === undefined) return undefined;
  const labDir = file.slice(0, -ending(entry).length);
  if (!bundles.has(labDir)) bundles.set(labDir, bundleOf(labDir, command));
  const folder = await bundles.get(labDir);
  const copy = folder && join(folder, `${entry}.mjs`);
  return copy !== undefined && existsSync(copy) ? pathToFileURL(copy).href : undefined;
}

/** Undefined if the lab cannot be bundled. Importing its sources then works, or reports the cause. */
async function bundleOf(labDir, { folder, libraries }) {
  try {
    const real = realpathSync(labDir);
    const cache = join(
      folder,
      'labs',
      createHash('sha256').update(real).digest('hex').slice(0, 16),
    );
    return await cachedBundle(cache, real, (outdir) => bundleLab(real, libraries, outdir));
  } catch {
    return undefined;
  }
}

async function bundleLab(labDir, libraries, outdir) {
  const { build } = await import('esbuild');
  const sources = ENTRIES.map((entry) => [entry, join(labDir, `${entry}.ts`)]);
  const { metafile } = await build({
    absWorkingDir: labDir,
    entryPoints: Object.fromEntries(sources.filter(([, path]) => existsSync(path))),
    outdir,
    ...SHARED_MODULES,
    // The stack of an error in a test names the lab's own files.
    sourcemap: true,
    sourcesContent: false,
    tsconfigRaw: {},
    plugins: [plainLabsOnly(libraries)],
  });
  const inputs = Object.keys(metafile.inputs).map((path) => resolve(labDir, path));
  // A missing entry counts too: the bundle is out of date when the file appears.
  return [...new Set([...inputs, ...sources.map(([, path]) => path)])];
}

/** Code that asks for its own place, or imports while it runs, would behave differently in a bundle. */
const NEEDS_ITS_PLACE = /\bimport\s*[.(]|\brequire\s*\(/;

/** Gives a lab the command's libraries, and fails for a lab that needs more. */
function plainLabsOnly(libraries) {
  const refused = { errors: [{ text: 'cannot be bundled' }] };
  return {
    name: 'plain-labs-only',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[^.]/ }, ({ path, kind }) => {
        if (kind === 'entry-point') return undefined;
        if (Object.hasOwn(libraries, path)) return { path: libraries[path], external: true };
        return path === 'fast-check' || path.startsWith('node:') ? { external: true } : refused;
      });
      onLoad({ filter: /./ }, ({ path }) => {
        const contents = readFileSync(path, 'utf8');
        const isPlain = path.endsWith('.ts') && !NEEDS_ITS_PLACE.test(contents);
        return isPlain ? { contents, loader: 'ts' } : refused;
      });
    },
  };
}
