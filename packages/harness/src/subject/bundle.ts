import { build, type BuildFailure, type BuildOptions, type Message } from 'esbuild';
import { createRequire } from 'node:module';
import { dirname, extname, join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { syntaxProblem } from './check.ts';
import { checkedFilesPlugin } from './checked-files-plugin.ts';
import type { SubjectFiles } from './files.ts';
import { type Problem, SubjectError } from './problem.ts';

/** The compiled code of a subject as strings, for example for the jail's child process. */
export interface Bundle {
  /** A script whose value is a function: `(console) => Evaluated`. */
  readonly code: string;
  /** The source map, as JSON. */
  readonly map: string;
  /** The name of the script. Relative names in its source map start from there. */
  readonly filename: string;
}

/**
 * The entry point of a bundle. It exports the members of `subject` one by one: `subject` as a whole would become an object of
 * getters, which takes 40 of the 60 µs of an evaluation.
 */
function entry(classNames: readonly string[], functionNames: readonly string[]): string {
  const members = (names: readonly string[]): string =>
    names.map((name) => `subject.${name}`).join();
  return `
import * as subject from './index.ts';
import { hostNode, present } from '@netsplit/simulator/host';
import { Node } from '@netsplit/simulator/node';
$evaluated = { hostNode, present, Node, classes: [${members(classNames)}], functions: [${members(functionNames)}] };
`;
}

/** Adds a value to what the evaluation of a bundle returns. All lines of the lab's files keep their places. */
export function withValue(code: string, name: string, expression: string): string {
  const start = '$evaluated = {';
  const at = code.lastIndexOf(start) + start.length;
  return `${code.slice(0, at)} ${name}: ${expression},${code.slice(at)}`;
}

/** Fixed options of the compiler: a tsconfig.json beside the code must have no effect. */
const OPTIONS = {
  bundle: true,
  write: false,
  format: 'iife',
  target: 'es2025',
  // In a loop, esbuild's replacement for `using` throws the error of an earlier round again.
  supported: { using: true },
  charset: 'utf8',
  logLevel: 'silent',
  tsconfigRaw: { compilerOptions: { target: 'ES2025', useDefineForClassFields: true } },
} as const satisfies BuildOptions;

/**
 * Bundles a student's files, from memory.
 *
 * esbuild's `context.rebuild` would be a little faster, but its context has to be disposed of.
 *
 * @param isDebugged whether the script also contains its source map, for a debugger
 * @throws {SubjectError}
 */
export async function bundleSubject(
  files: SubjectFiles,
  classNames: readonly string[],
  functionNames: readonly string[],
  isDebugged: boolean,
): Promise<Bundle> {
  const { labDir, sourceDir } = files;
  const outfile = join(labDir, `${files.sourceDir.slice(labDir.length + 1)}.bundle.js`);
  try {
    const { outputFiles } = await build({
      ...OPTIONS,
      stdin: {
        contents: entry(classNames, functionNames),
        resolveDir: sourceDir,
        sourcefile: 'netsplit-entry.ts',
        loader: 'ts',
      },
      absWorkingDir: labDir,
      outfile,
      sourcemap: isDebugged ? 'both' : 'external',
      // Only a debugger reads the sources.
      sourcesContent: isDebugged,
      // A line of its own, which esbuild includes in the source map.
      banner: { js: '((console) => { let $evaluated;' },
      footer: { js: 'return $evaluated; })' },
      plugins: [checkedFilesPlugin(files)],
    });
    const output = (suffix: string): string =>
      outputFiles.find(({ path }) => path.endsWith(suffix))?.text ?? '';
    return { code: output('.js'), map: output('.map'), filename: pathToFileURL(outfile).href };
  } catch (error) {
    const { errors } = error as Partial<BuildFailure>;
    if (errors === undefined) throw error;
    throw new SubjectError(errors.map((message) => problemOf(message, files)));
  }
}

/** The names that a student's `index.ts` exports, to explain a missing one. */
export async function exportsOf(files: SubjectFiles): Promise<readonly string[]> {
  const { metafile } = await build({
    ...OPTIONS,
    format: 'esm',
    metafile: true,
    entryPoints: [join(files.sourceDir, 'index.ts')],
    absWorkingDir: files.labDir,
    outdir: files.labDir,
    plugins: [checkedFilesPlugin(files)],
  });
  return Object.values(metafile.outputs).flatMap((output) => output.exports);
}

function problemOf(message: Message, { labDir, files }: SubjectFiles): Problem {
  const name = message.location?.file;
  const file = name === undefined ? undefined : files.get(resolve(labDir, name));
  if (file !== undefined) return syntaxProblem(file, message);
  return { file: name ?? 'index.ts', line: message.location?.line, what: message.text };
}

const require = createRequire(import.meta.url);

let realmText: Promise<string> | undefined;

/**
 * The script that makes a realm: `realm/index.ts` with the simulator's value codec, bundled once a
 * process.
 */
export function realmScript(): Promise<string> {
  realmText ??= bundleRealm();
  return realmText;
}

async function bundleRealm(): Promise<string> {
  const here = fileURLToPath(import.meta.url);
  const { outputFiles } = await build({
    ...OPTIONS,
    entryPoints: [join(dirname(here), 'realm', `index${extname(here)}`)],
    globalName: 'bundle',
    banner: { js: '(() => {' },
    footer: { js: 'return bundle; })' },
    // Through the simulator's index.ts, esbuild would read the whole simulator, though one module is used:
    // 70 ms at every start, against 5.
    alias: {
      '@netsplit/simulator': simulatorFile('value/codec'),
      '@netsplit/simulator/node': simulatorFile('random/logarithm'),
    },
  });
  return outputFiles[0]?.text ?? '';
}

/** Whether a file is one of the simulator, by its name in a bundle. */
export function isOfSimulator(file: string, { filename }: Bundle): boolean {
  const sources = resolve(dirname(simulatorFile('value/codec')), '..');
  return resolve(dirname(fileURLToPath(filename)), file).startsWith(sources + sep);
}

function simulatorFile(name: string): string {
  const host = require.resolve('@netsplit/simulator/host');
  return resolve(dirname(host), `../${name}${extname(host)}`);
}
