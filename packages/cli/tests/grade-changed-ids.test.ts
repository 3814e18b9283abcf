// A roster gives a student's id to another student. No decision may reach the wrong one.

import { openClass } from '@netsplit/grader';
import { expect, test } from 'vitest';
import { classWith, useGradedClass } from './changing-roster.ts';
import { writeGradedRound } from './graded-class.ts';

useGradedClass();

const NUMBERED = 'student,name,email,github';
const [ALICE_AT, BOB_AT] = ['Alice Liddell,a@u.example,alice', 'Bob Marsh,b@u.example,bob'];

test('an override follows its student when the rows get new numbers', async () => {
  const { roster, grade, points } = await classWith('renumbered', NUMBERED);
  roster(`1,${BOB_AT}`, `2,${ALICE_AT}`);
  await grade('override', '2', '0.5', '--why', 'copied');
  await grade('report');
  const before = points();
  roster(`1,${ALICE_AT}`, `2,${BOB_AT}`);
  const said = await grade('report');
  expect(points()).toEqual(before);
  expect(said).not.toMatch(/lower than|was that of|no effect/);
  expect(await grade('forget', 'Bob Marsh')).toContain('0 decisions');
  expect(await grade('forget', 'Alice Liddell')).toContain('1 decision');
});

test('an override follows one of two namesakes who swap their ids', async () => {
  const { roster, grade, points } = await classWith('namesakes', 'student,name,email');
  roster('1,Wei Chen,w@u.example', '2,Wei Chen,y@u.example');
  await grade('override', '1', '1', '--why', 'oral exam');
  roster('2,Wei Chen,w@u.example', '1,Wei Chen,y@u.example');
  await grade('report');
  expect(points()).toEqual({ 'w@u.example': 1, 'y@u.example': 0 });
});

test('a report names the fallen score of a student who has a new number', async () => {
  const { roster, grade } = await classWith('fallen', NUMBERED);
  roster(`1,${BOB_AT}`, `2,${ALICE_AT}`);
  await grade('report');
  roster(`1,${ALICE_AT}`, `2,${BOB_AT}`);
  await grade('override', 'bob', '0', '--why', 'copied');
  const said = await grade('report');
  expect(said).toContain('Bob Marsh: 6 → 0');
  expect(said).not.toContain('Alice Liddell:');
});

test('a newcomer who gets a login does not get its override', async () => {
  const { roster, grade, points } = await classWith('newcomer', 'student,name,email,sis id');
  roster('wchen,Wei Chen,w@u.example,s1');
  await grade('override', 'wchen', '1', '--why', 'oral exam');
  roster('wchen,Wendy Chen,y@u.example,s9');
  expect(await grade('report')).toContain(
    'Decision 1 has no effect: it was about Wei Chen as wchen, and that is now Wendy Chen.',
  );
  expect(points()).toEqual({ 'y@u.example': 0 });
  expect(await grade('report', '--anonymous')).not.toContain('Chen');
});

test('a decision waits after two emails are swapped, until it is withdrawn', async () => {
  const { roster, grade, points, read } = await classWith('swapped', 'name,email');
  roster('Ada King,d@u.example', 'Di Prince,k@u.example');
  await grade('override', 'Di Prince', '1', '--why', 'oral exam');
  roster('Ada King,k@u.example', 'Di Prince,d@u.example');
  expect(await grade('report')).toContain('Decision 1 has no effect: it was about Di Prince');
  expect(points()).toEqual({ 'k@u.example': 0, 'd@u.example': 0 });
  expect(read('reports/follow-up.csv')).toMatch(/Ada King.*decision 1[^]*Di Prince.*decision 1/);
  for (const name of ['Ada King', 'Di Prince'])
    expect(await grade('forget', name)).toMatch(/Decision 1 goes[^]*1 decision/);

  await grade('override', 'Ada King', '2', '--why', 'a slip');
  expect(await grade('withdraw', '2')).not.toContain('holds again');
  await grade('withdraw', '1');
  await grade('override', 'Ada King', '0.5', '--why', 'late');
  await grade('override', 'Di Prince', '1', '--why', 'oral exam');
  expect(await grade('report')).not.toMatch(/no effect|was that of/);
  expect(points()).toEqual({ 'k@u.example': 0.5, 'd@u.example': 1 });
});

test('a student with a new name keeps an override, also beside a namesake', async () => {
  const { roster, grade, points } = await classWith('renamed', 'student,name,email');
  roster('1,Wei Chen,w@u.example', '2,Wei Chen,y@u.example');
  await grade('override', '1', '1', '--why', 'oral exam');
  roster('1,William Chen,w@u.example', '2,Wei Chen,y@u.example');
  expect(await grade('report')).not.toMatch(/no effect|was that of/);
  expect(points()).toEqual({ 'w@u.example': 1, 'y@u.example': 0 });
});

test('a decision waits after two names are swapped', async () => {
  const { roster, grade } = await classWith('names', 'student,name,email');
  roster('1,Ada King,d@u.example', '2,Di Prince,k@u.example');
  await grade('comment', 'Ada King', 'Please see me.');
  roster('1,Di Prince,d@u.example', '2,Ada King,k@u.example');
  expect(await grade('report')).toContain('Decision 1 has no effect: it was about Ada King');
});

