import type { Protocol } from '../contract/contract.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { TestExecution } from '../testing/test-execution.ts';
import type { RunOptions } from '../testing/test-run.ts';
import type { SceneCase } from './arbitrary/scene.ts';
import { runCase } from './case-run.ts';
import type { CompletePropertySpec } from './cluster-property-spec.ts';
import { checkDrawn, type Drawn } from './drawn-cases.ts';

/** A storm has many faults to remove, so its shrinking may take this many times as long. */
const EFFORT = 4;

/**
 * Runs as many storms as usual cases, after those have passed. So a seed that fails without storms fails in the same way with them.
 * Undefined for a property that gets none.
 */
export async function checkStorms<P extends Protocol>(
  spec: CompletePropertySpec<P>,
  session: TestExecution,
  subject: Subject<P>,
  options: RunOptions,
): Promise<(Drawn<SceneCase<P>> & { readonly finished: number }) | undefined> {
  // The limits of a lab are tried on its solutions, and its records depend on its cases.
  if (subject.lab !== NO_LAB || spec.scene.hasStorms !== true) return undefined;
  // A run of a single case serves to look at that case.
  if (spec.namesFaultSet || options.faultSet !== undefined || options.runs === 1) return undefined;
  let finished = 0;
  const run = async (scene: SceneCase<P>): Promise<void> => {
    try {
      await session.attempt(async () => void (await runCase(spec, subject, scene)));
      finished += 1;
    } catch (thrown) {
      if (!isTooLong(thrown)) throw thrown;
    }
  };
  const cases = spec.scene.casesUnder('storm');
  const drawn = await checkDrawn(
    { cases, run, effort: EFFORT, isUnmet: () => false, events: () => session.events },
    { ...options, onProgress: undefined },
  );
  return { ...drawn, finished };
}

/** The limit of events was chosen for the usual cases. Right code may need more in a storm. */
function isTooLong(thrown: unknown): boolean {
  if (!(thrown instanceof LabFailure)) return false;
  return thrown.violation.kind === 'runaway' && thrown.violation.limit === 'events';
}
