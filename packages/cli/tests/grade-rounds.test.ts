// Two rounds share a folder. The rubric and the times of the later one must not change the grades of the earlier one.

import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { writeGradedRound } from './graded-class.ts';
import { typed } from './in-process.ts';

let dir: string;

const rubric = (outOf: number): string =>
  JSON.stringify({
    netsplitRubric: 1,
    outOf,
    dueAt: '2026-10-05T00:00:00Z',
    late: { kind: 'percent', percentADay: 50 },
  });
const ONE_DAY_LATE = 'student,time\nalice,2026-10-01T00:00:00Z\nbob,2026-10-05T12:00:00Z\n';
const IN_TIME = 'student,time\nbob,2026-10-01T00:00:00Z\n';

function results(out: string) {
  const path = (name: string) => join(dir, out, name);
  const grade = async (round: string, ...words: string[]) => {
    const said = await typed({ dir }, 'grade', ...words, '--out', out, '--round', round);
    expect(said.trouble).toBeUndefined();
    return said.stdout + said.stderr;
  };
  return {
    path,
    grade,
    write: (name: string, text: string) => writeFileSync(path(name), text),
    report: (round: string, ...words: string[]) => grade(round, 'report', '--no-similar', ...words),
    pointsOfBob: () =>
      Number(
        /"id":"bob".*?"points":([\d.]+)/.exec(
          readFileSync(path('reports/grades.jsonl'), 'utf8'),
        )?.[1],
      ),
  };
}

const beginSecond = (out: string) =>
  writeGradedRound(join(dir, out), 'second', 'starter', '2026-11-01T08:00:00.000Z');

/** Bob has 5 points in the first round, and the folder has the files of the second. */
function twoRounds(out: string) {
  cpSync(join(dir, 'two'), join(dir, out), { recursive: true });
  return results(out);
}

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'netsplit-rounds-'));
  await writeGradedRound(join(dir, 'one'), 'first');
  cpSync(join(dir, 'one'), join(dir, 'two'), { recursive: true });
  const { write, report } = results('two');
  write('rubric.json', rubric(10));
  write('times.csv', ONE_DAY_LATE);
  await report('first');
  write('rubric.json', rubric(100));
  write('times.csv', IN_TIME);
  await beginSecond('two');
  await report('second');
}, 120_000);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

test('each round is reported with its own rubric and times', async () => {
  const { report, pointsOfBob } = twoRounds('own');
  expect(await report('first')).toMatch(/Round first reads .* own.rounds.first\b.* round second/);
  expect(pointsOfBob()).toBe(5);
  expect(await report('second')).not.toContain('Round second reads');
  expect(pointsOfBob()).toBe(100);
});

test('an earlier round is not called lower than a later one', async () => {
  expect(await twoRounds('compared').report('first')).not.toContain('lower');
});

test('an override and a deletion use the rules of their round', async () => {
  const { report, grade, pointsOfBob } = twoRounds('others');
  await report('first');
  const words = ['override', 'bob', '50', '--why', 'x', '--out', 'others', '--round', 'first'];
  expect((await typed({ dir }, 'grade', ...words)).trouble?.message).toContain('the 10 points');
  expect(await grade('first', 'forget', 'alice', '--yes')).toMatch(
    /others.rounds.first.times\.csv still has alice/,
  );
  expect(pointsOfBob()).toBe(5);
});

test('a deletion that writes both kinds of reports names the round’s files once', async () => {
  const { report, grade } = twoRounds('once');
  await report('first');
  await report('first', '--anonymous');
  const said = await grade('first', 'forget', 'alice', '--yes');
  expect(said.match(/Round first reads/g)).toHaveLength(1);
});

test('the rubric of an earlier round can be edited or replaced', async () => {
  const { write, path, report, pointsOfBob } = twoRounds('edited');
  write('rounds/first/rubric.json', rubric(20));
  await report('first');
  expect(pointsOfBob()).toBe(10);
  await report('first', '--rubric', 'edited/rubric.json', '--to', 'trial');
  expect(readFileSync(path('rounds/first/rubric.json'), 'utf8')).toBe(rubric(20));
  expect(await report('first', '--rubric', 'edited/rubric.json')).toContain('before-1-rubric.json');
  expect(readFileSync(path('rounds/first/before-1-rubric.json'), 'utf8')).toBe(rubric(20));
  write('rubric.json', rubric(1));
  await report('first');
  expect(pointsOfBob()).toBe(50);
});

test('the latest round says that its due date has changed, and keeps the earlier rubric', async () => {
  const { write, path, report } = twoRounds('next-assignment');
  write('rubric.json', rubric(20));
  await report('second');
  write('rubric.json', rubric(30));
  expect(await report('second')).not.toContain('due date');
  write('rubric.json', rubric(30).replace('10-05', '11-05'));
  expect(await report('second')).toContain('The due date of round second has changed');
  expect(readFileSync(path('rounds/second/before-1-rubric.json'), 'utf8')).toBe(rubric(30));
});

test('an earlier round keeps its rules after the later one is deleted', async () => {
  const { grade, report, path, pointsOfBob } = twoRounds('deleted');
  expect(await grade('second', 'forget', '--whole-round')).toMatch(
    /rubric and times in\s+\S*rounds.second/,
  );
  await grade('second', 'forget', '--whole-round', '--yes');
  expect(existsSync(path('rounds/second'))).toBe(false);
  expect(await report('first')).toContain('the later round second, which is deleted');
  expect(pointsOfBob()).toBe(5);
});