test('a decision of an earlier version stays with its id, with a warning', async () => {
  const { roster, grade, points, folder } = await classWith('earlier', NUMBERED);
  roster(`1,${BOB_AT}`, `2,${ALICE_AT}`);
  await grade('report');
  const store = await openClass({ out: folder });
  const data = { points: 0.5 };
  for (const round of await store.rounds())
    await store.decide(round, { kind: 'override', student: '2', by: 'me', why: 'copied', data });
  await store.close();
  roster(`1,${ALICE_AT}`, `2,${BOB_AT}`);
  expect(await grade('report')).toContain(
    'The id 2 was that of Alice Liddell, and is now that of Bob Marsh, who gets decision 1.',
  );
  expect(points()['b@u.example']).toBe(0.5);
  expect(await grade('forget', 'Bob Marsh')).toContain('Decision 1 goes');
});

test('a report warns of a line of whose.csv whose id another student has now', async () => {
  const { roster, write, grade } = await classWith('answers', 'student,name,email');
  roster('x,Ada King,k@u.example', 'y,Di Prince,d@u.example');
  write('whose.csv', 'name,student\nalice,x\nbob,nobody\n');
  await grade('report');
  roster('y,Ada King,k@u.example', 'x,Di Prince,d@u.example');
  expect(await grade('report')).toContain('Di Prince, who gets the hand-in alice by whose.csv.');
});

test('a time under an earlier email still makes the hand-in late', async () => {
  const { roster, write, grade, points } = await classWith('times', NUMBERED);
  const late = { kind: 'percent', percentADay: 50 };
  write('rubric.json', JSON.stringify({ netsplitRubric: 1, dueAt: '2026-10-05T00:00:00Z', late }));
  write('times.csv', 'student,time\nb@u.example,2026-10-05T12:00:00Z\n');
  roster(`1,${BOB_AT}`, `2,${ALICE_AT}`);
  await grade('report');
  roster('1,Bob Marsh,new@u.example,bob', `2,${ALICE_AT}`);
  expect(await grade('report')).not.toContain('is not used');
  expect(points()['new@u.example']).toBe(3);
});

test('a report prints namesakes with their ids', async () => {
  const { roster, grade } = await classWith('printed', NUMBERED);
  roster('1,Wei Chen,w@u.example,bob', '2,Wei Chen,y@u.example,alice', '3,Di Prince,,');
  await grade('report');
  await grade('override', '1', '0', '--why', 'copied');
  const said = await grade('report');
  expect(said).toContain('Wei Chen (1): an override sets 0 points');
  expect(said).toContain('Wei Chen (1): 6 → 0');
  expect(said).toContain('Di Prince: handed in nothing');
});

test.each([
  ['with emails', 'a@u.example', 'b@u.example'],
  ['without emails', '', ''],
])(
  'a student %s who leaves gives nothing to the next row, and can be forgotten',
  async (how, a, b) => {
    const { roster, grade, gradeIn, points, holding } = await classWith(`left ${how}`, NUMBERED);
    await gradeIn('mended', 'forget', '--whole-round', '--yes');
    const cem = 'Cem Yildiz,c@u.example,';
    roster(`1,Bob Marsh,${b},bob`, `2,Alice Liddell,${a},alice`, `3,${cem}`);
    await grade('override', 'Alice Liddell', '1', '--test', 'A1', '--why', 'a slip');
    roster(`1,Bob Marsh,${b},bob`, `2,${cem}`);
    const said = await grade('report');
    expect(points()['c@u.example']).toBe(0);
    expect(said).toMatch(/alice is of .*Alice Liddell.*, who has left/);
    expect(said).toContain('Decision 1 has no effect: it was about Alice Liddell');
    expect(await grade('forget', 'Cem Yildiz')).toMatch(/0 hand-ins .* 0 decisions/);
    expect(await grade('forget', 'Alice Liddell', '--yes')).toMatch(/1 hand-in,.* 1 decision/);
    expect(holding('Liddell')).toEqual([]);
  },
);

test('an earlier round keeps its groups when the rows get new numbers', async () => {
  const { roster, grade, gradeIn, points, folder } = await classWith('groups', `${NUMBERED},group`);
  const [cem, di] = ['Cem Yildiz,c@u.example,', 'Di Prince,d@u.example,'];
  roster(`1,${BOB_AT},g`, `2,${cem},g`, `3,${di},`);
  await grade('report');
  const before = points();
  await writeGradedRound(folder, 'spring', 'starter', '2027-03-01T08:00:00.000Z');
  roster(`1,${cem},`, `2,${di},`, `3,${BOB_AT},`);
  await gradeIn('spring', 'report');
  await grade('report');
  expect(points()).toEqual(before);
});

test('a namesake who gets the login of a student who has left gets neither override nor forget', async () => {
  const head = 'Student,ID,SIS User ID,SIS Login ID,github';
  const { roster, grade, points } = await classWith('namesake-login', head);
  roster('"Li, Wei",41103,20269003,wli,alice', '"Li, Wei",41104,20269004,wli2,bob');
  await grade('override', 'wli', '0', '--why', 'copied');
  roster('"Li, Wei",41104,20269004,wli,bob');
  expect(await grade('report')).toMatch(/Decision 1 has no effect.*another student of that name/);
  expect(points()).toEqual({ 'Li, Wei': 6 });
  expect(await grade('forget', '20269003', '--yes')).toMatch(/1 hand-in,.* 1 decision/);
  await grade('report');
  expect(points()).toEqual({ 'Li, Wei': 6 });
});
