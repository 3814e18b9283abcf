import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { changesSinceReports, writeReports } from '../../src/index.ts';
import { variantProblem } from '../../src/intake/variant.ts';
import { book, decision, handIn, verdicts } from '../gradebook/a-class.ts';

type Rubric = NonNullable<Parameters<typeof book>[0]>['rubric'];

async function whyFallen(times: readonly string[], before: Rubric, after: Rubric) {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-earlier-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const handIns = times.map((handedInAt, at) => handIn('ada', { handedInAt, attempt: at + 1 }));
  const common = {
    dueAt: '2026-10-05T00:00:00Z',
    late: { kind: 'percent', percentADay: 50 },
  } as const;
  const bookWith = (rubric: Rubric) =>
    book({ handIns, verdicts: verdicts('hash-of-ada'), rubric: { ...common, ...rubric } });
  await writeReports(folder, bookWith(before));
  return changesSinceReports(folder, bookWith(after)).fallen.map(({ why }) => why);
}

test('a shorter grace is not called an earlier due date', async () => {
  expect(await whyFallen(['2026-10-05T00:10:00Z'], { graceMinutes: 15 }, {})).toEqual([
    '6 → 3 (the late days were 0, and are 1 by the present rubric and roster)',
  ]);
});

test('a late copy of the same code is not taken for a changed time', async () => {
  const times = ['2026-10-01T00:00:00Z', '2026-10-09T00:00:00Z'];
  expect(await whyFallen(times, { counts: 'best' }, { counts: 'best', outOf: 3 })).toEqual([
    '6 → 3 (the round was worth 6, and is worth 3)',
  ]);
});

test('a student who has no score any more is not said to have 0', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-earlier-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const problem = variantProblem({ handout: { variant: 'spring' } }, 'autumn');
  const handIns = [handIn('ada', { submission: '', problem })];
  const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points: 5 } })];
  await writeReports(folder, book({ handIns, decisions }));
  expect(changesSinceReports(folder, book({ handIns })).fallen).toMatchObject([
    { why: '5 → no score. The import files leave the student out, so an uploaded 5 stays' },
  ]);
});

test('a student who loses their only hand-in of a retake is not said to have 0', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-earlier-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const retake = {
    roster: [{ id: 'ada', name: 'Ada' }],
    verdicts: verdicts('hash-of-ada'),
    rubric: { nothingHandedIn: 'blank' },
  } as const;
  await writeReports(folder, book({ ...retake, handIns: [handIn('ada')] }));
  expect(changesSinceReports(folder, book(retake)).fallen).toMatchObject([
    { why: '6 → no score. The import files leave the student out, so an uploaded 6 stays' },
  ]);
});

test('a new override is the cause only if it takes points away', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-earlier-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const handIns = [handIn('ada', { handedInAt: '2026-10-06T00:00:00Z' })];
  const graded = { handIns, verdicts: verdicts('hash-of-ada') };
  await writeReports(folder, book(graded));
  const late = { kind: 'percent', percentADay: 10 } as const;
  const whyWith = (points: number) => {
    const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points } })];
    const after = book({ ...graded, decisions, rubric: { dueAt: '2026-10-05T00:00:00Z', late } });
    return changesSinceReports(folder, after).fallen[0]?.why;
  };
  expect(whyWith(1)).toBe('6 → 1 (a new override takes points away)');
  expect(whyWith(5.9)).toContain('the late days were 0');
});

test.each([
  [{ kind: 'void', test: 'B1' }, 'a test is no longer void'],
  [{ kind: 'override', student: 'ada', data: { points: 6 } }, 'an override no longer holds'],
] as const)('a lost decision is the cause, and not a higher total: %j', async (decided, why) => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-earlier-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const graded = { handIns: [handIn('ada')], verdicts: verdicts('hash-of-ada', ['B1']) };
  await writeReports(folder, book({ ...graded, decisions: [decision(1, decided)] }));
  const { fallen } = changesSinceReports(folder, book({ ...graded, rubric: { outOf: 6.5 } }));
  expect(fallen.map((one) => one.why)).toEqual([expect.stringContaining(why)]);
});
