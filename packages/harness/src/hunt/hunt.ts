import { TraceText, TraceWriter } from '@netsplit/simulator';
import type { Act } from '../contract/act.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import { repeatIfPaused } from '../subject/pauses.ts';
import type { Subject } from '../subject/subject.ts';
import { traceAbout } from '../subject/trace-about.ts';
import { readFailureTable } from '../diagnosis/failure-table.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { storyOf } from '../report/story/narrative.ts';
import type { ToldEvent } from '../report/story/story.ts';
import type { Origin } from '../report/recording/record.ts';
import { type Mutant, listMutants, readMutant } from '../subject/index.ts';
import type { Violation } from '../contract/violation.ts';
import { codeNames } from './code-name.ts';
import { excessFault } from './excess-fault.ts';
import { sampleCases } from './harm.ts';
import { numberHunts } from './numbers.ts';
import type { HuntScore } from './par.ts';
import type { HuntCase } from './plan.ts';

/** A mistake in the reference to be shown by a run. */
export interface Hunt {
  /** From 1. It stays when the lab gets further hunts. */
  readonly number: number;
  /** A name that does not give the mistake away: `amber-beetle`. */
  readonly name: string;
  /** The property that is to be broken. */
  readonly test: LabTest;
  /** The best known score. */
  readonly par: HuntScore;
  /** The answer: the mistake in words. */
  readonly mutant: Mutant;
}

/**
 * A lab's hunts: one for each mutant that breaks a property on a network without faults of its own, those of the same
 * property together, in the order of the tests.
 */
export async function listHunts(
  labDir: string,
  tests: readonly LabTest[],
): Promise<readonly Hunt[]> {
  const table = await readFailureTable(labDir);
  const { mutants, huntNames } = table;
  const numbers = numberHunts(table, tests);
  const names = codeNames(Object.keys(mutants), huntNames);
  const hunts: Hunt[] = [];
  // A variant may lack a mutant. The other hunts keep their names and numbers.
  const present = await listMutants(labDir);
  for (const [mutant, { quarry }] of Object.entries(mutants)) {
    if (!present.includes(mutant)) continue;
    const test = tests.find(({ id }) => id === quarry?.test);
    const name = names.get(mutant);
    const number = numbers.get(mutant);
    if (quarry === undefined || test === undefined || name === undefined || number === undefined)
      continue;
    hunts.push({ number, name, test, par: quarry.par, mutant: await readMutant(labDir, mutant) });
  }
  const order = (hunt: Hunt): number => tests.indexOf(hunt.test);
  return hunts.sort((one, other) => order(one) - order(other) || one.number - other.number);
}

/** The result of a hunt's run. */
export interface HuntRun {
  /** How the property was broken; absent when it held. */
  readonly violation?: Violation;
  readonly events: number;
  readonly virtualMs: number;
  /** `wanting`: the number of requests that need an answer. */
  readonly requests: {
    readonly made: number;
    readonly wanting: number;
    readonly answered: number;
  };
  /** Messages that did not arrive. */
  readonly lost: number;
  /** The last events along the path to the violation. */
  readonly story: readonly ToldEvent[];
  /** The recording; empty where no cluster ran. */
  readonly trace: string;
}

/** `caught`: the mutant breaks and the reference does not. `survived`: neither does. */
export interface HuntResult {
  readonly outcome: 'caught' | 'survived' | 'reference-breaks';
  readonly score: HuntScore;
  readonly mutant: HuntRun;
  readonly reference: HuntRun;
  /** If the reference breaks: a sentence that names a fault without which it stands. */
  readonly excess?: string;
}

/** Runs a plan on the mutant and on the reference. */
export async function runHunt(
  { test, name }: Hunt,
  { value, score }: HuntCase,
  subjects: { readonly mutant: Subject; readonly reference: Subject },
): Promise<HuntResult> {
  const reference = await repeatIfPaused(() => run(test, value, subjects.reference));
  // The source is hidden: errors name neither the mutant nor its lines.
  const hidden: Subject = { ...subjects.mutant, name: huntSubject(name) };
  const mutant = withoutSource(await repeatIfPaused(() => run(test, value, hidden)));
  const runs = { score, mutant, reference };
  if (reference.violation === undefined)
    return { outcome: mutant.violation === undefined ? 'survived' : 'caught', ...runs };
  const stands = async (plan: SceneCase): Promise<boolean> =>
    (await repeatIfPaused(() => run(test, plan, subjects.reference))).violation === undefined;
  const excess =
    test.property && (await excessFault(value as SceneCase, sampleCases(test), stands));
  return { outcome: 'reference-breaks', ...runs, excess };
}

/** The name of the mutant in the trace of a hunt. */
export function huntSubject(name: string): string {
  return `hunt:${name}`;
}

async function run(test: LabTest, scene: unknown, subject: Subject): Promise<HuntRun> {
  const text = new TraceText();
  const origin: Origin = { kind: 'test', test: test.id, seed: 1, case: scene, cluster: 0 };
  const clusters: Cluster[] = [];
  const watched: Subject = {
    ...subject,
    cluster: (spec, place) => {
      const cluster = subject.cluster(spec, place);
      clusters.push(cluster);
      return cluster;
    },
  };
  let violation: Violation | undefined;
  try {
    await test.run(watched, {
      seed: 1,
      runs: 1,
      case: scene,
      recorder: (cluster) =>
        cluster === 0 ? new TraceWriter(text, traceAbout(subject, origin)) : undefined,
    });
  } catch (thrown) {
    if (!(thrown instanceof LabFailure)) throw thrown;
    violation = thrown.violation;
  }
  const [cluster] = clusters;
  const trace = text.toString();
  const operations = cluster?.operations ?? [];
  return {
    violation,
    events: cluster?.eventCount ?? 0,
    virtualMs: cluster?.nowMs ?? 0,
    requests: {
      made: operations.length,
      wanting: operations.filter(({ wantsAnswer }) => wantsAnswer).length,
      answered: operations.filter(({ answered }) => answered).length,
    },
    lost: (cluster?.acts ?? []).filter(isLost).length,
    story: violation === undefined || trace === '' ? [] : storyOf(trace, violation).events,
    trace,
  };
}

function isLost(act: Act): boolean {
  return act.kind === 'dropped' || (act.kind === 'sent' && act.lost);
}

function withoutSource(run: HuntRun): HuntRun {
  if (run.violation?.kind !== 'code') return run;
  const { place: _, excerpt: __, cure: ___, ...violation } = run.violation;
  return { ...run, violation };
}