test('a round keeps the rubric of --rubric when that file changes, and gets no later times', async () => {
  cpSync(join(dir, 'one'), join(dir, 'named'), { recursive: true });
  const { write, report, grade, pointsOfBob } = results('named');
  write('mine.json', rubric(10));
  await report('first', '--rubric', 'named/mine.json');
  await beginSecond('named');
  write('mine.json', rubric(100));
  write('times.csv', ONE_DAY_LATE);
  await grade('first', 'forget', 'alice', '--yes');
  expect(pointsOfBob()).toBe(10);
});

test('a new round warns that it reads the files of the earlier one', async () => {
  cpSync(join(dir, 'one'), join(dir, 'same'), { recursive: true });
  const { write, report } = results('same');
  write('times.csv', ONE_DAY_LATE);
  await report('first');
  await beginSecond('same');
  expect(await report('second')).toContain('reads the same times.csv as round first');
  expect(await report('second')).not.toContain('reads the same');
});

test('a round of an earlier version says that it has no rules of its own', async () => {
  const { path, report, pointsOfBob } = twoRounds('old');
  rmSync(path('rounds'), { recursive: true });
  rmSync(path('latest-round.txt'));
  expect(await report('first')).toContain('which may be those of round second');
  expect(pointsOfBob()).toBe(100);
});

test('a deletion says that the rubric has changed since the last reports', async () => {
  const { write, grade } = twoRounds('changed');
  write('rubric.json', rubric(200));
  expect(await grade('second', 'forget', 'alice')).toContain(
    'rubric.json has changed since the last reports of round second',
  );
});

test('a score that falls is named although a later round was reported in between', async () => {
  const { report, write } = twoRounds('between');
  write('roster.csv', 'student,extension\nalice,\nbob,2026-10-09T00:00:00Z\n');
  await report('first');
  write('roster.csv', 'student\nalice\nbob\n');
  await report('second');
  const said = await report('first');
  expect(said).toContain('1 score is lower than in the last reports of this round');
  expect(said).toMatch(/bob: 10 → 5 \(the late days were 0/);
  expect(said).not.toContain('is compared');
  expect(await report('first')).not.toContain('lower');
});

test('a deletion leaves no score of the student beside the rules of the round', async () => {
  const { grade, path } = twoRounds('scores');
  const copies = () =>
    readdirSync(path('rounds/first'))
      .filter((name) => name !== 'times.csv')
      .map((name) => readFileSync(path(`rounds/first/${name}`), 'utf8'))
      .join();
  expect(copies()).toContain('alice');
  await grade('first', 'forget', 'alice', '--yes');
  expect(copies()).not.toContain('alice');
  expect(copies()).toContain('bob');
});

test('a deletion leaves no score of the student in a damaged file', async () => {
  const { grade, write, path } = twoRounds('damaged');
  write('rounds/first/scores.jsonl', '{"student":{"id":"alice"');
  await grade('first', 'forget', 'alice', '--yes');
  expect(readFileSync(path('rounds/first/scores.jsonl'), 'utf8')).toBe('');
});

test('reports in a new folder name a score that has fallen, and leave the kept scores', async () => {
  const { report, write } = twoRounds('elsewhere');
  write('rubric.json', rubric(50));
  expect(await report('second', '--to', 'new-folder')).toContain('bob: 100 → 50');
  expect(await report('second', '--to', 'newer-folder')).toContain('bob: 100 → 50');
});

test('an earlier round without kept scores says that none were compared', async () => {
  const { report, path } = twoRounds('uncompared');
  rmSync(path('rounds/first/scores.jsonl'));
  expect(await report('first')).toContain('So no score is compared with the last one');
  expect(await report('first')).not.toContain('is compared');
});

test('a round that is worth less has no fallen scores for that reason', async () => {
  const { report, write, path } = twoRounds('smaller');
  await report('first');
  rmSync(path('rounds/second'), { recursive: true });
  write('rubric.json', rubric(1));
  const said = await report('second');
  expect(said).toContain('So no score is compared');
  expect(said).not.toContain('lower than');
});

test('an earlier round keeps its groups when the roster gets new ones', async () => {
  cpSync(join(dir, 'one'), join(dir, 'groups'), { recursive: true });
  const { write, report, grade, path } = results('groups');
  const pointsOf = (id: string) =>
    new RegExp(`"id":"${id}".*?"points":([\\d.]+)`).exec(
      readFileSync(path('reports/grades.jsonl'), 'utf8'),
    )?.[1];
  write('roster.csv', 'student,group\nalice,red\ncem,red\nbob,\n');
  await report('first');
  const shared = pointsOf('alice');
  await beginSecond('groups');
  write('roster.csv', 'student,group\nalice,\ncem,blue\nbob,blue\nnina,blue\n');
  await report('second');
  expect(await report('first')).toContain(
    'Round first keeps its own groups. roster.csv has other groups for alice, cem, bob, nina',
  );
  expect([pointsOf('cem'), pointsOf('nina')]).toEqual([shared, '0']);
  expect(await grade('first', 'forget', 'alice')).toContain('Would delete 0 hand-ins');
  await report('first', '--roster', path('roster.csv'));
  expect(pointsOf('cem')).toBe(pointsOf('bob'));
});

test('an earlier round that had no roster takes the groups of the first one', async () => {
  const { write, report } = twoRounds('late-roster');
  write('roster.csv', 'student,group\nalice,red\ncem,red\nbob,\n');
  expect(await report('first')).toContain('3 of 3 students have a hand-in');
});
