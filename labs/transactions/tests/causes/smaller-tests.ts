// Part G. Many mistakes fail the busy tests in the same way. Other tests have a small scene for each of them.

import { LabFailure, type LabTest } from '@netsplit/harness';
import { rule } from '../part-g/groups.ts';
import { ON_LOCKS } from './group-traffic.ts';
import { adviceOnWalk } from './late-copy.ts';

type Arguments = Parameters<LabTest['run']>;

/** The harness explains a stall without advice from its events. It may find a handler that never acts, which says more. */
function isGeneral({ violation: { kind, advice } }: LabFailure): boolean {
  if (kind !== 'stalled' && kind !== 'invariant') return false;
  if (advice === undefined) return kind === 'invariant';
  return advice === rule.advice || advice.endsWith(ON_LOCKS);
}

async function adviceOfFirstFailure(
  tests: readonly LabTest[],
  ...[subject, { seed, maxEvents }]: Arguments
): Promise<string | undefined> {
  for (const { id, title, guide, run } of tests) {
    const failure = await run(subject, { seed, maxEvents, runs: 1 }).catch(
      (error: unknown) => error,
    );
    if (!(failure instanceof LabFailure)) continue;
    const { violation } = failure;
    const advice = violation.advice ?? (typeof guide === 'function' ? guide(violation) : guide);
    if (advice === undefined || advice.endsWith(ON_LOCKS)) continue;
    return `Begin with ${id}, which fails too and has a smaller run: ${title}. Its report says: ${advice.replace(/^First make .*?\. /, '')}`;
  }
  return undefined;
}

/** If `test` fails with general advice, its report gets the advice of the first smaller test that fails too. No verdict changes. */
export function withSmallerTests(
  test: LabTest,
  smaller: (failure: LabFailure) => readonly LabTest[],
): LabTest {
  const run: LabTest['run'] = async (subject, options) => {
    try {
      return await test.run(subject, options);
    } catch (thrown) {
      if (!(thrown instanceof LabFailure) || !isGeneral(thrown)) throw thrown;
      const advice =
        (await adviceOfFirstFailure(smaller(thrown), subject, options)) ?? adviceOnWalk(thrown);
      if (advice === undefined) throw thrown;
      const { test: failed, violates, cluster, walk, ran } = thrown;
      const violation = { ...thrown.violation, advice };
      throw new LabFailure({ test: failed, violates, violation, cluster, walk, ran });
    }
  };
  return { ...test, run };
}
