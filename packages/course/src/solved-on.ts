import type { Lab } from './labs.ts';
import type { FailedSession, Progress, TestProgress } from './progress.ts';

/** The evidence for a lab's solved tests: the seeds and the code that they passed with. */
export interface SolvedOn {
  readonly solved: number;
  /** Seeds with which all solved tests passed, in ascending order. */
  readonly seeds: readonly number[];
  /** Solved tests that failed with the same code, and another seed or other options. */
  readonly failedOn: readonly {
    readonly test: string;
    readonly seed: number;
    readonly options?: string;
  }[];
  /**
   * Whether the results belong to different versions of the code. An earlier success may no longer
   * hold.
   */
  readonly isMixed: boolean;
  /** Tests that passed only with fewer or easier cases than usual. */
  readonly eased?: readonly string[];
  /** Tests that passed before the lab's tests or given code changed. Absent if there are none. */
  readonly outdated?: readonly string[];
  /** Saved sessions that have failed, and have not passed since. Absent if there are none. */
  readonly failedSessions?: readonly FailedSession[];
}

/**
 * The evidence for a lab's solved tests. Undefined if none is solved, and no saved session has failed.
 *
 * @param testsHash the hash of the lab's tests and given code as they are now
 * @param sessions the names of the saved sessions that still exist
 */
export function solvedOn(
  lab: Lab,
  progress: Progress,
  testsHash?: string,
  sessions: readonly string[] = [],
): SolvedOn | undefined {
  const verdicts = progress.labs[lab.name]?.tests ?? {};
  const solved = lab.manifest.tests.flatMap(({ id }) => {
    const verdict = verdicts[id];
    return verdict?.status === 'passed' ? [{ test: id, verdict }] : [];
  });
  const failedSessions = (progress.labs[lab.name]?.failedSessions ?? []).filter(({ name }) =>
    sessions.includes(name),
  );
  const [first] = solved;
  if (first === undefined) {
    if (failedSessions.length === 0) return undefined;
    return { failedSessions, solved: 0, seeds: [], failedOn: [], isMixed: false };
  }
  const passedOn = solved.map(({ verdict }) => new Set(seedsThat(verdict, 'passed')));
  const outdated = solved
    // A result without a hash is that of an earlier version, whose labs had fewer tests.
    .filter(({ verdict }) => testsHash !== undefined && verdict.testsHash !== testsHash)
    .map(({ test }) => test);
  return {
    ...(outdated.length > 0 && { outdated }),
    ...(failedSessions.length > 0 && { failedSessions }),
    solved: solved.length,
    seeds: seedsThat(first.verdict, 'passed')
      .filter((seed) => passedOn.every((seeds) => seeds.has(seed)))
      .sort((a, b) => a - b),
    failedOn: solved.flatMap(({ test, verdict }) =>
      seedsThat(verdict, 'failed').map((seed) => {
        const options = verdict.seeds?.[seed]?.options;
        return { test, seed, ...(options !== undefined && { options }) };
      }),
    ),
    eased: solved.filter(({ verdict }) => verdict.isEased === true).map(({ test }) => test),
    isMixed: solved.some(({ verdict }) => verdict.codeHash !== first.verdict.codeHash),
  };
}

function seedsThat({ seed, seeds, status }: TestProgress, wanted: 'passed' | 'failed'): number[] {
  // Earlier versions of Netsplit stored only the last seed.
  if (seeds === undefined) return status === wanted ? [seed] : [];
  return Object.entries(seeds).flatMap(([key, found]) =>
    found.status === wanted ? [Number(key)] : [],
  );
}
