import type { Metafile, Plugin } from 'esbuild';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, resolve, sep } from 'node:path';
import type { SubjectFiles } from './files.ts';
import { filesNamedBy, withTsEnding } from './import-endings.ts';
import { caseless } from './letter-case.ts';
import { freezing } from './syntax/constants.ts';
import { isNodeLibrary, NODE_LIBRARY } from './syntax/imports.ts';

const require = createRequire(import.meta.url);

/**
 * Gives esbuild the checked texts of the student's files, and the simulator that the harness uses.
 *
 * The grader bundles outside the jail, on a disk that has solutions and hidden tests. So this plugin enforces the rule for
 * imports itself: the check reads a file with another parser, and may see other imports.
 */
export function checkedFilesPlugin(subject: SubjectFiles): Plugin {
  const { files, labDir, sourceDir } = subject;
  const given = join(labDir, 'given.ts');
  const spellings = new Map([...files.keys()].map((path) => [caseless(path), path]));
  return {
    name: 'netsplit-subject',
    setup({ initialOptions, onResolve, onLoad, onEnd }) {
      initialOptions.metafile = true;
      onResolve({ filter: /^/ }, ({ path, importer, resolveDir }) => {
        if (isNodeLibrary(path)) return { path: require.resolve(NODE_LIBRARY) };
        const isOfStudent = files.has(importer);
        const file = resolve(isOfStudent ? dirname(importer) : resolveDir, path);
        const own = filesNamedBy(file)
          .map((named) => (files.has(named) ? named : spellings.get(caseless(named))))
          .find((found) => found !== undefined);
        if (own !== undefined) return { path: own };
        if (!isOfStudent) {
          return path.startsWith('@netsplit/simulator/')
            ? { path: require.resolve(path) }
            : undefined;
        }
        if (!/^\.\.?[/\\]/.test(path)) return { errors: [notImported(path)] };
        if (file === given) return undefined;
        if (withTsEnding(file) === given && existsSync(given)) return { path: realpathSync(given) };
        // esbuild resolves `export { type Entry } from './log.ts'`, but needs no code of that file.
        const mayHaveTypes =
          withTsEnding(file) === join(labDir, 'contract.ts') || file.startsWith(sourceDir + sep);
        return mayHaveTypes ? { path, namespace: 'types' } : { errors: [notImported(path)] };
      });
      onLoad({ filter: /^/, namespace: 'types' }, () => ({ contents: 'export {};' }));
      onLoad({ filter: /^/ }, ({ path }) => {
        const file = files.get(path);
        if (file === undefined) return undefined;
        const contents =
          withoutSourceMap(file.text) + freezing(file.constants ?? [], basename(path));
        return { contents, loader: path.endsWith('.json') ? 'json' : 'ts' };
      });
      // esbuild never ends if it has to quote a file whose last line ends in a Latin-1 letter. Decoding replaces that letter.
      if (initialOptions.sourcesContent === true) {
        onLoad({ filter: /\.ts$/ }, ({ path }) => ({
          contents: readFileSync(path, 'utf8'),
          loader: 'ts',
        }));
      }
      onEnd(({ metafile }) => ({ errors: computedImports(metafile, subject).map(notImported) }));
    },
  };
}

const notImported = (path: string): { text: string } => ({
  text: `\`${path}\` cannot be imported here`,
});

/** esbuild would read the file that such a comment names. All columns stay the same. */
function withoutSourceMap(text: string): string {
  return text.replaceAll(/(?<=[#@] sourceMappingURL)=/g, ' ');
}

/** esbuild resolves a call with a computed path without asking its plugins, and lists it as a pattern. */
function computedImports(
  metafile: Metafile | undefined,
  { files, labDir }: SubjectFiles,
): readonly string[] {
  // The names start from the working folder, with its links resolved.
  const working = realpathSync(labDir);
  return Object.entries(metafile?.inputs ?? {})
    .filter(([name]) => files.has(resolve(working, name)))
    .flatMap(([, { imports }]) => imports)
    .filter(({ path, external }) => external === true && path.includes('*'))
    .map(({ path }) => path);
}
