import { url as inspectorUrl } from 'node:inspector';
import { join, resolve } from 'node:path';
import type { ValueCodec } from '@netsplit/simulator';
import type { Contract } from '../contract/contract.ts';
import type { CodePlace, Explanation, Hosting, LoopCount } from '../contract/hosting.ts';
import { unknownRole } from './subject-for.ts';
import { type Bundle, bundleSubject, realmScript } from './bundle.ts';
import type { SourceFile } from './check.ts';
import { Realm, type RunnableCode } from './context.ts';
import { type CheckCache, collectFiles, type SubjectFiles } from './files.ts';
import { withCountedLoops } from './counted-loops.ts';
import { definitionOf } from './definition.ts';
import { earlyRead } from './early-reads.ts';
import { guard } from './guard.ts';
import { applyMutant, readMutant } from './mutant.ts';
import { repeatIfPaused } from './pauses.ts';
import { scaledTimeout } from './scaled-timeout.ts';
import { type LoadableScript, SharedCode } from './shared-code.ts';
import { type Problem, SubjectError } from './problem.ts';
import { type ExportFacts, factsOf } from './facts.ts';
import { classNamesOf, expectExports, type MissingExports, throwIfMissing } from './roles.ts';
import { type MappedError, StackMapper } from './stack.ts';

/** The code of a lab to load: a folder of the lab, or its solution with the mistake of a mutant. */
export type SubjectSource =
  | 'src'
  | 'solution'
  | 'another-solution'
  | 'starter'
  | { readonly mutant: string };

export interface LoadOptions {
  readonly labDir: string;
  readonly source: SubjectSource;
  /** Texts that replace those on the disk, by absolute path. Not for a mutant. */
  readonly edited?: ReadonlyMap<string, string>;
  /** The contract from the lab's contract.ts. */
  readonly contract: Contract;
  /** A cache of checks, to load many versions of the same code. */
  readonly checks?: CheckCache;
  /** Time limit for some events of a run, after which a handler counts as hanging. Default 2 s. A busy machine gets more. */
  readonly timeoutMs?: number;
}

/** A student's code, ready to be run. */
export interface LoadedSubject extends Hosting {
  readonly valueCodec: ValueCodec;
  /** The source files, with the changes of a mutant. */
  readonly files: readonly SourceFile[];
  /** Problems that do not keep the code from running. */
  readonly warnings: readonly string[];
  /** The compiled code, for a host in another process. */
  readonly bundle: Bundle;
  guard<Result>(run: () => Result, timeoutMs?: number): Result;
  /** The error with all of the student's stack frames; `explain` shows only the first. */
  mapError(thrown: unknown): MappedError;
  /** Loads the current files as a new subject. */
  reload(): Promise<LoadedSubject>;
}

export const TIMEOUT_MS = 2000;

/**
 * Loads the code of a lab: checks it, bundles it, and evaluates it once to find errors.
 *
 * @throws {SubjectError} that lists every problem with its file, line and cure
 * @example
 * const subject = await loadSubject({ labDir: 'labs/first-contact', source: 'src', contract });
 */
export async function loadSubject(options: LoadOptions): Promise<LoadedSubject> {
  return load(options, options.checks ?? new Map());
}

/** A student's code as text, checked and bundled but not run, for a host in another process. */
export interface BundledSubject extends Pick<
  LoadedSubject,
  'name' | 'codeHash' | 'contract' | 'files' | 'warnings' | 'bundle'
> {
  /** Names of the classes in the bundle, by index. */
  readonly classNames: readonly string[];
  /** The error with all of the student's stack frames. */
  mapError(thrown: unknown): MappedError;
  /** Explains the error to the student. */
  explain(thrown: unknown): Explanation;
  /** Finds the line where the code of a role defines a member, for errors whose stack does not have it. */
  define(member: string, role: string): CodePlace | undefined;
  /** The student's line at an offset in the bundle. */
  placeAt?(offset: number): CodePlace | undefined;
  /** The first line that reads an imported value before its file has run. */
  earlyRead?(): Problem | undefined;
  /** Checks the exports of the evaluated bundle, and returns the missing ones. @throws {SubjectError} */
  expectExports(facts: ExportFacts): Promise<MissingExports>;
  /** The problem to report if the bundle cannot be evaluated. */
  failedToLoad(thrown: unknown): SubjectError;
}

/**
 * Checks and bundles the code of a lab, and evaluates nothing of it.
 *
 * @throws {SubjectError}
 */
export function bundleCode(options: Omit<LoadOptions, 'timeoutMs'>): Promise<BundledSubject> {
  return bundleFrom(options, options.checks ?? new Map());
}

async function bundleFrom(
  options: Omit<LoadOptions, 'timeoutMs'>,
  cache: CheckCache,
): Promise<BundledSubject> {
  const { contract } = options;
  const classNames = classNamesOf(contract);
  const files = await readSource(options, cache);
  const bundle = await bundleSubject(files, classNames, contract.functions ?? [], isDebugged());
  const stack = new StackMapper(bundle, files.files);
  const sources = [...files.files.values()];
  return {
    name: nameOf(options.source),
    codeHash: files.codeHash,
    contract,
    files: sources,
    warnings: files.warnings,
    bundle,
    classNames,
    mapError: (thrown) => stack.map(thrown),
    explain: (thrown) => stack.explain(thrown),
    define: (member, role) => definitionOf(member, role, contract, sources),
    placeAt: (offset) => stack.placeAt(offset),
    expectExports: (facts) => expectExports(facts, files, contract),
    earlyRead: () => earlyRead(bundle, stack),
    failedToLoad: (thrown) => failedToLoad(thrown, bundle, stack),
  };
}

