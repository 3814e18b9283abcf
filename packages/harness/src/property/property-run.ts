import { warnOnce } from '@netsplit/simulator/parts';
import { asCondition } from '../contract/condition.ts';
import type { SceneCase } from './arbitrary/scene.ts';
import { runCase } from './case-run.ts';
import type { CompletePropertySpec } from './cluster-property-spec.ts';
import { NO_LAB, type Subject } from '../subject/subject.ts';
import type { Protocol } from '../contract/contract.ts';
import { type Counterexample, LabFailure } from '../testing/lab-failure.ts';
import type { RunOptions, RunReport } from '../testing/test-run.ts';
import { TestExecution } from '../testing/test-execution.ts';
import { checkDrawn, type Drawn } from './drawn-cases.ts';
import { IdleRules } from './idle-rules.ts';
import { warnOfSharedState } from './shared-state.ts';
import { isWithoutRun } from './shrinking.ts';
import { STORM_EFFORT, Storms } from './storm-run.ts';
import { Traffic } from './traffic.ts';

/** Fewer cases may all be without faults by chance. */
const ENOUGH_FOR_A_FAULT = 30;

/**
 * Draws the cases of a property and runs them, one after another.
 *
 * @throws {LabFailure} with the smallest failing case found, or because no run met a need
 */
export async function checkCases<P extends Protocol>(
  spec: CompletePropertySpec<P>,
  anySubject: Subject,
  options: RunOptions,
): Promise<RunReport> {
  const { id, part, title, reading, guide, violates } = spec;
  const session = new TestExecution(
    { id, part, title, reading, guide, violates },
    anySubject,
    options,
  );
  const subject = session.subject<P>();
  const marks = new Map(spec.needs.map(({ mark }) => [mark, 0]));

  if (marks.size < spec.needs.length)
    warnOnce(`two needs of "${title}" have the same mark, so either meets both`);

  const isUnmet = (): boolean => [...marks.values()].some((count) => count === 0);
  const set = options.faultSet ?? spec.faultSet ?? 'swarm';
  const kinds = new Map<string, number>();
  // The students of a lab name their own messages.
  const idleRules = anySubject.lab === NO_LAB ? new IdleRules() : undefined;

  const traffic = anySubject.lab === NO_LAB ? new Traffic() : undefined;

  const storms = Storms.of(spec, anySubject, options);

  const runAndMark = (scene: SceneCase<P>): Promise<void> =>
    session.attempt(async () => {
      const cluster = await runCase(spec, subject, scene);
      idleRules?.see(cluster);
      traffic?.see(cluster);
      storms?.see(cluster);
      for (const { mark, when } of spec.needs) {
        if (asCondition('a need', when(cluster, scene)))
          marks.set(mark, (marks.get(mark) ?? 0) + 1);
      }
    });

  if (options.case !== undefined) {
    await runAndMark(options.case as SceneCase<P>);
    return { ...session.report(), marks: Object.fromEntries(marks) };
  }

  const onPassed = (scene: SceneCase<P>): void => {
    for (const kind of Object.keys(scene.drawnUnder?.rates ?? {})) {
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
    }
  };
  const cases = spec.scene.casesUnder(set);
  const drawing = { cases, run: runAndMark, isUnmet, events: () => session.events, onPassed };
  const usual = await checkDrawn(
    { ...drawing, effort: set === 'storm' ? STORM_EFFORT : 1 },
    options,
  );
  const { runs, passed } = usual;

  const throwIfFailed = async (
    { details, first }: Drawn<SceneCase<P>>,
    more: Pick<Counterexample, 'runsBefore'> = {},
  ): Promise<void> => {
    const { counterexample, errorInstance } = details;
    if (counterexample !== null && errorInstance instanceof LabFailure) {
      if (isWithoutRun(errorInstance)) throw errorInstance;
      const [scene] = counterexample;
      // The seed of `details` has a sign from 2³¹ on.
      const { seed } = options;
      const { counterexamplePath: path, numRuns: run, numShrinks: shrinks } = details;
      const failure = session.failure(errorInstance.violation, {
        cluster: errorInstance.cluster,
        counterexample: { scene, drawn: first ?? scene, seed, path, run, shrinks, ...more },
      });
      await warnOfSharedState(title, anySubject, passed, runAndMark);
      throw failure;
    }
    // An error from outside the cluster, in a generator for instance, is a mistake in the test itself.
    if (details.failed) await session.attempt(() => Promise.reject(errorInstance));
  };

  await throwIfFailed(usual);
  for (const [mark, count] of marks) {
    if (count > 0 || options.runs === 1 || options.checksNeeds === false) continue;
    const sentence = `none of ${runs} runs met what this test is about: ${mark}`;
    throw session.failure({ kind: 'vacuous', sentence, mark, runs });
  }
  if (kinds.size > 0 && runs >= ENOUGH_FOR_A_FAULT && session.report().faults === 0)
    warnOnce(`no run of "${title}" had a fault: do its faults need more nodes, or other roles?`);
  if (runs >= ENOUGH_FOR_A_FAULT) {
    traffic?.warn(title);
    idleRules?.warn(title);
  }
  const isEmpty = !spec.check && !spec.liveness && (spec.invariants ?? []).length === 0;
  if (isEmpty && anySubject.lab === NO_LAB)
    warnOnce(`"${title}" has no check, invariants or liveness, so only an error fails it`);
  const found = {
    marks: Object.fromEntries(marks),
    drawn: { set, kinds: Object.fromEntries(kinds) },
  };
  if (storms === undefined) return { ...session.report(), ...found };
  await throwIfFailed(await storms.check(session, subject, options), { runsBefore: runs });
  return { ...session.report(), ...found, runs, storms: storms.finished };
}
