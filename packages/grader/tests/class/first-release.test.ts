import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PGlite } from 'pglite-18';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { checkAudit, GradingQueue, lookAtClass, OlderClass, openClass } from '@netsplit/grader';
import { attribute } from '../../src/gradebook/attribution.ts';

const root = mkdtempSync(join(tmpdir(), 'netsplit-first-release-'));
const RELEASED = join(root, 'released');

// The first release wrote its files with PostgreSQL 18. This class has a regrade that nobody has begun.
beforeAll(async () => {
  const engine = await PGlite.create(RELEASED);
  await engine.exec(readFileSync(join(import.meta.dirname, 'first-release.sql'), 'utf8'));
  await engine.exec(`insert into netsplit.grading (id, round, submission, number)
    select gen_random_uuid(), round, submission, 1 from netsplit.grading`);
  await engine.close();
});

afterAll(() => rmSync(root, { recursive: true, force: true }));

test.each([
  ['as it was left', ['database']],
  ['after an upgrade that died while it copied', ['database', 'database.new']],
  [
    'after an upgrade that died between its renames',
    ['database.replaced-by-upgrade', 'database.new'],
  ],
])('a class of the first release opens completely and can continue, %s', async (name, folders) => {
  const out = join(root, name);
  mkdirSync(out);
  for (const folder of folders) cpSync(RELEASED, join(out, folder), { recursive: true });
  const onUpgrade = vi.fn<() => void>();
  const store = await openClass({ out }, { mustExist: true, onUpgrade });
  expect(onUpgrade).toHaveBeenCalledOnce();
  const { database } = store;
  try {
    expect(readdirSync(out).filter((file) => file.startsWith('database'))).toEqual(['database']);
    const round = await store.round('first');
    if (round === undefined) throw new Error('the round is gone');
    const handIns = await store.handIns(round);
    expect(handIns.map(({ student, problem }) => [student, problem])).toEqual([
      ['noetheremmy_4711_880001_first-contact', undefined],
      ['max', 'It is no archive.'],
    ]);
    const verdicts = await store.verdicts(round);
    expect(verdicts.map(({ test: id, status }) => [id, status])).toEqual([
      ['A1', 'passed'],
      ['A2', 'failed'],
    ]);
    expect(await store.decisions(round)).toHaveLength(1);
    expect((await checkAudit(database)).problems).toEqual([]);

    // A roster finds the student whose file had a name of Canvas'.
    const { unclaimed } = attribute(handIns, [
      { id: 'emmy', name: 'Emmy Noether', canvasId: '4711' },
      { id: 'max', name: 'Max Born' },
    ]);
    expect(unclaimed).toEqual([]);

    await store.leaveOut(round, [{ path: 'notes.txt', why: 'it is no archive' }]);
    expect(await store.leftOut(round)).toHaveLength(1);
    const queue = await GradingQueue.open(store);
    expect(await queue.take(round)).toMatchObject({ number: 1 });
    expect(await queue.askAgain(round, verdicts[0]?.submission ?? '')).toBe(true);
    expect(await queue.take(round)).toMatchObject({ number: 2 });
    expect(await queue.take(round)).toBeUndefined();
    expect((await checkAudit(database)).problems).toEqual([]);
    await expect(database.query('delete from netsplit.verdict')).rejects.toThrow('only added to');
    await queue.close();
  } finally {
    await database.close();
  }
});

test('a look at a class of the first release does not convert it', async () => {
  const out = join(root, 'looked at');
  cpSync(RELEASED, join(out, 'database'), { recursive: true });
  await expect(lookAtClass({ out })).rejects.toThrow(OlderClass);
  expect(readFileSync(join(out, 'database/PG_VERSION'), 'utf8').trim()).toBe('18');
});

test('a look at a class with an older schema runs no migration', async () => {
  const out = join(root, 'older schema');
  const store = await openClass({ out });
  await store.database.query(
    'delete from netsplit.migration where number = (select max(number) from netsplit.migration)',
  );
  await store.close();
  await expect(lookAtClass({ out })).rejects.toThrow(OlderClass);
  // The look has released the folder.
  await (await openClass({ out })).close();
});
