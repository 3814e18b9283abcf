import { build, type BuildFailure, type Plugin, transform } from 'esbuild';
import { existsSync, readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { basename, dirname, join, resolve } from 'node:path';
import { withAwaitedReturns, withOwnHelpers, withoutOldErrors } from './corrections.ts';
import { fileNames } from './file-names.ts';
import { HELPERS_MODULE } from './world/syntax/esbuild-helpers.ts';

/** The code of a service and all that it imports, as one script. */
export interface Bundle {
  /**
   * Evaluates to a function with two parameters: the globals by name, and a function that returns a module
   * of Node.js.
   */
  readonly script: string;
  /** The source map, as JSON. */
  readonly map: string;
}

/** A service whose code cannot be bundled. */
export class ServiceError extends Error {
  override readonly name = 'ServiceError';
}

// `keepNames` puts calls of this helper into functions. `new Function` with the text of one looks for it among the globals.
if (!('__name' in globalThis)) {
  const named = (target: object, value: string): object =>
    Object.defineProperty(target, 'name', { value, configurable: true });
  Object.defineProperty(globalThis, '__name', { value: named, writable: true, configurable: true });
}

/** The made-up file that imports the service. */
const ENTRY = 'netsplit-entry.js';

/** The name that holds the replacements of global names. */
const GIVEN = '$netsplit';

const HELPERS = `${GIVEN}(${JSON.stringify(HELPERS_MODULE)})`;

/** Replaces `Array.fromAsync`, whose promises are not those of the simulation. */
const FROM_ASYNC = `async function $fromAsync(items, map, self) {
  const isIterable = items[Symbol.asyncIterator] ?? items[Symbol.iterator];
  const all = [];
  for await (const item of isIterable ? items : Array.from(items)) {
    all.push(map === undefined ? item : await map.call(self, item, all.length));
  }
  return all;
}`;

/**
 * Bundles a service, and turns its async functions into generators, whose promises are those of the simulation.
 *
 * @param names the globals that the service finds in place of those of Node.js
 * @throws {ServiceError} with the file and line of each error
 */
export async function bundleService(file: string, names: readonly string[]): Promise<Bundle> {
  const path = resolve(file);
  const common = {
    charset: 'utf8',
    logLevel: 'silent',
    target: 'es2025',
    // esbuild never ends if it has to quote a file whose last line ends in a Latin-1 letter.
    sourcesContent: false,
  } as const;
  try {
    const { outputFiles } = await build({
      // esbuild would drop imports that Node.js runs, and even the service itself.
      ignoreAnnotations: declaresSideEffects(dirname(path)),
      ...common,
      stdin: {
        contents: `import ${JSON.stringify(`./${basename(path)}`)};`,
        resolveDir: dirname(path),
        sourcefile: ENTRY,
      },
      bundle: true,
      // Without it a class that mentions itself gets another name, and so do its errors.
      keepNames: true,
      write: false,
      format: 'esm',
      platform: 'node',
      sourcemap: 'inline',
      outfile: `${path}.bundle.js`,
      plugins: [builtins, fileNames(path)],
    });
    // A comment with its name begins each file.
    const bundled = withOwnHelpers(outputFiles[0]?.text ?? '', /^\/\/ /m, HELPERS);
    const end = bundled.lastIndexOf('//# sourceMappingURL=');
    const helper = bundled.includes('Array.fromAsync') ? FROM_ASYNC : '';
    const { code, map } = await transform(
      // Wrapped in an async function, because the top level of a module may await.
      `const $main = async () => { ${bundled.slice(0, end)}};${helper}\n${bundled.slice(end)}`,
      {
        ...common,
        sourcemap: 'external',
        sourcefile: `${path}.bundle.js`,
        define: { 'Array.fromAsync': '$fromAsync' },
        supported: { 'async-await': false, 'async-generator': false, 'for-await': false },
      },
    );
    const own = withOwnHelpers(code, /^const \$main = /m, HELPERS);
    const corrected = withAwaitedReturns(withoutOldErrors(own));
    const script = `(($globals, ${GIVEN}) => { 'use strict'; const { ${names.join(', ')} } = $globals; ${corrected}\nreturn $main(); })`;
    return { script, map };
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    if (errors === undefined) throw error;
    const messages = errors.map(({ text, location }) =>
      location === null || basename(location.file) === ENTRY
        ? text
        : `${location.file}:${location.line}: ${text}`,
    );
    throw new ServiceError(messages.join('\n'), { cause: error });
  }
}

/** Whether the nearest `package.json` has the field `sideEffects`. */
function declaresSideEffects(folder: string): boolean {
  const file = join(folder, 'package.json');
  if (existsSync(file)) return /"sideEffects"\s*:/.test(readFileSync(file, 'utf8'));
  return dirname(folder) !== folder && declaresSideEffects(dirname(folder));
}

/** Takes modules of Node.js from the service's world. */
const builtins: Plugin = {
  name: 'netsplit-builtins',
  setup({ onResolve, onLoad }) {
    const known = new Set(builtinModules);
    onResolve({ filter: /^(node:)?[a-z_0-9]+(\/[a-z_0-9]+)?$/ }, ({ path }) => {
      const name = path.replace(/^node:/, '');
      const isBuiltin = path.startsWith('node:') || known.has(name);
      return isBuiltin ? { path: name, namespace: 'netsplit' } : undefined;
    });
    onResolve({ filter: /^@?netsplit\/services\/here$/ }, () => ({
      path: 'here',
      namespace: 'netsplit',
    }));
    onLoad({ filter: /./, namespace: 'netsplit' }, ({ path }) => ({
      contents: `module.exports = ${GIVEN}(${JSON.stringify(path)});`,
      loader: 'js',
    }));
  },
};
