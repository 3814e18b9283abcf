import fc, { type Arbitrary } from 'fast-check';
import type { SceneCase } from '../property/arbitrary/scene.ts';
import type { Subject } from '../subject/subject.ts';
import { LabFailure } from '../testing/lab-failure.ts';
import type { LabTest } from '../testing/lab-test.ts';
import { brokenRule, type Violation } from '../contract/violation.ts';
import { faultCount } from './harm.ts';

/** The property that a hunted mistake breaks, and the smallest score known to break it. */
export interface Quarry {
  readonly test: string;
  /** The smallest run that was found. A hunter may find a smaller one. */
  readonly par: HuntScore;
}

/** The score of a hunt's run: fewer faults are better, then fewer requests. */
export interface HuntScore {
  readonly faults: number;
  readonly requests: number;
  /** For a property of functions, which has no faults or requests: the count of numbers and texts in the case. */
  readonly values?: number;
}

const CASES = 200;
/** Shrinking stops after so many runs, so that every machine finds the same case. */
const MOST_RUNS = 600;

/**
 * Finds the first property that a mistake breaks on a network without faults of its own, as in a hunter's plan. Undefined
 * if no case breaks one. Cases in which the code throws or never stops do not count.
 *
 * @param hunted the property of the mistake's hunt so far. Students have plans for it, so it is tried first, and for longer
 */
export async function quarryOf(
  mutant: Subject,
  reference: Subject,
  properties: readonly LabTest[],
  hunted?: LabTest,
): Promise<Quarry | undefined> {
  for (const test of new Set([hunted ?? [], properties].flat())) {
    const scene = await smallestCase(test, mutant, reference, test === hunted ? 10 * CASES : CASES);
    if (scene !== undefined) return { test: test.id, par: scoreOf(test, scene) };
  }
  return undefined;
}

export function scoreOf({ property }: LabTest, input: unknown): HuntScore {
  if (property === undefined) return { faults: 0, requests: 0, values: valueCount(input) };
  const { faults, operations } = input as SceneCase;
  return { faults: faultCount(faults), requests: operations.length };
}

function valueCount(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 1;
  return Object.values(value).reduce<number>((count, part) => count + valueCount(part), 0);
}

async function smallestCase(
  test: LabTest,
  mutant: Subject,
  reference: Subject,
  numRuns: number,
): Promise<unknown> {
  const cases: Arbitrary<unknown> | undefined =
    test.property?.casesUnder('swarm').map(onCalmNetwork) ?? test.input?.cases;
  if (cases === undefined) return undefined;
  let rule: string | undefined;
  let runs = 0;
  let lastRun = Infinity;
  const holds = fc.asyncProperty(cases, async (scene: unknown) => {
    if (runs++ > lastRun) return true;
    const broken = await breaks(test, mutant, scene);
    if (broken === undefined || (rule !== undefined && rule !== brokenRule(broken))) return true;
    if ((await breaks(test, reference, scene)) !== undefined) return true;
    if (rule === undefined) lastRun = Math.max(runs, CASES) + MOST_RUNS;
    rule = brokenRule(broken);
    return false;
  });
  const { counterexample } = await fc.check(holds, { seed: 1, numRuns });
  return counterexample?.[0];
}

function onCalmNetwork(scene: SceneCase): SceneCase {
  const { delayMs, fifo } = scene.network;
  return { ...scene, network: { delayMs, fifo } };
}

/** How a run breaks the property, if it does. */
async function breaks(
  test: LabTest,
  subject: Subject,
  scene: unknown,
): Promise<Violation | undefined> {
  try {
    await test.run(subject, { seed: 1, runs: 1, case: scene });
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof LabFailure)) throw thrown;
    return isBroken(thrown.violation) ? thrown.violation : undefined;
  }
}

/** False for code that throws or never stops: it breaks no property. */
export function isBroken({ kind }: Violation): boolean {
  return kind === 'invariant' || kind === 'expectation' || kind === 'stalled';
}
