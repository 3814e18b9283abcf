// The files in the results outlive a report. They must not change a score without a word.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { writeGradedRound } from './graded-class.ts';
import { typed } from './in-process.ts';

let dir: string;

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'netsplit-again-'));
  await writeGradedRound(join(dir, 'graded'), 'spring', 'another-solution');
  await writeGradedRound(join(dir, 'graded'), 'autumn');
  await writeGradedRound(join(dir, 'graded'), 'autumn-mended');
}, 120_000);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** A copy of the graded class, with these files. */
function resultsWith(out: string, files: Record<string, string>) {
  cpSync(join(dir, 'graded'), join(dir, out), { recursive: true });
  const write = (name: string, text: string) => writeFileSync(join(dir, out, name), text);
  for (const [name, text] of Object.entries(files)) write(name, text);
  const read = (name: string) => readFileSync(join(dir, out, name), 'utf8');
  const grade = async (round: string, ...words: string[]) => {
    const said = await typed({ dir }, 'grade', ...words, '--out', out, '--round', round);
    expect(said.trouble).toBeUndefined();
    return said.stdout + said.stderr;
  };
  return {
    write,
    read,
    grade,
    report: (round = 'autumn') => grade(round, 'report', '--no-similar'),
  };
}

const LATE_DAYS = JSON.stringify({
  netsplitRubric: 1,
  dueAt: '2026-10-05T00:00:00Z',
  late: { kind: 'days', allowance: 3, percentADayBeyond: 25 },
});

test('a report names each score that has fallen since the last one, with the likely cause', async () => {
  const { write, report } = resultsWith('fallen', {
    'rubric.json': LATE_DAYS,
    'roster.csv': 'student,name,late days used\nalice,Alice,0\nbob,Bob,0\n',
    'times.csv': 'student,time\nalice,2026-10-01T00:00:00Z\nbob,2026-10-07T12:00:00Z\n',
  });
  await report();
  expect(await report()).not.toContain('lower');
  write('roster.csv', 'student,name,late days used\nalice,Alice,0\nbob,Bob,3\n');
  write('times.csv', 'student,time\nalice,2026-11-01T00:00:00Z\nbob,2026-10-07T12:00:00Z\n');
  const said = await report();
  expect(said).toContain('2 scores are lower than in the last reports');
  expect(said).toMatch(/Alice: \d+ → 0 .*had the time 2026-10-01.*has 2026-11-01/);
  expect(said).toMatch(/Bob: \d+ → [\d.]+ .*"late days used" was 0, and is 3/);
});

const ROSTER = 'student,name\nbob,Bob\ncem,Cem\ndan,Dan\n';

test('an answer in whose.csv holds for its own hand-in, and is written again', async () => {
  const { write, read, report } = resultsWith('whose', { 'roster.csv': ROSTER });
  const answer = async (round: string, student: string) => {
    await report(round);
    write('whose.csv', read('whose.csv').replace('alice,alice,,', `alice,alice,${student},`));
    await report(round);
  };
  await answer('spring', 'cem');
  await answer('autumn', 'dan');
  await report('spring');
  expect(read('whose.csv')).toContain('alice,alice,cem,');
  rmSync(join(dir, 'whose/whose.csv'));
  await report('autumn');
  expect(read('whose.csv')).toContain('alice,alice,dan,');
  // This round has the same code again.
  expect(await report('autumn-mended')).not.toContain('waits');
  expect(read('whose.csv')).toContain('alice,alice,dan,,round autumn-mended');
});

test('Nobody in whose.csv means nobody', async () => {
  const { report } = resultsWith('nobody', {
    'roster.csv': ROSTER,
    'whose.csv': 'name,student\nalice,Nobody\n',
  });
  expect(await report()).not.toContain('waits');
});

test('a group keeps a hand-in that whose.csv gave to its forgotten member', async () => {
  const { write, read, grade, report } = resultsWith('heir', {
    'roster.csv': 'student,name,group\nbob,Bob,\ncem,Cem,g\ndan,Dan,g\n',
    'whose.csv': 'name,student\nalice,cem\n',
  });
  await report();
  await grade('autumn', 'forget', 'cem', '--yes');
  expect(read('whose.csv')).not.toContain('cem');
  write('roster.csv', 'student,name,group\nbob,Bob,\ndan,Dan,g\n');
  expect(await report()).toContain('2 of 2 students have a hand-in');
  write('roster.csv', 'student,name\nbob,Bob\n');
  expect(await report()).toContain('alice waits');
});

test('the comment for a student who has left does not pass on with their hand-in', async () => {
  const { write, read, grade, report } = resultsWith('left', {
    'roster.csv': 'student,name\nalice,Alice\nbob,Bob\ncem,Cem\n',
  });
  await grade('autumn', 'comment', 'alice', 'Only for Alice.');
  write('roster.csv', ROSTER);
  write('whose.csv', 'name,student\nalice,cem\n');
  await report();
  expect(read('reports/students/cem/report.html')).not.toContain('Only for Alice.');
});

test('a new round takes an answer from the class, until it is taken back there', async () => {
  const { write, read, report } = resultsWith('taken-back', {
    'roster.csv': ROSTER,
    'whose.csv': 'name,student\nalice,cem\n',
  });
  await report('autumn');
  rmSync(join(dir, 'taken-back/whose.csv'));
  expect(await report('autumn-mended')).not.toContain('waits');
  write('whose.csv', read('whose.csv').replace(',cem,', ',,'));
  // The report of another round must not lose that change.
  expect(await report('autumn')).not.toContain('waits');
  expect(await report('autumn-mended')).toContain('alice waits');
});

