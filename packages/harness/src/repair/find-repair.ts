// Finds the cause of a failure by experiment: the failing test runs again while the harness does one thing that the code may have forgotten.

import type { Hosting } from '../contract/hosting.ts';
import { isHang, type Violation } from '../contract/violation.ts';
import type { FailureReport } from '../report/failure-report.ts';
import { subjectFor } from '../subject/subject-for.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { DEFAULT_RUNS, type RunOptions } from '../testing/test-run.ts';
import { earlySync, lastingField } from './crashes.ts';
import { withIntervention } from './intervention.ts';
import type { Remedy, Repair } from './remedy.ts';
import { RunBudget } from './run-budget.ts';
import { repeatedTimer, restartedTimer, uncancelledTimer, undisturbedTimer } from './timers.ts';

/** A change from outside with which a failing test passes. It points to a cause, and may not be the right way to mend the code. */
export interface FoundRepair {
  /** The id of the test. */
  readonly test: string;
  /** `Server syncs its disk after each write` */
  readonly change: string;
  readonly advice: string;
  /** The ids of the part's examples that fail with and without the change. Absent if there are none. */
  readonly stillFailing?: readonly string[];
}

/** A failure, and the way in which its test ran. */
export interface RepairSearch extends Pick<RunOptions, 'seed' | 'faultSet'> {
  /** Code in this process, or a program. */
  readonly code: Hosting;
  /** All tests of the lab. */
  readonly tests: readonly LabTest[];
  readonly failure: FailureReport;
  readonly runs?: number;
}

/** The narrowest first: a field that outlasts a crash also hides a missing sync. */
const REMEDIES = [
  earlySync,
  restartedTimer,
  uncancelledTimer,
  undisturbedTimer,
  repeatedTimer,
  lastingField,
];

/** A timer that fires more often mends no invariant. It only leads the run past the mistake. */
const REMEDIES_FOR_INVARIANTS = [earlySync, lastingField];

const KINDS: ReadonlySet<Violation['kind']> = new Set([
  'invariant',
  'expectation',
  'stalled',
  'code',
]);

/** For all runs of a search. This takes a few seconds. */
const MOST_EVENTS = 400_000;
/** A longer failing run would leave no events for the repairs. */
const MOST_FAILING_EVENTS = 40_000;
/** A mistake that fails one case in n passes n other cases by chance one time in three, and 5n cases one time in 150. */
const CASES_PER_FAILING_CASE = 5;
/** Other examples are compared only this far. */
const MOST_COMPARED_EVENTS = 5000;
/** The first examples of a lab are compared, too. If nearly all of a part fail anyway, only these show that a repair does harm. */
const FIRST_EXAMPLES = 5;

/**
 * Looks for one repair of a timer, a sync or a field with which a failing test passes. A repair also shifts the random delays of a
 * run. So an example must pass with two further seeds, a property with all its cases and at least five times as many as it
 * needed to fail, and no example of the part may break within its first 5,000 events.
 */
export async function findRepair(search: RepairSearch): Promise<FoundRepair | undefined> {
  const { code, tests, failure, seed, faultSet, runs = DEFAULT_RUNS } = search;
  const test = tests.find(({ id }) => id === failure.test.id);
  // A search copies nodes by their fields, and would lose the state of a repair.
  if (test === undefined || test.kind === 'exhaustive' || !isWorthTrying(failure)) return undefined;
  const budget = new RunBudget(MOST_EVENTS, code.isRemote);
  const failing = { seed, runs, faultSet, case: failure.counterexample?.scene };
  const further =
    test.kind === 'example'
      ? [1, 2].map((more) => ({ ...failing, seed: seed + more }))
      : seedsFor(failure, runs).map((more) => ({ seed: seed + more, runs, faultSet }));
  const others = tests
    .filter(({ kind }) => kind === 'example')
    .filter((one, at) => one !== test && (one.part === test.part || at < FIRST_EXAMPLES));
  const remedies = failure.violation.kind === 'invariant' ? REMEDIES_FOR_INVARIANTS : REMEDIES;
  for (const { role, repair } of await proposals(code, remedies, test, failing, budget)) {
    const repaired = withIntervention(code, (life, own) =>
      own === role ? repair.apply(life) : {},
    );
    if (!(await budget.passesAll(test, subjectFor(repaired), [failing, ...further]))) continue;
    const unmended = await unmendedAmong(others, { code, repaired, seed }, budget);
    if (unmended === undefined) continue;
    const stillFailing = unmended.filter(({ part }) => part === test.part).map(({ id }) => id);
    const change = `${code.contract.roles[role] ?? role} ${repair.change}`;
    return {
      test: test.id,
      change,
      advice: repair.advice,
      ...(stillFailing.length > 0 && { stillFailing }),
    };
  }
  return undefined;
}

/** The seeds of a property's runs, counted from the failing one. */
function seedsFor({ counterexample, input, walk }: FailureReport, runs: number): number[] {
  const needed = (counterexample ?? input ?? walk)?.run ?? 1;
  return Array.from({ length: Math.ceil((CASES_PER_FAILING_CASE * needed) / runs) }, (_, at) => at);
}

function isWorthTrying({ violation, calls, hasFlaw = false }: FailureReport): boolean {
  // A program that does not repeat its runs may pass by chance.
  if (hasFlaw) return false;
  const { kind, event = 0, noticedAt = event } = violation;
  return (
    calls === undefined && KINDS.has(kind) && !isHang(violation) && noticedAt <= MOST_FAILING_EVENTS
  );
}

interface Proposal {
  readonly role: string;
  readonly repair: Repair;
}

/** The repairs that would change the failing run. None if that run passes now. */
async function proposals(
  code: Hosting,
  remedies: readonly Remedy[],
  test: LabTest,
  options: RunOptions,
  budget: RunBudget,
): Promise<readonly Proposal[]> {
  let watched = code;
  // The fields of a node in another process cannot be set.
  const usable = remedies.filter((one) => one !== lastingField || code.isRemote !== true);
  const found = usable.map((remedy) => {
    const own = new Map<string, Proposal>();
    watched = withIntervention(watched, (life, role) =>
      remedy(life, (repair) => {
        const key = `${role} ${repair.key}`;
        if (!own.has(key)) own.set(key, { role, repair });
      }),
    );
    return own;
  });
  const outcome = await budget.run(test, subjectFor(watched), options);
  return outcome === 'failed' ? found.flatMap((own) => [...own.values()]) : [];
}

/** The examples that fail with and without the repair. Undefined if one fails only with it, or if the budget ends before that is known. */
async function unmendedAmong(
  examples: readonly LabTest[],
  { code, repaired, seed }: { code: Hosting; repaired: Hosting; seed: number },
  budget: RunBudget,
): Promise<readonly LabTest[] | undefined> {
  const unmended = [];
  const options = { seed, runs: 1, maxEvents: MOST_COMPARED_EVENTS };
  for (const example of examples) {
    const outcome = await budget.run(example, subjectFor(repaired), options);
    if (outcome === 'not run') return undefined;
    if (outcome !== 'failed') continue;
    if ((await budget.run(example, subjectFor(code), options)) !== 'failed') return undefined;
    unmended.push(example);
  }
  return unmended;
}
