import { realmScript } from '../subject/bundle.ts';
import { type Evaluated, Realm } from '../subject/context.ts';
import { contractOf } from '../subject/load-subject.ts';
import { bundleCode, hostingOf } from '../subject/load.ts';
import { subjectFor } from '../subject/subject-for.ts';
import type { Subject } from '../subject/subject.ts';
import { runWithEffort } from '../testing/effort.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { DEFAULT_RUNS } from '../testing/test-run.ts';
import { changedPlaces } from './changed-places.ts';
import { EVERYWHERE, withProbes } from './probes.ts';
import { type ParsedScript, parseScript } from './script.ts';

/** Learning a test's places costs one run, which pays only if many mistakes are tried. So the first ones just run the test. */
const RUNS_BEFORE_LEARNING = 2;

interface ProbedReference {
  readonly script: ParsedScript;
  readonly subject: Subject;
  readonly reached: Uint8Array;
}

interface PassedRun {
  readonly fingerprint: string;
  readonly reached: Uint8Array;
}

/**
 * Knows which places of a lab's reference each test runs, with the default seed. Runs are deterministic, so a
 * test that reaches no place that a mistake changes has the same run with the mistake. Ask one question at a time.
 */
export class ReferenceRuns {
  readonly #labDir: string;
  readonly #asked = new Map<string, number>();
  readonly #runs = new Map<string, PassedRun | undefined>();
  readonly #changes = new WeakMap<ParsedScript, readonly number[]>();
  #reference: ProbedReference | undefined;

  constructor(labDir: string) {
    this.#labDir = labDir;
  }

  /** The fingerprint with which a changed reference is known to pass a test. Undefined if the test has to run. */
  async knownPass(
    changed: ParsedScript,
    test: LabTest,
    runs = DEFAULT_RUNS,
  ): Promise<string | undefined> {
    const key = `${test.id} ${runs}`;
    const asked = this.#asked.get(key) ?? 0;
    this.#asked.set(key, asked + 1);
    if (asked < RUNS_BEFORE_LEARNING) return undefined;
    const reference = (this.#reference ??= await loadProbed(this.#labDir));
    const places = this.#changes.get(changed) ?? changedPlaces(reference.script, changed);
    this.#changes.set(changed, places);
    if (places.includes(EVERYWHERE)) return undefined;
    if (!this.#runs.has(key)) this.#runs.set(key, await runProbed(reference, test, runs));
    const run = this.#runs.get(key);
    return places.every((place) => run?.reached[place] === 0) ? run?.fingerprint : undefined;
  }
}

async function loadProbed(labDir: string): Promise<ProbedReference> {
  const contract = await contractOf(labDir);
  const bundled = await bundleCode({ labDir, source: 'solution', contract });
  const script = parseScript(bundled.bundle.code);
  const code = new Realm(await realmScript()).load(withProbes(script), bundled.bundle.filename);
  const { reached } = code.evaluate() as Evaluated & Pick<ProbedReference, 'reached'>;
  return { script, reached, subject: subjectFor(await hostingOf(bundled, code)) };
}

/** Undefined if the reference fails the test. */
async function runProbed(
  { subject, reached }: ProbedReference,
  test: LabTest,
  runs: number,
): Promise<PassedRun | undefined> {
  reached.fill(0);
  const { fingerprint, violation } = await runWithEffort(test, subject, runs);
  return violation === undefined ? { fingerprint, reached: reached.slice() } : undefined;
}
