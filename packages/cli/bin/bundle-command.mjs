import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const BIN = dirname(fileURLToPath(import.meta.url));
const require = createRequire(import.meta.url);

/** Packages of others that go into the bundle, because they consist of many files. The rest are loaded from where they are installed. */
const BUNDLED_PACKAGES = ['zod', 'diff', 'csv-parse', '@noble/hashes'];

/** Packages in CommonJS. To import one, Node first searches its text for exports, which takes longer than to run it. */
const REQUIRED_PACKAGES = /^esbuild$/;

/** Packages that few runs call. They are loaded at the first use of their default export. */
const LATE_PACKAGES = /^iconv-lite$/;

/** Options of esbuild for entries that share their common modules. */
export const SHARED_MODULES = {
  outExtension: { '.js': '.mjs' },
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node26',
  metafile: true,
  logLevel: 'silent',
};

/**
 * Writes `entry0.mjs`, `library0.mjs` and so on into a folder. They share what they have in common.
 *
 * @returns {Promise<string[]>} the files whose changes make the bundle out of date
 */
export async function bundleCommand(entries, libraries, outdir) {
  // Loaded only here: the bundles of labs need this module on every start.
  const { build } = await import('esbuild');
  const starts = entries.map((entry, index) => [`entry${index}`, fileURLToPath(entry)]);
  const sources = libraries.map((library, index) => [
    `library${index}`,
    fileURLToPath(import.meta.resolve(library)),
  ]);
  const { metafile } = await build({
    absWorkingDir: BIN,
    entryPoints: Object.fromEntries([...starts, ...sources]),
    outdir,
    ...SHARED_MODULES,
    plugins: [packagesAreRequired, packagesLoadLate, packagesStayOutside, filesKnowTheirPlace],
  });
  const files = Object.keys(metafile.inputs)
    .filter((path) => !/^(required|late):/.test(path))
    .map((path) => resolve(BIN, path));
  return [
    ...new Set([...files.map(standIn), ...missingManifests(metafile)]),
    fileURLToPath(import.meta.url),
  ];
}

/**
 * The places where an install may put those of our packages that are missing now, as after a pull. The bundle is then out of
 * date: it would import their TypeScript as it is.
 */
function missingManifests({ inputs }) {
  return Object.entries(inputs).flatMap(([importer, { imports }]) =>
    imports
      .filter(({ path, external }) => external && path.startsWith('@netsplit/'))
      .flatMap(({ path }) => {
        const folders = createRequire(resolve(BIN, importer)).resolve.paths(path);
        const name = path.split('/').slice(0, 2);
        const manifests = folders.map((folder) => join(folder, ...name, 'package.json'));
        // esbuild also calls an import external if it has dropped it as unused.
        return manifests.some(existsSync) ? [] : manifests;
      }),
  );
}

/** A package changes with its version only: its manifest stands for all its files. */
function standIn(path) {
  const folders = BUNDLED_PACKAGES.map((name) => join('node_modules', name, '/'));
  const folder = folders.find((one) => path.includes(one));
  if (folder === undefined) return path;
  return join(path.slice(0, path.lastIndexOf(folder)), folder, 'package.json');
}

/** The code that requires a package. */
function requiring(name) {
  return `createRequire(${JSON.stringify(import.meta.url)})('${name}')`;
}

const packagesAreRequired = {
  name: 'packages-are-required',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: REQUIRED_PACKAGES }, ({ path }) => ({ path, namespace: 'required' }));
    onLoad({ filter: /./, namespace: 'required' }, ({ path }) => {
      const names = Object.keys(require(path)).filter((name) => name !== 'default');
      return {
        contents: `import { createRequire } from 'node:module'; export const { ${names.join()} } = ${requiring(path)};`,
      };
    });
  },
};

const packagesLoadLate = {
  name: 'packages-load-late',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: LATE_PACKAGES }, ({ path }) => ({ path, namespace: 'late' }));
    onLoad({ filter: /./, namespace: 'late' }, ({ path }) => ({
      contents: `import { createRequire } from 'node:module'; let loaded;
        export default new Proxy({}, { get: (_, name) => (loaded ??= ${requiring(path)})[name] });`,
    }));
  },
};

const packagesStayOutside = {
  name: 'packages-stay-outside',
  setup({ onResolve, resolve }) {
    const isPackageName = /^[^./]/;
    onResolve(
      { filter: isPackageName },
      async ({ path, kind, importer, resolveDir, pluginData }) => {
        if (kind === 'entry-point' || pluginData === ASKED) return undefined;
        if (BUNDLED_PACKAGES.some((name) => `${path}/`.startsWith(`${name}/`))) return undefined;
        if (!path.startsWith('@netsplit/')) return { path, external: true };
        // A handout has no grader: the commands that need it say so, and the others are bundled all the same.
        const { errors } = await resolve(path, { kind, importer, resolveDir, pluginData: ASKED });
        return errors.length === 0 ? undefined : { path, external: true };
      },
    );
  },
};

/** Marks a question of the plugin's own, which it must not answer itself. */
const ASKED = Symbol('asked by this plugin');

/** Files look for others beside them, from `import.meta.url`: it stays the address of the source file. */
const filesKnowTheirPlace = {
  name: 'files-know-their-place',
  setup({ onLoad }) {
    onLoad({ filter: /\.(ts|m?js)$/ }, ({ path }) => {
      const text = readFileSync(path, 'utf8');
      if (!text.includes('import.meta.url')) return undefined;
      const address = JSON.stringify(pathToFileURL(path).href);
      // Not where it stands in quotes, as a part of code that is generated.
      const contents = text.replaceAll(/(?<!['"])import\.meta\.url/g, () => address);
      return { contents, loader: path.endsWith('.ts') ? 'ts' : 'js' };
    });
  },
};
