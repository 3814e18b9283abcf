// The command and its libraries consist of hundreds of files, which take longer to load than most commands run. This module finds a
// bundle of them in `node_modules/.cache/netsplit`, and makes a new one when a file has changed. The bundle has:
//
//   entry0.mjs    the first of ENTRIES, and so on
//   library0.mjs  the first of LIBRARIES, and so on
//   labs/         the bundles of labs, which import these libraries
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { cachedBundle } from './bundle-cache.mjs';

const BIN = dirname(fileURLToPath(import.meta.url));

/** The command, and the modules that its threads and processes begin with, from `src/`. A handout has no grader. */
const ENTRIES = [
  'main',
  'survivors/try-mutation',
  'threads/cover-test',
  'threads/record-mutant',
  'threads/run-test',
  'threads/verify-step',
  '../../grader/src/class/process/main',
  '../../grader/src/grade/parser/main',
].filter((entry) => existsSync(new URL(sourceOf(entry))));

/** The file URL of an entry's source: TypeScript in a clone, JavaScript in an installed package. */
export function sourceOf(entry) {
  const paths = ['ts', 'js'].map((extension) => join(BIN, '../src', `${entry}.${extension}`));
  return pathToFileURL(paths.find(existsSync) ?? paths[0]).href;
}

/** The packages that a lab's files import. They must get the copies that the command has. */
const LIBRARIES = [
  '@netsplit/simulator',
  '@netsplit/simulator/node',
  '@netsplit/simulator/host',
  '@netsplit/simulator/trace',
  '@netsplit/simulator/file',
  '@netsplit/checkers',
  '@netsplit/explorer',
  '@netsplit/harness',
  '@netsplit/harness/host',
  '@netsplit/harness/mutation',
  '@netsplit/harness/realm',
  '@netsplit/harness/thrown',
];

/**
 * The bundle of the command. It is made if there is none, or if a file has changed since.
 *
 * @returns {Promise<{ folder: string, entries: Record<string, string>, libraries: Record<string, string> } | undefined>} file URLs: of each entry by its
 *   source, and of each library by its name.
 *   Undefined if no bundle can be made, for example in a folder that cannot be written; the sources then run as they are.
 */
export async function commandBundle() {
  if (process.env['NETSPLIT_BUNDLE'] === 'off') return undefined;
  try {
    const cache = join(nodeModules(), '.cache/netsplit');
    // A copied node_modules has a bundle that names files of the original, and an earlier version had other entries.
    const version = [BIN, ...ENTRIES, ...LIBRARIES].join();
    const make = async (folder) => {
      // Loaded only here: most starts find a bundle.
      const { bundleCommand } = await import('./bundle-command.mjs');
      return bundleCommand(ENTRIES.map(sourceOf), LIBRARIES, folder);
    };
    return urlsIn(await cachedBundle(cache, version, make));
  } catch {
    return undefined;
  }
}

/** The `node_modules` with Netsplit's packages: that of a clone, or of the project in which Netsplit is installed. */
function nodeModules() {
  for (let folder = BIN; folder !== dirname(folder); folder = dirname(folder)) {
    const found = join(folder, 'node_modules');
    if (existsSync(join(found, 'esbuild'))) return found;
  }
  throw new Error('no node_modules has esbuild');
}

function urlsIn(folder) {
  const urlOf = (name) => pathToFileURL(join(folder, `${name}.mjs`)).href;
  const libraries = LIBRARIES.map((library, index) => [library, urlOf(`library${index}`)]);
  const entries = ENTRIES.map((entry, index) => [sourceOf(entry), urlOf(`entry${index}`)]);
  return { folder, entries: Object.fromEntries(entries), libraries: Object.fromEntries(libraries) };
}
