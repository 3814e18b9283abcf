// Finds the line of a mistake by experiment: the failing test runs again and again, each time with one small edit of the code.

import { setImmediate } from 'node:timers/promises';
import type { FailureReport } from '../report/failure-report.ts';
import { realmScript } from '../subject/bundle.ts';
import type { SourceFile } from '../subject/check.ts';
import { Realm } from '../subject/context.ts';
import { contractOf } from '../subject/load-subject.ts';
import { bundleCode, type SubjectSource } from '../subject/load.ts';
import { cpuMs } from '../subject/pauses.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { DEFAULT_RUNS, type RunOptions } from '../testing/test-run.ts';
import { type Candidate, candidatesFor } from './candidates.ts';
import { outcomeOf } from './check.ts';
import { CHECK_MS, Jury } from './jury.ts';
import { inSourceWords } from './source-words.ts';
import { Versions } from './versions.ts';

/** A failure, and the way in which its test ran. */
export interface LineSearch extends Pick<RunOptions, 'seed' | 'faultSet' | 'states'> {
  readonly labDir: string;
  readonly source: SubjectSource;
  /** The files as they were tested. The user may have saved others since. */
  readonly files: readonly SourceFile[];
  /** All tests of the lab. */
  readonly tests: readonly LabTest[];
  readonly failure: Pick<FailureReport, 'test' | 'counterexample' | 'input' | 'walk'>;
  readonly runs?: number;
  /** No edit is tried after so much processor time. Default: a minute. */
  readonly withinMs?: number;
  readonly onProgress?: (tried: number, edits: number) => void;
}

/** An edit with which a failing test passes. It shows the place of a mistake, and may not be the right way to mend it. */
export interface FoundLine {
  /** `src/server.ts:12:5` */
  readonly place: string;
  /** The lines around it. */
  readonly excerpt: string;
  /** Continues "the test passes …". */
  readonly change: string;
  /** The ids of the part's other failing tests, by their result with the edit. */
  readonly alsoPassing: readonly string[];
  readonly stillFailing: readonly string[];
}

/** The result of {@link locate}. */
export interface Located {
  readonly test: string;
  /** The number of possible edits in the code that the failure has run. */
  readonly edits: number;
  readonly tried: number;
  readonly found?: FoundLine;
}

const WITHIN_MS = 60_000;
/** A test may run much longer once it passes. So an edit that was too slow gets a second, longer try after so many others. */
const SECOND_TRY_AFTER = 200;
/** After an edit that mends only some failing tests, the search looks this far for a better one. */
const FURTHER_EDITS = 200;

/** Looks for one small edit with which a failing test passes, also with other seeds, and no example up to its part breaks. */
export async function locate(search: LineSearch): Promise<Located> {
  const { labDir, source, files, tests, failure, withinMs = WITHIN_MS } = search;
  const { seed, faultSet, states, runs = DEFAULT_RUNS } = search;
  const test = tests.find(({ id }) => id === failure.test.id);
  if (test === undefined) throw new RangeError(`there is no test ${failure.test.id}`);
  const untilMs = cpuMs() + withinMs;
  const edited = new Map(files.map(({ path, text }) => [path, text]));
  const code = await bundleCode({ labDir, source, edited, contract: await contractOf(labDir) });
  const versions = new Versions(code, new Realm(await realmScript()));
  const unchanged = await versions.unchanged();
  const options = { seed, runs, faultSet, states };
  const jury = await Jury.of({ test, options }, tests, unchanged, untilMs - 0.75 * withinMs);
  const smallest = failure.counterexample?.scene ?? (failure.input ?? failure.walk)?.case;
  const failed = await unchanged({ test, options: { ...options, case: smallest } }, CHECK_MS);
  const queue = failed.outcome === 'passed' ? [] : candidatesFor(versions, failed, jury);
  const edits = queue.length;
  const firstTryMs = Math.min(100 + 4 * failed.ms, CHECK_MS);
  const tried = new Set<Candidate>();
  let found: FoundLine | undefined;
  for (const [at, candidate] of queue.entries()) {
    if (cpuMs() > untilMs || found?.stillFailing.length === 0) break;
    const { edit, place } = candidate;
    const fewest = found === undefined ? 0 : found.alsoPassing.length + 1;
    if (jury.reaching(place).failing < fewest) continue;
    const isFirstTry = !tried.has(candidate);
    tried.add(candidate);
    search.onProgress?.(tried.size, edits);
    // Lets Ctrl-C through.
    await setImmediate();
    const quick = await versions.quick(edit);
    const limitMs = isFirstTry ? firstTryMs : firstTryMs + 1000;
    const outcome = quick && (await outcomeOf(failed, quick, limitMs));
    if (outcome === 'too slow' && isFirstTry) queue.splice(at + SECOND_TRY_AFTER, 0, candidate);
    if (outcome !== 'passed') continue;
    const mended = await jury.mendedBy(await versions.exact(edit), place, fewest);
    if (mended === undefined) continue;
    queue.splice(at + FURTHER_EDITS);
    const alsoPassing = mended.map(({ id }) => id);
    found = {
      place: '',
      excerpt: '',
      ...code.placeAt?.(edit.at),
      change: inSourceWords(edit.words, code.files),
      alsoPassing,
      stillFailing: jury.failing
        .map((one) => one.test.id)
        .filter((id) => !alsoPassing.includes(id)),
    };
  }
  return { test: test.id, edits, tried: tried.size, ...(found && { found }) };
}
