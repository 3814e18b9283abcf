// Some slips depend on values that the source does not show. To find them, the failing test runs again with probes.

import { isSlow } from '../contract/violation.ts';
import { Insertions } from '../lines/insertions.ts';
import { loadRewritten } from '../lines/probed-code.ts';
import { PROBES } from '../lines/probed-source.ts';
import type { LineSearch } from '../locate/locate.ts';
import { RunBudget } from '../repair/run-budget.ts';
import type { FailureReport } from '../report/failure-report.ts';
import type { SourceFile } from '../subject/check.ts';
import type { Problem } from '../subject/problem.ts';
import { DEFAULT_RUNS } from '../testing/test-run.ts';
import { indexSuspects } from './indexes.ts';
import { comparisonSuspects, nanSuspects } from './missing-numbers.ts';
import { parseAll, problemOf, type Suspect } from './slip.ts';
import { sortSuspects } from './text-sorts.ts';

/** A failure, the way in which its test ran, and the tested files. */
export interface SlipSearch extends Omit<LineSearch, 'states' | 'withinMs' | 'onProgress'> {
  readonly failure: FailureReport;
}

type SuspectInFile = Suspect & { readonly file: SourceFile };

/** Gets the value of the suspect with this slot, and returns the value with which the code goes on. */
type Probe = (slot: number, value: unknown) => unknown;

/** A longer run would make the student wait twice. */
const MOST_EVENTS = 40_000;

/**
 * Finds lines that probably do something else than their author means in the run of a failure: a `sort()` that puts 10
 * before 9, an index that is negative or a fraction, or a number that is missing. Such a line need not be the cause of the failure.
 */
export async function findSlipsInRun(search: SlipSearch): Promise<readonly Problem[]> {
  const { labDir, source, files, tests, failure, seed, faultSet, runs = DEFAULT_RUNS } = search;
  const test = tests.find(({ id }) => id === failure.test.id);
  if (test === undefined || test.kind === 'exhaustive' || !isShort(failure)) return [];
  const suspects = suspectsIn(files);
  if (suspects.length === 0) return [];
  let probe: Probe = (_slot, value) => value;
  const watch: Probe = (slot, value) => probe(slot, value);
  const edited = new Map(files.map(({ path, text }) => [path, text]));
  const rewrite = (file: SourceFile): string => probed(file, suspects);
  const subject = await loadRewritten({ labDir, source, edited }, rewrite, { watch });
  const smallest = failure.counterexample?.scene ?? (failure.input ?? failure.walk)?.case;
  const passesWith = async (next: Probe, budget: RunBudget): Promise<boolean> => {
    probe = next;
    return (await budget.run(test, subject, { seed, runs, faultSet, case: smallest })) === 'passed';
  };

  const found = new Map<number, Problem>();
  const findSlips: Probe = (slot, value) => {
    const suspect = found.has(slot) ? undefined : suspects[slot];
    const slip = suspect?.slipOf(value);
    if (suspect !== undefined && slip !== undefined)
      found.set(slot, problemOf(suspect.file, { ...slip, what: `in ${test.id}, ${slip.what}` }));
    return value;
  };
  const failsAgain = !(await passesWith(findSlips, new RunBudget(MOST_EVENTS)));

  const problems: Problem[] = [];
  const experiments = new RunBudget(failsAgain ? MOST_EVENTS : 0);
  for (const [slot, problem] of found) {
    const { standIns } = suspects[slot] ?? {};
    if (standIns === undefined) problems.push(problem);
    for (const standIn of standIns ?? []) {
      if (!(await passesWith(replacing(slot, standIn), experiments))) continue;
      const cure = `${problem.cure}. With \`?? ${standIn}\`, that run passes`;
      problems.push({ ...problem, cure });
      break;
    }
  }
  return problems;
}

function suspectsIn(files: readonly SourceFile[]): readonly SuspectInFile[] {
  const finders = [sortSuspects, indexSuspects, nanSuspects(), comparisonSuspects];
  return parseAll(files).flatMap(({ file, nodes }) =>
    nodes
      .flatMap((node) => finders.flatMap((find) => find(node)))
      .map((suspect) => ({ ...suspect, file })),
  );
}

function replacing(slot: number, standIn: number): Probe {
  return (one, value) => (one === slot && value === undefined ? standIn : value);
}

function isShort({ violation }: FailureReport): boolean {
  return !isSlow(violation) && (violation.noticedAt ?? violation.event ?? 0) <= MOST_EVENTS;
}

/** Passes each suspect's value to the probe. The slot of a suspect is its index. */
function probed({ path, text }: SourceFile, suspects: readonly SuspectInFile[]): string {
  const insertions = new Insertions();
  for (const [slot, { file, value }] of suspects.entries()) {
    if (file.path === path) insertions.wrap(value, ` ${PROBES}.watch(${slot}, (`, '))');
  }
  return insertions.appliedTo(text);
}
