import { findFailures, listHunts } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const folderOf = (lab: string): string => join(import.meta.dirname, '../../labs', lab);

test('a hunt stays although the record has no failure of its property', async () => {
  const [labDir, tests] = [folderOf('first-contact'), await testsOf('first-contact')];
  const [hunt] = await listHunts(labDir, tests);
  const name = hunt?.mutant.name ?? '';
  const due = { name, source: { mutant: name }, tests: [], hunted: hunt?.test.id };
  expect(await findFailures(labDir, tests, due)).toMatchObject({ quarry: { test: due.hunted } });
});

test('raft has the released hunt whose property passes with the first seed', async () => {
  const hunts = await listHunts(folderOf('raft'), await testsOf('raft'));
  expect(hunts.find(({ name }) => name === 'little-scarab')?.test.id).toBe('D6');
});
