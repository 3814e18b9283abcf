import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Quarry } from '../hunt/par.ts';
import type { CheckCache } from '../subject/files.ts';
import {
  hashOfGiven,
  hashOfTests,
  type TestLogic,
  type TestVersion,
  withoutComments,
} from './test-version.ts';
import { listMutants, sourceOf, SubjectError, type SubjectSource } from '../subject/index.ts';

/**
 * The content of `mutants/failures.json`: which tests fail on each of a lab's mutants, and how. `verify` runs only the tests
 * that a mutant names. This table covers all tests; running them takes minutes, so the results are saved.
 */
export interface FailureTable {
  readonly netsplitFailures: 1;
  /** A hash of the lab's `given.ts` when the table was made. Older versions of Netsplit wrote none. */
  readonly given?: string;
  /** Mutant → the name of its hunt, where adding or deleting another mutant would have changed it. */
  readonly huntNames?: Readonly<Record<string, string>>;
  /** Mutant → the number of its hunt, also for deleted mutants. Older versions of Netsplit wrote none. */
  readonly huntNumbers?: Readonly<Record<string, number>>;
  /** The starter's failures. */
  readonly starter?: Failures;
  /** Mutant → its failures. */
  readonly mutants: Readonly<Record<string, MutantFailures>>;
  /** Hash of all tests → the tests at that time, by the hash of their module. Has an entry for each hash that a record was made with. */
  readonly tests?: Readonly<Record<string, TestVersion>>;
  /** Tells a reworded module of `tests` from one that checks something else. Older versions of Netsplit wrote none. */
  readonly logic?: TestLogic;
}

/** The tests that some code fails. */
export interface Failures {
  /** A hash of the code and of the tests that were run on it. */
  readonly of: string;
  /** Test → how it fails. A test that is not here passes. */
  readonly fails: Readonly<Record<string, string>>;
}

/** The tests that a mutant fails, and its bug hunt. */
export interface MutantFailures extends Failures {
  /** The goal of its bug hunt; absent if no property shows the mistake to a hunter. */
  readonly quarry?: Quarry;
}

const FILE = 'mutants/failures.json';

const NONE: FailureTable = { netsplitFailures: 1, mutants: {} };

/** Reads a lab's table. Returns a table without mutants if the file does not exist. */
export async function readFailureTable(labDir: string): Promise<FailureTable> {
  const file = join(labDir, FILE);
  if (!existsSync(file)) return NONE;
  const table = JSON.parse(await readFile(file, 'utf8')) as FailureTable;
  if (table.netsplitFailures !== 1) {
    throw new SubjectError([{ file: FILE, what: 'is of another version of Netsplit' }]);
  }
  return table;
}

/** Reads a lab's table, without the mutants that the lab lacks. A term's variant omits those that change the same lines as it does. */
export async function tableOfPresentMutants(labDir: string): Promise<FailureTable> {
  const [table, names] = await Promise.all([readFailureTable(labDir), listMutants(labDir)]);
  const present = Object.entries(table.mutants).filter(([name]) => names.includes(name));
  return { ...table, mutants: Object.fromEntries(present) };
}

/** Reads a lab's table, without its records if they were made with another `given.ts`. */
export async function tableOfPresentGiven(labDir: string): Promise<FailureTable> {
  const [table, given] = await Promise.all([readFailureTable(labDir), hashOfGiven(labDir)]);
  return { ...((table.given ?? given) === given ? table : NONE), given };
}

export async function writeFailureTable(labDir: string, table: FailureTable): Promise<void> {
  await writeFile(join(labDir, FILE), `${JSON.stringify(table, undefined, 2)}\n`);
}

/** The starter's name in a list of mutants. No mutant has it. */
export const STARTER = 'the starter';

/**
 * The names of all mutants whose record in the table is missing, out of date, or left over from a deleted mutant. Includes
 * `STARTER` if the starter's record is missing or out of date.
 */
export async function staleMutants(labDir: string): Promise<readonly string[]> {
  return (await surveyMutants(labDir)).stale;
}

/** Like {@link staleMutants}, and also names the code that cannot be loaded. Such code is not stale, because it cannot be recorded. */
export async function surveyMutants(
  labDir: string,
): Promise<{ readonly stale: readonly string[]; readonly unloadable: readonly string[] }> {
  const [names, table, tests] = await Promise.all([
    listMutants(labDir),
    tableOfPresentGiven(labDir),
    hashOfTests(labDir),
  ]);
  if (names.length === 0) return { stale: Object.keys(table.mutants), unloadable: [] };
  const stale: string[] = [];
  const unloadable: string[] = [];
  const checks: CheckCache = new Map();
  const look = async (name: string, source: SubjectSource, known?: Failures): Promise<void> => {
    const code = await codeOf({ labDir, source, checks }).catch(() => undefined);
    if (code === undefined) unloadable.push(name);
    else if (!isOf(known, tests, code)) stale.push(name);
  };
  await look(STARTER, 'starter', table.starter);
  for (const name of names) await look(name, { mutant: name }, table.mutants[name]);
  const deleted = Object.keys(table.mutants).filter((name) => !names.includes(name));
  return { stale: [...stale, ...deleted], unloadable };
}

/** The texts behind a record's hash (`of`), apart from the tests. */
export interface CodeText {
  /** The names and texts of the code's files, without comments and types. */
  readonly texts: readonly string[];
  /** The same for tables of older versions of Netsplit, in which comments changed the hash. */
  readonly earlier: readonly string[];
}

/** The mutants of a lab have most files in common, which are compiled once. */
const compiledTexts = new WeakMap<CheckCache, Map<string, Promise<string>>>();

export async function codeOf(options: {
  readonly labDir: string;
  readonly source: SubjectSource;
  readonly checks: CheckCache;
}): Promise<CodeText> {
  const { files, codeHash } = await sourceOf(options);
  const compiled = compiledTexts.get(options.checks) ?? new Map<string, Promise<string>>();
  compiledTexts.set(options.checks, compiled);
  const texts = [...files.values()].map(async ({ name, text }) => {
    const code = compiled.get(text) ?? withoutComments(text);
    compiled.set(text, code);
    return [name, await code];
  });
  return { texts: (await Promise.all(texts)).flat(), earlier: [codeHash] };
}

/** Hashes some code together with the hash of the tests that were run on it. */
export function hashWith(tests: string, { texts }: CodeText): string {
  return hash([...texts, tests]);
}

/** Whether a record was made with this code and these tests. */
export function isOf(known: Failures | undefined, tests: string, code: CodeText): boolean {
  if (known === undefined) return false;
  return known.of === hashWith(tests, code) || known.of === hash([...code.earlier, tests]);
}

function hash(texts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 16);
}
