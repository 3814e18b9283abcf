// Some slips depend on values that the source does not show. To find them, the failing test runs again with probes.

import { isSlow } from '../contract/violation.ts';
import { endOf, Insertions, startOf } from '../lines/insertions.ts';
import { loadRewritten } from '../lines/probed-code.ts';
import { PROBES } from '../lines/probed-source.ts';
import type { LineSearch } from '../locate/locate.ts';
import { RunBudget } from '../repair/run-budget.ts';
import type { FailureReport } from '../report/failure-report.ts';
import type { SourceFile } from '../subject/check.ts';
import type { Problem } from '../subject/problem.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { DEFAULT_RUNS } from '../testing/test-run.ts';
import { copySuspects } from './copies.ts';
import { falsySuspects, otherNoneSuspects } from './missing-values.ts';
import { indexSuspects } from './indexes.ts';
import { comparisonSuspects, nanSuspects } from './missing-numbers.ts';
import { spliceSuspects } from './open-splices.ts';
import { quotientSuspects } from './quotients.ts';
import { loopSuspects } from './shrinking-lists.ts';
import { parseAll, problemOf, type Slip, type Suspect } from './slip.ts';
import { sortSuspects } from './text-sorts.ts';

/** A failure, the way in which its test ran, and the tested files. */
export interface SlipSearch extends Omit<LineSearch, 'states' | 'withinMs' | 'onProgress'> {
  readonly failure: FailureReport;
}

type SuspectInFile = Suspect & { readonly file: SourceFile };

/** Gets the value of the suspect with this slot, and returns the value with which the code goes on. */
type Probe = (slot: number, value: unknown) => unknown;

const unchanged: Probe = (_slot, value) => value;

/** A longer run would make the student wait twice. It is searched only this far, and gets no experiments. */
const MOST_EVENTS = 40_000;
/** Handlers with long loops reach this limit first. It holds for all runs of a search together. */
const MOST_VALUES = 5_000_000;

/**
 * Finds lines that probably do something else than their author means in the run of a failure, such as a `sort()` that puts 10
 * before 9, or a sum with a missing number. Such a line need not be the cause of the failure.
 */
export async function findSlipsInRun(search: SlipSearch): Promise<readonly Problem[]> {
  const { labDir, source, files, tests, failure, seed, faultSet, runs = DEFAULT_RUNS } = search;
  const test = tests.find(({ id }) => id === failure.test.id);
  if (test === undefined || test.kind === 'exhaustive' || isSlow(failure.violation)) return [];
  const suspects = suspectsIn(files);
  if (suspects.length === 0) return [];
  let probe = unchanged;
  let valuesLeft = MOST_VALUES;
  const watch: Probe = (slot, value) => {
    if (valuesLeft-- <= 0) throw new Error('the search for slips has seen enough values');
    return probe(slot, value);
  };
  const edited = new Map(files.map(({ path, text }) => [path, text]));
  const rewrite = (file: SourceFile): string => probed(file, suspects);
  const subject = await loadRewritten({ labDir, source, edited }, rewrite, { watch });
  const smallest = failure.counterexample?.scene ?? (failure.input ?? failure.walk)?.case;
  const maxEvents = isShort(failure) ? undefined : MOST_EVENTS;
  const passesWith = async (next: Probe, budget: RunBudget): Promise<boolean> => {
    probe = next;
    const options = { seed, runs, faultSet, case: smallest, maxEvents };
    return (await budget.run(test, subject, options)) === 'passed';
  };

  // A change may spare the code a part of the scene, such as a move of shards that it no longer asks for.
  const earlier = tests.slice(0, tests.indexOf(test)).filter(({ kind }) => kind === 'example');
  const breaksEarlierExample = async (change: Probe): Promise<boolean> => {
    const budget = new RunBudget(MOST_EVENTS);
    const outcomeOf = (example: LabTest, next: Probe): Promise<string> => {
      probe = next;
      return budget.run(example, subject, { seed, runs, faultSet, maxEvents: MOST_EVENTS });
    };
    for (const example of earlier) {
      if ((await outcomeOf(example, change)) !== 'failed') continue;
      if ((await outcomeOf(example, unchanged)) === 'passed') return true;
    }
    return false;
  };

  const found = new Map<number, { slip: Slip; file: SourceFile }>();
  const findSlips: Probe = (slot, value) => {
    const suspect = found.has(slot) ? undefined : suspects[slot];
    const slip = suspect?.slipOf(value);
    if (suspect !== undefined && slip !== undefined) found.set(slot, { slip, file: suspect.file });
    return value;
  };
  const failsAgain = !(await passesWith(findSlips, new RunBudget(MOST_EVENTS)));

  const problems: Problem[] = [];
  const experiments = new RunBudget(failsAgain && isShort(failure) ? MOST_EVENTS : 0);
  for (const [slot, { slip, file }] of found) {
    const problem = problemOf(file, { ...slip, what: `in ${test.id}, ${slip.what}` });
    if (slip.standIns === undefined) problems.push(problem);
    for (const [index, { change }] of (slip.standIns ?? []).entries()) {
      const changed = replacing(suspects, slot, index);
      if (!(await passesWith(changed, experiments)) || (await breaksEarlierExample(changed)))
        continue;
      problems.push({ ...problem, cure: `${problem.cure}. With ${change}, the run passes` });
      break;
    }
  }
  return problems;
}

function suspectsIn(files: readonly SourceFile[]): readonly SuspectInFile[] {
  const parsed = parseAll(files);
  const all = parsed.flatMap(({ nodes }) => nodes);
  const finders = [
    sortSuspects,
    indexSuspects,
    nanSuspects(),
    comparisonSuspects,
    copySuspects,
    falsySuspects(all),
    otherNoneSuspects,
    loopSuspects(all),
    spliceSuspects(all),
    quotientSuspects(all),
  ];
  return parsed.flatMap(({ file, nodes }) =>
    nodes
      .flatMap((node) => finders.flatMap((find) => find(node)))
      .map((suspect) => ({ ...suspect, file })),
  );
}

/** Puts a stand-in into one slot, each time that its value is a slip. The other suspects still see their values, because that one may need them. */
function replacing(suspects: readonly Suspect[], slot: number, index: number): Probe {
  return (one, value) => {
    const standIn = suspects[one]?.slipOf(value)?.standIns?.[index];
    return one === slot && standIn !== undefined ? standIn.value : value;
  };
}

function isShort({ violation }: FailureReport): boolean {
  return (violation.noticedAt ?? violation.event ?? 0) <= MOST_EVENTS;
}

/** Passes each suspect's value to the probe. The slot of a suspect is its index. */
function probed({ path, text }: SourceFile, suspects: readonly SuspectInFile[]): string {
  const insertions = new Insertions();
  const lengthOf = ({ value }: Suspect): number => endOf(value) - startOf(value);
  const outerFirst = [...suspects.entries()].toSorted(([, a], [, b]) => lengthOf(b) - lengthOf(a));
  for (const [slot, { file, value }] of outerFirst) {
    if (file.path === path) insertions.wrap(value, ` ${PROBES}.watch(${slot}, (`, '))');
  }
  return insertions.appliedTo(text);
}
