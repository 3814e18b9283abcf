import { caseOfPlan, listHunts, loadSubject, runHunt } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const labDir = join(import.meta.dirname, '../../labs/primary-backup');

test('a plan that breaks the reference gets the fault that does it, and the roles that may crash', async () => {
  const tests = await testsOf('primary-backup');
  const hunt = (await listHunts(labDir, tests)).find((one) => one.test.id === 'A9');
  const reference = await loadSubject({ labDir, source: 'solution' });
  const plan = {
    nodes: { v1: 'view-service', s1: 'server', s2: 'server' },
    requests: [],
    faults: [
      { kind: 'crash', atMs: 300, node: 's2', forMs: 10 },
      { kind: 'crash', atMs: 600, node: 'v1', forMs: 100 },
    ],
  };
  if (hunt === undefined) throw new Error('A9 has no hunt');
  const subjects = { mutant: reference, reference };
  const result = await runHunt(hunt, caseOfPlan(plan, hunt.test, tests), subjects);
  expect(result.excess).toBe(
    "The reference stands without this fault: at 600 ms v1 crashes, and restarts after 100 ms. The role of v1 is view-service, and the property's own cases have such a fault only for server.",
  );
});
