// Files, answers and times may name a student by an id that the roster gives to another student later.

import { expect, test } from 'vitest';
import { classWith, useGradedClass } from './changing-roster.ts';

useGradedClass();

const HEAD = 'student,name,email,github';
const [ALICE, BOB] = ['Alice Liddell,a@u.example,', 'Bob Marsh,b@u.example,'];
const CEM = 'Cem Yildiz,c@u.example,';

test('a file under an id that two students have had waits, and is not forgotten with the wrong one', async () => {
  const { roster, read, write, grade, points } = await classWith('file by id', HEAD);
  roster(`alice,${ALICE}`, `bob,${BOB}`);
  await grade('report');
  roster(`alice,${ALICE}`, `bob,${CEM}`, `bob2,${BOB}`);
  expect(await grade('report')).toContain('Bob Marsh and Cem Yildiz have both had this id');
  expect(points()['c@u.example']).toBe(0);
  expect(read('whose.csv')).toContain('bob,bob,,,round');
  for (const name of ['c@u.example', 'b@u.example'])
    expect(await grade('forget', name, '--yes')).toContain('The hand-in bob may also be the work');
  write('whose.csv', 'name,student\nbob,b@u.example\n');
  expect(await grade('report')).not.toContain('this id');
  expect(points()['b@u.example']).toBe(6);
});

test.each(['b@u.example', '2'])(
  'the answer %s in whose.csv stays with its student',
  async (answer) => {
    const { roster, write, grade, points } = await classWith(`answer ${answer}`, HEAD);
    roster(`1,${ALICE}alice`, `2,${BOB}`);
    write('whose.csv', `name,student\nbob,${answer}\n`);
    await grade('report');
    const before = points();
    for (const rows of [[`1,${BOB}`], [`1,${ALICE}alice`, `2,${CEM}`, `3,${BOB}`]]) {
      roster(...rows);
      expect(await grade('report')).not.toContain('was that of');
    }
    expect(points()).toEqual({ ...before, 'c@u.example': 0 });
  },
);

test('a group keeps its work when a member is forgotten and the rows get new numbers', async () => {
  const { roster, grade, points } = await classWith('heir', `${HEAD},group`);
  roster(`1,${BOB}bob,g`, `2,${CEM},g`, `3,${ALICE}alice,`);
  await grade('report');
  await grade('forget', 'b@u.example', '--yes');
  roster(`1,${CEM},g`, `2,${ALICE}alice,`);
  await grade('report');
  expect(points()['c@u.example']).toBe(6);
});

test('a time under an id that two students have had goes to neither', async () => {
  const { roster, write, grade, points } = await classWith('time by id', HEAD);
  const late = { kind: 'percent', percentADay: 50 };
  write('rubric.json', JSON.stringify({ netsplitRubric: 1, dueAt: '2026-10-05T00:00:00Z', late }));
  write('times.csv', 'student,time\n1,2026-10-05T12:00:00Z\n');
  roster(`1,${ALICE}alice`, `2,${BOB}bob`);
  await grade('report');
  roster(`1,${BOB}bob`, `2,${ALICE}alice`);
  expect(await grade('report')).toContain('Alice Liddell and Bob Marsh have both had this id');
  expect(points()['b@u.example']).toBe(6);
});

test('a newcomer with the same family name inherits nothing', async () => {
  const { roster, grade, points } = await classWith('family', HEAD);
  roster(`1,${BOB}bob`);
  await grade('override', '1', '1', '--why', 'oral exam');
  roster('1,Beth Marsh,beth@u.example,');
  expect(await grade('report')).toContain('Decision 1 has no effect');
  expect(points()).toEqual({ 'beth@u.example': 0 });
  const said = await grade('forget', 'Bob Marsh', '--yes');
  expect(said).toMatch(/1 hand-in,.* 1 decision/);
  expect(said).not.toContain('Beth Marsh: ');
});

