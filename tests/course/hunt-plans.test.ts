// A plan that breaks the reference does not count. The report names the faults that go too far.

import { caseOfPlan, listHunts, loadSubject, runHunt } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

async function excessOf(lab: string, nodes: object, faults: readonly object[]) {
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const tests = await testsOf(lab);
  const hunt = (await listHunts(labDir, tests)).find((one) => one.test.id === 'A9');
  if (hunt === undefined) throw new Error(`A9 of ${lab} has no hunt`);
  const reference = await loadSubject({ labDir, source: 'solution' });
  const plan = caseOfPlan({ nodes, requests: [], faults }, hunt.test, tests);
  return (await runHunt(hunt, plan, { mutant: reference, reference })).excess;
}

const SERVICE = { v1: 'view-service', s1: 'server', s2: 'server' };
const crash = (node: string, atMs: number) => ({ kind: 'crash', atMs, node, forMs: 100 });
const ROLES =
  "The role of v1 is view-service, and the property's own cases have such a fault only for server.";

test('the crash of a reliable node is named, with the roles that may crash', async () => {
  expect(await excessOf('primary-backup', SERVICE, [crash('s2', 300), crash('v1', 600)])).toBe(
    `The reference stands without this fault: at 600 ms v1 crashes, and restarts after 100 ms. ${ROLES}`,
  );
});

test('two crashes are named if each of them breaks the reference', async () => {
  const excess = await excessOf('primary-backup', SERVICE, [crash('v1', 500), crash('v1', 1500)]);
  expect(excess).toMatch(/without these faults: at 500 ms v1 crashes.*; at 1500 ms v1 crashes/);
  expect(excess).toContain(ROLES);
});

test('of two faults that break the reference together, the one that the property never draws is named', async () => {
  const excess = await excessOf('raft', { s1: 'server', s2: 'server' }, [
    { kind: 'partition', atMs: 0, groups: [['s1'], ['s2']], forMs: 600 },
    { kind: 'clock', atMs: 20, node: 's2', frozen: true, forMs: 500 },
  ]);
  expect(excess).toContain("without this fault: at 20 ms s2's clock");
});
