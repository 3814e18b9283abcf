import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { ClusterResult, SearchOptions } from '@netsplit/explorer';
import type { Lab } from '@netsplit/course';
import type { Exploration, LabTest, Subject } from '@netsplit/harness';
import { type Desk, homeOf } from '../../workspace/desk.ts';
import { explained } from './model-file.ts';
import type { ExhaustiveTest } from './explored-cluster.ts';
import { AGAIN_IN_ORDER, runSearch } from './run.ts';
import { type KeptTrace, keepTrace } from '../../runs/kept-trace.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { InputError, UsageError } from '../../errors.ts';

/** Returns the exhaustive test with this id, or the lab's first. @throws {InputError} if the lab has none */
export function explorationTest(
  lab: Lab,
  tests: readonly LabTest[],
  id: string | undefined,
): ExhaustiveTest {
  const explored = tests.filter(isExploration);
  const names = explored.map((test) => test.id).join(', ');
  if (explored.length === 0) {
    throw new InputError(
      `${lab.name} has no exhaustive test: nothing says which cluster to explore, and what must hold of it.`,
      'A model of your own can be explored: npx netsplit explore my-model.ts',
    );
  }
  if (id === undefined) return explored[0] as (typeof explored)[0];
  const found = explored.find((test) => test.id.toLowerCase() === id.toLowerCase());
  if (found !== undefined) return found;
  const isThere = tests.some((test) => test.id.toLowerCase() === id.toLowerCase());
  throw new UsageError(
    isThere ? `The test ${id} explores no cluster.` : `${lab.name} has no test ${id}.`,
    `The exhaustive tests of ${lab.name}: ${names}.`,
  );
}

function isExploration(test: LabTest): test is ExhaustiveTest {
  return test.exploration !== undefined;
}

/**
 * Explores a cluster of the subject's nodes. @throws {InputError} if the code fails in a way that ends the
 * search
 */
export async function runClusterExploration(
  subject: Subject,
  cluster: Exploration,
  options: SearchOptions,
  terminal: Terminal,
): Promise<ClusterResult> {
  try {
    const search = subject.search(cluster, {
      ...options,
      secondThreadAfter: availableParallelism() > 1 ? 200_000 : undefined,
    });
    const result = await runSearch(search, terminal);
    if (result.hasHiddenState === true) return withoutProofs(result);
    const isReal = result.properties.every(
      ({ verdict, run }) => verdict !== 'violated' || run === undefined || search.canHappen(run),
    );
    if (isReal) return result;
  } catch (error) {
    throw inWords(error, subject);
  }
  terminal.aside(AGAIN_IN_ORDER);
  return runClusterExploration(subject, { ...cluster, keepsOrder: true }, options, terminal);
}

/** A search that took different states for one proves nothing about all runs. */
function withoutProofs(result: ClusterResult): ClusterResult {
  const why = 'the program’s `state` leaves out data, so the search may have missed runs';
  const properties = result.properties.map((property) => {
    const { kind, name, verdict } = property;
    const isShownByRun =
      kind === 'sometimes' ? verdict === 'holds' : kind === 'always' && verdict === 'violated';
    return isShownByRun ? property : { kind, name, verdict: 'unknown' as const, why };
  });
  return { ...result, properties };
}

function inWords(error: unknown, { name }: Subject): unknown {
  if (!(error instanceof Error)) return error;
  if (error.name === 'RangeError') return new UsageError(`${error.message}.`);
  if (error.name === 'HandlerTimeout') {
    return new InputError(
      `${name}: in one of the runs a handler did not return.`,
      'Look for an endless loop in your handlers.',
    );
  }
  if (error.name === 'StateError')
    return new InputError(`${name}: in one of the runs ${error.message}.`);
  return explained(error, name);
}

/** Writes a trace of each run that breaks a property. Returns the traces by the property's name. */
export async function keepTraces(
  of: {
    readonly lab: Lab;
    readonly test: LabTest;
    readonly subject: Subject;
    readonly cluster: Exploration;
  },
  { properties }: ClusterResult,
  desk: Desk,
): Promise<ReadonlyMap<string, KeptTrace>> {
  const { lab, test, subject, cluster } = of;
  const { recordBroken } = await import('@netsplit/harness');
  const folder = join(homeOf(lab), '.netsplit', 'explorations');
  const kept = new Map<string, KeptTrace>();
  const broken = properties.filter(({ verdict }) => verdict === 'violated');
  // The reference must not replace the trace of a student's mistake.
  const suffix = subject.name === 'solution' ? '-solution' : '';
  for (const [at, property] of broken.entries()) {
    const name = `${lab.name}-${test.id}${suffix}${at === 0 ? '' : `-${at + 1}`}.trace.ndjson`;
    const text = await recordBroken(test, subject, cluster, property);
    kept.set(property.name, await keepTrace(join(folder, name), text, desk, lab));
  }
  return kept;
}