/** A realm is frozen, so the versions of one code can share it. Its own code is then optimized only once. */
const realms = new WeakMap<CheckCache, Realm>();

async function load(options: LoadOptions, cache: CheckCache): Promise<LoadedSubject> {
  // esbuild runs both at once.
  const [bundled, inside] = await Promise.all([bundleFrom(options, cache), realmScript()]);
  const { checks } = options;
  const realm = (checks && realms.get(checks)) ?? new Realm(inside);
  if (checks !== undefined) realms.set(checks, realm);
  const { code: text, filename } = bundled.bundle;
  const script = { text, load: (one: string) => realm.load(one, filename) };
  const hosting = await sharingHostingOf(bundled, script, options.timeoutMs);
  return {
    ...hosting,
    countLoops: () => countLoops(bundled, realm, options.timeoutMs),
    reload: () => load(options, cache),
  };
}

async function countLoops(
  bundled: BundledSubject,
  realm: Realm,
  timeoutMs: number | undefined,
): Promise<LoopCount<Hosting>> {
  const counted = withCountedLoops(bundled.bundle, realm);
  return {
    counting: await hostingOf(bundled, counted.code, timeoutMs),
    endlessLoop: () => {
      const offset = counted.endlessLoop();
      return offset === undefined ? undefined : bundled.placeAt?.(offset);
    },
  };
}

/** Like {@link hostingOf}, but the nodes of a test can share one evaluation. @throws {SubjectError} */
export async function sharingHostingOf(
  bundled: BundledSubject,
  script: LoadableScript,
  timeoutMs?: number,
): Promise<Omit<LoadedSubject, 'reload'>> {
  const code = new SharedCode(script, bundled.bundle);
  return { ...(await hostingOf(bundled, code, timeoutMs)), sharing: (run) => code.sharing(run) };
}

/** Hosts the nodes and functions of a bundle that is loaded in its realm. @throws {SubjectError} */
export async function hostingOf(
  bundled: BundledSubject,
  code: RunnableCode,
  timeoutMs = TIMEOUT_MS,
): Promise<Omit<LoadedSubject, 'reload'>> {
  const { classNames, contract } = bundled;
  const { functions = [] } = contract;
  const missing = await tryOut(code, bundled);
  return {
    ...bundled,
    valueCodec: code.realm.valueCodec,
    factory: (role) => {
      const { [role]: className } = contract.roles;
      if (className === undefined)
        throw new RangeError(unknownRole(role, Object.keys(contract.roles)));
      throwIfMissing(className, missing);
      return code.factory(classNames.indexOf(className));
    },
    call: (name, args, print) => {
      throwIfMissing(name, missing);
      return code.call(functions.indexOf(name), args, print);
    },
    guard: (run, limitMs = scaledTimeout(timeoutMs)) => guard(run, limitMs),
  };
}

/** The files of a lab's code and their hash, without loading the code. */
export function sourceOf(options: Omit<LoadOptions, 'contract'>): Promise<SubjectFiles> {
  return readSource(options, options.checks ?? new Map());
}

/** The hash that traces and results have for a lab's code. It reads the files and runs none of them. @throws {SubjectError} */
export async function codeHashOf(labDir: string, source: SubjectSource): Promise<string> {
  return (await sourceOf({ labDir, source })).codeHash;
}

function nameOf(source: SubjectSource): string {
  return typeof source === 'string' ? source : `mutant:${source.mutant}`;
}

async function readSource(
  options: Omit<LoadOptions, 'contract'>,
  cache: CheckCache,
): Promise<SubjectFiles> {
  const labDir = resolve(options.labDir);
  const { source } = options;
  if (typeof source === 'string') {
    return collectFiles({ labDir, sourceDir: join(labDir, source) }, options.edited, cache);
  }
  const edited = await applyMutant(labDir, await readMutant(labDir, source.mutant));
  return collectFiles({ labDir, sourceDir: join(labDir, 'solution') }, edited, cache);
}

/** Time limit for evaluating the files, enough for a slow machine. */
const EVALUATION_MS = 1000;

async function tryOut(code: RunnableCode, bundled: BundledSubject): Promise<MissingExports> {
  let evaluated;
  try {
    evaluated = await repeatIfPaused(() =>
      guard(() => code.evaluate(), scaledTimeout(EVALUATION_MS)),
    );
  } catch (thrown) {
    throw bundled.failedToLoad(thrown);
  }
  return bundled.expectExports(factsOf(evaluated));
}

function failedToLoad(thrown: unknown, bundle: Bundle, stack: StackMapper): SubjectError {
  const { message, frames } = stack.map(thrown);
  const [top] = frames;
  const file = top?.file ?? 'index.ts';
  const where = { file, line: top?.line, column: top?.column, excerpt: top?.codeFrame };
  const failure = { ...where, what: `fails while it is loaded: ${message}` };
  const cause = earlyRead(bundle, stack);
  return new SubjectError(cause === undefined ? [failure] : [failure, cause]);
}

/**
 * Whether a debugger may be used. Then the bundle contains its source map with the paths of the sources, so that the debugger
 * finds the breakpoints in the student's files. The script is named as a file of the lab's folder, because VS Code uses source
 * maps only for scripts within the workspace.
 *
 * Otherwise the map is left out: it is twice as long as the code, and parsed with it.
 */
function isDebugged(): boolean {
  return (
    inspectorUrl() !== undefined ||
    (process.env['NETSPLIT_DEBUG'] ?? '') !== '' ||
    process.execArgv.some((argument) => argument.startsWith('--inspect'))
  );
}