test('forget finds all of a student by an earlier email', async () => {
  const { roster, grade } = await classWith('earlier email', HEAD);
  roster(`1,${BOB}bob`);
  await grade('comment', '1', 'Well done.');
  roster('1,Bob Marsh,new@u.example,bob');
  expect(await grade('forget', 'b@u.example')).toMatch(/1 hand-in .* 1 decision/);
});

test('the kept scores of a round follow their students', async () => {
  const { roster, grade, gradeIn } = await classWith('kept scores', HEAD);
  roster(`1,${BOB}bob`, `2,${ALICE}alice`);
  await grade('report');
  roster(`1,${CEM}`, `2,${ALICE}alice`, `3,${BOB}bob`);
  await gradeIn('mended', 'report');
  await grade('override', '3', '1', '--why', 'copied');
  const said = await grade('report');
  expect(said).toContain('Bob Marsh: 6 → 1');
  expect(said).not.toContain('Cem Yildiz: 6');
});

test('a new round of the same files knows that their ids have changed hands', async () => {
  const { roster, grade, gradeIn, points } = await classWith('graded again', HEAD);
  roster(`alice,${ALICE}`, `bob,${BOB}`);
  await grade('report');
  roster(`alice,${ALICE}`, `bob,${CEM}`);
  expect(await gradeIn('mended', 'report')).toContain('Bob Marsh and Cem Yildiz have both had');
  expect(points()['c@u.example']).toBe(0);
});

test('a time under a reused id does not go to the file of that name', async () => {
  const { roster, write, grade, points } = await classWith('time and file', HEAD);
  const late = { kind: 'percent', percentADay: 50 };
  write('rubric.json', JSON.stringify({ netsplitRubric: 1, dueAt: '2026-10-05T00:00:00Z', late }));
  roster(`alice,${ALICE}`, `bob,${BOB}`);
  await grade('report');
  roster(`alice,${ALICE}`, `bob,${CEM}`, `bob2,${BOB}`);
  write('whose.csv', 'name,student\nbob,b@u.example\n');
  write('times.csv', 'student,time\nbob,2026-10-05T12:00:00Z\n');
  expect(await grade('report')).toContain('The time of bob (line 2) is not used');
  expect(points()['b@u.example']).toBe(6);
});

test('a student with a new first name and email keeps all under their student number', async () => {
  const { roster, grade } = await classWith('preferred name', HEAD);
  roster('20261002,Robert Marsh,robert@u.example,', `20261003,${ALICE}alice`, `s1003,${BOB}bob`);
  await grade('comment', '20261002', 'Well done.');
  roster('20261002,Bobby Marsh,bobby@u.example,', `20261003,${ALICE}alice`, `s1003,${BOB}bob`);
  expect(await grade('report')).not.toMatch(/no effect|has left/);
});

test('a report says how to keep the file of a student who only seems to have left', async () => {
  const { roster, grade } = await classWith('seems left', HEAD);
  roster(`liddell,${ALICE}alice`);
  await grade('report');
  roster('liddell,Ally Liddell,ally@u.example,');
  expect(await grade('report')).toContain(
    'If Ally Liddell is the same student, write liddell into whose.csv.',
  );
});

test('forget refuses an earlier name that shares no word with the present one', async () => {
  const { roster, grade } = await classWith('other name', HEAD);
  roster(`marsh,${BOB}bob`);
  await grade('report');
  roster('marsh,Julia Sanchez,b@u.example,bob');
  expect(await grade('forget', 'Bob Marsh', '--yes')).toContain(
    'The line of Bob Marsh now has the name Julia Sanchez.',
  );
  expect(await grade('forget', 'marsh')).toContain('Would delete 1 hand-in');
});

test('two names that were swapped and put back leave no trace', async () => {
  const { roster, grade, points } = await classWith('put back', HEAD);
  roster('alice,Bob Marsh,a@u.example,', 'bob,Alice Liddell,b@u.example,');
  await grade('report');
  roster(`alice,${ALICE}`, `bob,${BOB}`);
  expect(await grade('report')).not.toMatch(/waits|has left/);
  expect(points()['b@u.example']).toBe(6);
  expect(await grade('forget', 'Alice Liddell')).toContain('Would delete 1 hand-in');
});
