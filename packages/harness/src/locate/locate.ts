// Finds the line of a mistake by experiment: the failing test runs again and again, each time with one small edit of the code.

import type { FailureReport } from '../report/failure-report.ts';
import { realmScript } from '../subject/bundle.ts';
import type { SourceFile } from '../subject/check.ts';
import { Realm } from '../subject/context.ts';
import { contractOf } from '../subject/load-subject.ts';
import { bundleCode, type SubjectSource } from '../subject/load.ts';
import { cpuMs } from '../subject/pauses.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { DEFAULT_RUNS, type RunOptions } from '../testing/test-run.ts';
import { candidatesFor } from './candidates.ts';
import { CHECK_MS, Jury } from './jury.ts';
import { inSourceWords } from './source-words.ts';
import { tryEdits } from './try-edits.ts';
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
  /** No edit is tried after so much processor time. Default: 45 s. */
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
}

/** The result of {@link locate}. */
export interface Located {
  readonly test: string;
  /** The number of possible edits in the code that all failures of the part have run. */
  readonly edits: number;
  readonly tried: number;
  readonly found?: FoundLine;
}

const WITHIN_MS = 45_000;

/** Looks for one small edit with which a failing test and its whole part pass, and no earlier example breaks. */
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
  const shown = await unchanged({ test, options: { ...options, case: smallest } }, CHECK_MS);
  // An edit has to mend all failures, so the quickest one tries it first.
  const [quickest = shown] = jury.failing;
  const failed = quickest.ms < shown.ms / 2 ? quickest : shown;
  if (shown.status !== 'passed') jury.failing.push(shown);
  const candidates = shown.status === 'passed' ? [] : candidatesFor(versions, failed, jury);
  const edits = candidates.length;
  const onTry = (count: number): void => search.onProgress?.(count, edits);
  const { best, tried } = await tryEdits(candidates, { versions, failed, jury, untilMs, onTry });
  if (best === undefined) return { test: test.id, edits, tried };
  const { place = '', excerpt = '' } = code.placeAt?.(best.edit.at) ?? {};
  const found = {
    place,
    excerpt,
    change: inSourceWords(best.edit.words, files),
  };
  return { test: test.id, edits, tried, found };
}
