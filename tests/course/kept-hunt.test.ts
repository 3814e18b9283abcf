import { findFailures, listHunts } from '@netsplit/harness';
import { readFileSync } from 'node:fs';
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

const released = JSON.parse(
  readFileSync(join(import.meta.dirname, '../architecture/released.json'), 'utf8'),
) as { hunts: Record<string, string> };

test.each(Object.entries(released.hunts))(
  'the released hunts of %s keep their names and numbers',
  async (lab, text) => {
    const hunts = await listHunts(folderOf(lab), await testsOf(lab));
    const names = text.split(' ');
    expect(names.map((_, at) => hunts.find(({ number }) => number === at + 1)?.name)).toEqual(
      names,
    );
    expect(new Set(hunts.map(({ number }) => number)).size).toBe(hunts.length);
  },
);

test('raft has the released hunt whose property passes with the first seed', async () => {
  const hunts = await listHunts(folderOf('raft'), await testsOf('raft'));
  expect(hunts.find(({ name }) => name === 'little-scarab')?.test.id).toBe('D6');
});