test('forget deletes the hand-in that was given to a student who has left, and only with --yes', async () => {
  const { write, read, grade, report } = resultsWith('gone', {
    'roster.csv': ROSTER,
    'whose.csv': 'name,student\nalice,cem\n',
  });
  const log = await grade('autumn', 'audit');
  expect(await grade('autumn', 'forget', 'cem')).toContain('1 hand-in');
  expect(await grade('autumn', 'audit')).toBe(log);
  await report();
  write('roster.csv', 'student,name\nbob,Bob\n');
  expect(await grade('autumn', 'forget', 'cem', '--yes')).toContain('cem: 1 hand-in');
  expect(read('whose.csv') + read('received.csv')).not.toMatch(/cem|alice/);
});

test('forget names the fallen scores of the others', async () => {
  const { write, grade, report } = resultsWith('others', {
    'roster.csv': 'student,name\nalice,Alice\nbob,Bob\n',
    'times.csv': 'student,time\nbob,2026-10-07T12:00:00Z\n',
  });
  await report();
  write('rubric.json', '{"netsplitRubric":1,"dueAt":"2026-10-05T00:00:00Z","closesAfterDays":1}');
  const said = await grade('autumn', 'forget', 'alice', '--yes');
  expect(said).toMatch(/1 score is lower.*\s+Bob: \d+ → 0 \(the late days were 0, and are 3 /);
  write('rubric.json', '{"netsplitRubric":1,"dueAt":"2026-10-05T00:00:00Z"}');
  await report();
  write('rubric.json', '{"netsplitRubric":1,"dueAt":"2026-10-05T00:00:00Z","closesAfterDays":1}');
  expect(await report()).toContain('(the hand-in now counts as after the last day)');
});

test('anonymous reports leave out the decisions about a student who has left', async () => {
  const { write, read, grade } = resultsWith('unnamed', { 'roster.csv': ROSTER });
  await grade('autumn', 'override', 'cem', '1', '--why', 'Cem was ill');
  write('roster.csv', 'student,name\nbob,Bob\n');
  await grade('autumn', 'report', '--anonymous');
  expect(read('anonymous/class.html')).not.toContain('Cem');
});

test('a line of whose.csv that names an unknown round is reported', async () => {
  const { report } = resultsWith('misspelt', {
    'roster.csv': ROSTER,
    'whose.csv': 'name,student,round\nbob,cem,round autum\nalice,dan,Round autumn\n',
  });
  const said = await report();
  expect(said).toContain(
    'whose.csv gives bob to cem in round autum, and the class has no such round',
  );
  expect(said).not.toContain('waits');
});

test('a name in whose.csv still holds after the roster has corrected it', async () => {
  const { write, read, report } = resultsWith('corrected', {
    'roster.csv': 'student,name\nbob,Bob\ns9003,Wei Li\n',
    'whose.csv': 'name,student,round\nalice,Wei Li,autumn\n',
  });
  await report();
  write('roster.csv', 'student,name\nbob,Bob\ns9003,Wei Lee\n');
  await report();
  expect(read('reports/canvas.csv')).toMatch(/Wei Lee,.*,[1-9]/);
});

test('an extension in the rubric’s time zone stops no decision', async () => {
  const { grade } = resultsWith('zone', {
    'rubric.json': '{ "netsplitRubric": 1, "timeZone": "Europe/Berlin" }',
    'roster.csv': 'student,name,extension\nalice,Alice,2026-10-28 23:59\nbob,Bob,\n',
  });
  expect(await grade('autumn', 'override', 'bob', '1', '--why', 'oral exam')).toContain('bob');
  expect(await grade('autumn', 'forget', 'bob')).toContain('1 decision');
});

test('a report names the new group as the cause of a fallen score', async () => {
  const roster = (team: string) => `student,team\nalice,red\nbob,blue\ncem,${team}\n`;
  const { write, report } = resultsWith('moved', { 'roster.csv': roster('blue') });
  await report();
  write('roster.csv', roster('red'));
  const said = await report();
  expect(said).toMatch(/cem: .*not one of their present group, "red"/);
  expect(said).toContain('roster.csv has moved cem to other groups');
  write('roster.csv', roster('blue'));
  await report();
  expect(await report()).not.toContain('other groups');
});

test('a report does not warn of a group that only has a new name', async () => {
  const roster = (team: string) => `student,team\nalice,red\nbob,${team}\ncem,${team}\n`;
  const { write, report } = resultsWith('renamed', { 'roster.csv': roster('blue') });
  await report();
  write('roster.csv', roster('green'));
  expect(await report()).not.toContain('other groups');
});

test('a late file that waited for its student keeps a note of its time', async () => {
  const { write, read, report } = resultsWith('waited', {
    'rubric.json': LATE_DAYS,
    'roster.csv': 'student,name\nalice,Alice\nhal,Hal\n',
    'times.csv': 'student,time\nbob,2026-10-09T12:00:00Z\n',
  });
  await report();
  write('whose.csv', 'name,file,student\nbob,class/bob,hal\n');
  write('times.csv', 'student,time\nalice,2026-10-01T00:00:00Z\n');
  await report();
  expect(read('reports/follow-up.csv')).toMatch(/hal.*its time is unknown, but this or an earlier/);
});
