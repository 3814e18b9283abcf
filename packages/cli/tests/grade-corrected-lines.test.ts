// The registrar corrects one cell of a student's line. Files and decisions have to stay with that student, and with nobody else.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { classWith, useGradedClass } from './changing-roster.ts';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

useGradedClass();

const WORKSHEET = 'Identifier,Full name,Email address';

test('an override follows a corrected ID number of Moodle', async () => {
  const { roster, grade, points } = await classWith('number', 'name,ID number,email');
  roster('Ada Lovelace,500001,ada@u.example');
  await grade('override', 'ada@u.example', '1', '--why', 'copied');
  roster('Ada Lovelace,500011,ada@u.example');
  expect(await grade('report')).not.toContain('no effect');
  expect(points()).toEqual({ 'ada@u.example': 1 });
});

test("an override follows a new email in Moodle's worksheet, by the participant's number", async () => {
  const { roster, grade, points } = await classWith('email', WORKSHEET);
  roster('Participant 101,Wei Chen,w@u.example', 'Participant 102,Wei Chen,y@u.example');
  await grade('override', 'w@u.example', '1', '--why', 'oral exam');
  roster('Participant 101,Wei Chen,wei@u.example', 'Participant 102,Wei Chen,y@u.example');
  expect(await grade('report')).not.toContain('no effect');
  expect(points()).toEqual({ 'wei@u.example': 1, 'y@u.example': 0 });
});

test('a decision without effect is not laid on a namesake with another email and number', async () => {
  const { roster, grade, read } = await classWith('namesake', 'student,name,email,sis id');
  const namesake = 'wchen2,Wei Chen,y@u.example,s2';
  roster('wchen,Wei Chen,w@u.example,s1', namesake);
  await grade('override', 'wchen', '1', '--why', 'oral exam');
  roster('wchen,Wei Chen,w@u.example,s11', namesake);
  expect(await grade('report')).toContain('Decision 1 has no effect');
  expect(read('reports/follow-up.csv')).toMatch(/w@u\.example.*decision 1/);
  expect(read('reports/follow-up.csv')).not.toMatch(/y@u\.example.*decision 1/);
  expect(await grade('forget', 'wchen2')).toContain('0 decisions');
  expect(await grade('forget', 'wchen')).toContain('1 decision');
});

test('the page of the class says which decisions have no effect', async () => {
  const { roster, grade, read } = await classWith('page', 'student,name,email');
  roster('ada,Ada Lovelace,a@u.example', 'jim,Jim Gray,j@u.example', 'wei,Wei Chen,w@u.example');
  for (const student of ['ada', 'jim', 'wei'])
    await grade('override', student, '1', '--why', 'ill');
  roster('ada,Ada Lovelace,a@u.example', 'wei,Wendy Chen,y@u.example');
  expect(await grade('report')).toContain(
    'the class has no student jim. If that student has another id now, withdraw it, and make it again.',
  );
  const page = read('reports/class.html')
    .replaceAll(/<[^>]*>/g, '')
    .replaceAll(/\s+/g, ' ');
  expect(page).toContain('ada has 1 as score');
  expect(page).not.toContain('jim has 1');
  expect(page).toContain('Decision 2 has no effect: the class has no student jim.');
  expect(page).toContain('Decision 3 has no effect: it was about Wei Chen as wei');
});

test.each([
  ['swap their emails', ['101,Wei Chen,y@u.example', '102,Wei Chen,w@u.example']],
  ['become one, with the email of the other', ['102,Wei Chen,w@u.example']],
  ['become one, with the number of the other', ['101,Wei Chen,y@u.example']],
])('an override waits if two namesakes of a worksheet %s', async (title, lines) => {
  const { roster, grade, points } = await classWith(title, WORKSHEET);
  roster('Participant 101,Wei Chen,w@u.example', 'Participant 102,Wei Chen,y@u.example');
  await grade('override', 'w@u.example', '1', '--why', 'oral exam');
  roster(...lines.map((line) => `Participant ${line}`));
  expect(await grade('report')).toContain('Decision 1 has no effect');
  expect(Object.values(points())).not.toContain(1);
});

test('an override follows a new surname and email, by the number of the participant', async () => {
  const { roster, grade, points } = await classWith('married', WORKSHEET);
  roster('Participant 101,Grace Hopper,hopper@u.example');
  await grade('override', 'hopper@u.example', '1', '--why', 'oral exam');
  roster('Participant 101,Grace Murray,murray@u.example');
  await grade('report');
  expect(points()).toEqual({ 'murray@u.example': 1 });
});

test('forget asks which of two namesakes is meant', async () => {
  const { roster, grade } = await classWith('which', 'student,name,github');
  roster('s1,Wei Chen,alice', 's2,Wei Chen,bob');
  await grade('report');
  expect(await grade('forget', 'Wei Chen', '--yes')).toContain('does not identify one student');
});

test('a pair of similar submissions tells namesakes apart', async () => {
  const { roster, grade, read } = await classWith('similar', 'student,name,github');
  roster('s1,Wei Chen,alice', 's2,Wei Chen,bob');
  await grade('report');
  expect(read('reports/class.html')).toMatch(/<summary>.*?<bdi>Wei Chen \(s2\)<\/bdi>/s);
});

test('forget refuses while a file with the name of its student waits', async () => {
  const { roster, grade } = await classWith('waiting', 'student,name,email');
  roster('alice,Ada Lovelace,a@u.example');
  await grade('report');
  roster('alice,Jim Gray,j@u.example', 's2,alice,x@u.example');
  expect(await grade('report')).toMatch(/alice.* waits/);
  expect(await grade('forget', 's2', '--yes')).toContain('The hand-in alice waits');
});

test('forget deletes the file of a namesake whom an earlier worksheet has told apart', async () => {
  const lab = new LoneLab();
  const writeWorksheet = (first: number): void =>
    lab.write(
      'out/roster.csv',
      `${WORKSHEET}\nParticipant ${first},Wei Chen,w@u.example\nParticipant ${first + 1},Wei Chen,y@u.example\n`,
    );
  writeWorksheet(101);
  for (const number of [101, 102]) {
    const folder = join(lab.dir, `download/Wei Chen_${number}_assignsubmission_file`);
    cpSync(join(lab.dir, 'solution'), folder, { recursive: true });
  }
  const quickly = ['--tests', 'A1', '--seeds', '1', '--unsafe-no-jail', '--no-trial'];
  await typed(lab, 'grade', 'download', '--lab', '.', '--out', 'out', ...quickly);
  writeWorksheet(201);
  const { stdout, trouble } = await typed(lab, 'grade', 'forget', 'y@u.example', '--out', 'out');
  expect(trouble?.message).toBeUndefined();
  expect(stdout).toContain('1 hand-in');
});

test('a file with the earlier name of a student goes to no namesake, also not by forget', async () => {
  const { roster, grade, read } = await classWith('renamed', 'student,name,email');
  const namesake = 's9,Alice,other@u.example';
  roster('s2,Alice,a@u.example', namesake);
  await grade('report');
  roster('s2,Alicia,a@u.example', namesake);
  expect(await grade('report')).toContain('waits: s2 had this name on an earlier roster');
  expect(read('whose.csv')).not.toContain('s9');
  expect(await grade('forget', 's2', '--yes')).toContain('The hand-in alice waits for its student');
});
