import { readFile } from 'node:fs/promises';
import { join, resolve, sep, relative } from 'node:path';
import { ReferenceRuns } from '../reach/reference-runs.ts';
import { parseScript } from '../reach/script.ts';
import { realmScript } from '../subject/bundle.ts';
import { Realm } from '../subject/context.ts';
import { type CheckCache, collectFiles } from '../subject/files.ts';
import { contractOf } from '../subject/load-subject.ts';
import { bundleCode } from '../subject/load.ts';
import { runWithEffort } from '../testing/effort.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { applied, type Mutation } from './mutation.ts';
import { withWatchedLoops } from './watched-loops.ts';

/** The result of a test, with the default seed. */
export interface Trial {
  readonly test: string;
  /** The number of cases that it was given. */
  readonly runs: number;
  /** Why it failed. */
  readonly failure?: string;
  /** The test's own code threw, so a student would read that the lab is broken. */
  readonly isTestError?: true;
  /** The fingerprint of all its runs. If it equals the reference's, the mutation changed nothing in them. */
  readonly fingerprint: string;
  /** Absent if the test did not have to run, because it does not reach the mutation. */
  readonly ms?: number;
}

/** A test that throws has not judged the code, so it catches no mistake. */
export function isCatch({ failure, isTestError }: Trial): boolean {
  return failure !== undefined && isTestError !== true;
}

/** Runs a lab's tests on its reference, with or without a mutation. Caches the checks of files. */
export interface TrialBench {
  /** Returns a function that runs a test on the code. @throws {SubjectError} if the code cannot be loaded */
  load(mutation?: Mutation): Promise<(test: LabTest, runs: number) => Promise<Trial>>;
}

/** The files of a lab's solution that its `index.ts` imports directly or indirectly, by their names in its folder. */
export async function solutionOf(labDir: string): Promise<ReadonlyMap<string, string>> {
  const sourceDir = join(resolve(labDir), 'solution');
  const { files } = await collectFiles({ labDir: resolve(labDir), sourceDir });
  return new Map(
    [...files.values()].flatMap(({ path, text }) => {
      const name = relative(sourceDir, path).split(sep).join('/');
      return name.startsWith('../') ? [] : [[name, text] as const];
    }),
  );
}

export async function openTrialBench(labDir: string): Promise<TrialBench> {
  const lab = resolve(labDir);
  const contract = await contractOf(lab);
  const checks: CheckCache = new Map();
  const reference = new ReferenceRuns(lab);
  // The realm is frozen, so all mistakes can share it, and its code is optimized only once.
  const realm = new Realm(await realmScript());
  return {
    load: async (mutation) => {
      const edited = new Map<string, string>();
      if (mutation !== undefined) {
        const path = join(lab, 'solution', mutation.file);
        edited.set(path, applied(mutation.change, await readFile(path, 'utf8')));
      }
      const bundled = await bundleCode({
        labDir: lab,
        source: 'solution',
        contract,
        edited,
        checks,
      });
      const script = parseScript(bundled.bundle.code);
      const subject = await withWatchedLoops(bundled, script, realm);
      return async (test, runs) => {
        const known = await reference.knownPass(script, test, runs);
        if (known !== undefined) return { test: test.id, runs, fingerprint: known };
        const began = performance.now();
        const { fingerprint, violation } = await runWithEffort(test, subject, runs);
        return {
          test: test.id,
          runs,
          fingerprint,
          ms: Math.round(performance.now() - began),
          ...(violation !== undefined && { failure: violation.sentence }),
          ...(violation?.kind === 'test-error' && { isTestError: true }),
        };
      };
    },
  };
}
