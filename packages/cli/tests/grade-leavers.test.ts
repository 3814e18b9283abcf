// A student leaves the class. Anonymous reports must hide that student, and `forget` must leave no name.

import { join } from 'node:path';
import { openClass, takeIn } from '@netsplit/grader';
import { expect, test } from 'vitest';
import { ALICE, BOB, CEM, classOf, classWith, useGradedClass } from './changing-roster.ts';
import { FIRST } from './graded-class.ts';

useGradedClass();

test('anonymous reports hide the id and login of students who have left, in each round', async () => {
  const { roster, gradeIn, read } = await classOf('hidden', ALICE, BOB, CEM);
  roster(BOB);
  for (const round of ['autumn', 'mended']) {
    await gradeIn(round, 'comment', 'bob', 'Ask s1002 (aliddell), or Cem Yildiz (s1004, cyildiz).');
    await gradeIn(round, 'report', '--anonymous');
    expect(read('anonymous/grades.jsonl')).toContain('Ask Student ');
    expect(read('anonymous/grades.jsonl')).not.toMatch(/s100\d|liddell|yildiz/i);
  }
});

test.each(['s1002', 'aliddell', 'Alice Liddell', 'alice'])(
  'forget finds a student who has left as %s',
  async (name) => {
    const { roster, write, grade } = await classOf(`found-${name}`, ALICE, BOB);
    await grade('comment', 's1002', 'Well done.');
    roster(BOB);
    write('whose.csv', 'name,student\nalice,nobody\n');
    expect(await grade('forget', name)).toMatch(/1 hand-in of s1002.* 1 decision/);
  },
);

test('forget deletes the name from the comments to others, and shows their new text', async () => {
  const { roster, grade, gradeIn, read, holding } = await classOf('comments', ALICE, BOB);
  await gradeIn('mended', 'forget', '--whole-round', '--yes');
  await grade('comment', 'bob', 'You worked with Alice Liddell (aliddell) on A2.');
  await grade('override', 'bob', '1', '--why', 'Liddell wrote it');
  await grade('withdraw', '2', '--why', 'Liddell did not');
  await grade('report', '--anonymous');
  const after = 'You worked with [name deleted] ([name deleted]) on A2.';
  expect(await grade('forget', 's1002')).toContain(after);
  await grade('report');
  expect(read('reports/students/s1003/report.html')).toContain('with Alice Liddell');
  expect(await grade('forget', 's1002', '--yes')).toContain(after);
  expect(read('anonymous/grades.jsonl')).toContain(after);
  // The roster still has the student, and the class must not learn the name from it again.
  await grade('report');
  roster(BOB);
  await grade('report');
  expect(read('reports/students/s1003/report.html')).toContain(after);
  expect(read('reports/students/s1003/report.html')).not.toContain('wrote it');
  expect([...holding('iddell'), ...holding('s1002')]).toEqual([]);
  expect(await grade('audit')).toContain('none changed');
});

test('forget leaves the name of a namesake, and says so', async () => {
  const { grade, read } = await classOf('namesake', ALICE, 's1003,Alice Marsh,,bob');
  await grade('comment', 's1003', 'Dear Alice, Alice Liddell helped Alice Marsh.');
  expect(await grade('forget', 's1002', '--yes')).toMatch(/Decision 1 keeps “Alice”/);
  expect(read('reports/grades.jsonl')).toContain('Dear Alice, [name deleted] helped Alice Marsh.');
});

test('forget leaves the ordinary words that --keep names', async () => {
  const { grade, read } = await classOf('words', 's1002,May Liddell,may,alice', BOB);
  await grade('comment', 'bob', 'May I ask? You may have seen what May Ito and May wrote in May.');
  expect(await grade('forget', 's1002')).toContain('--keep');
  expect(await grade('forget', 's1002', '--yes', '--keep', 'you may')).toContain(
    '--keep “you may” saves no word',
  );
  await grade('forget', 's1002', '--yes', '--keep', 'May I', '--keep', 'You may', '--keep=in May');
  expect(read('reports/grades.jsonl')).toContain(
    'May I ask? You may have seen what [name deleted] Ito and [name deleted] wrote in May.',
  );
});

test('forget deletes nothing if --keep is empty, or comes with --whole-round', async () => {
  const { grade } = await classOf('refused', ALICE, BOB);
  await grade('comment', 'bob', 'Ask Alice, - or not.');
  expect(await grade('forget', 's1002', '--keep', '', '--yes')).toContain('saves no word');
  expect(await grade('forget', '--whole-round', '--keep', 'Ask Alice', '--yes')).toContain(
    '--keep is for one student',
  );
  expect(await grade('forget', 's1002')).toContain('Would delete 1 hand-in');
});

test('--keep saves no full name, and a later deletion does not bring the student back', async () => {
  const { grade, gradeIn, roster, holding } = await classOf(
    'kept',
    's1002,May Liddell,,alice',
    BOB,
  );
  await grade('comment', 'bob', 'We met in May, in May Liddell’s room.');
  await gradeIn('mended', 'report', '--no-similar');
  expect(await grade('forget', 's1002', '--keep', 'May Liddell')).toContain('saves no word');
  const said = await grade('forget', 's1002', '--yes', '--keep', 'in May');
  expect(said).toContain('We met in May, in [name deleted]’s room.');
  await gradeIn('mended', 'forget', 's1002', '--yes');
  roster(BOB);
  await grade('report', '--no-similar');
  await gradeIn('mended', 'report', '--no-similar');
  expect([...holding('iddell'), ...holding('s1002')]).toEqual([]);
});

test('forget deletes the line that the class kept of a student without a hand-in', async () => {
  const { roster, grade, holding } = await classOf('idle', ALICE, BOB, CEM);
  roster(ALICE, BOB);
  expect(await grade('forget', 's1004', '--yes')).toContain('Deleted of s1004');
  expect(holding('ildiz')).toEqual([]);
  expect(await grade('forget', 's1004')).toContain('has nothing of s1004');
});

test('a group keeps the work of a member who has left before being forgotten', async () => {
  const { roster, grade } = await classOf('group', `${ALICE},g`, BOB, `${CEM},g`);
  roster(BOB, `${CEM},g`);
  expect(await grade('forget', 's1002', '--yes')).toContain('Deleted of s1002: 0 hand-ins');
  expect(await grade('report')).toContain('2 of 2 students have a hand-in');
});

test('forget finds the student in a round that never had them on its roster', async () => {
  const { roster, grade, gradeIn, holding } = await classOf('later', ALICE, BOB);
  roster(BOB);
  await gradeIn('mended', 'report');
  expect(await grade('forget', 's1002', '--yes')).toContain('data of s1002, too: mended');
  expect(await gradeIn('mended', 'forget', 's1002', '--yes')).toContain('s1002: 1 hand-in');
  expect(holding('iddell')).toEqual([]);
});

test('a decision about a student who has left says so, and offers nobody else', async () => {
  const { roster, grade } = await classOf('decided', ALICE, BOB);
  roster(BOB);
  expect(await grade('comment', 'aliddell', 'Bye.')).toBe(
    's1002 (Alice Liddell) is no longer on the roster.',
  );
});

test('with a due date, a report reminds of the extension of a partner who has left', async () => {
  const { roster, write, grade } = await classOf('extended', `${ALICE},g`, BOB, `${CEM},g`);
  write('rubric.json', JSON.stringify({ netsplitRubric: 1, dueAt: '2026-10-26T23:59:00Z' }));
  roster(BOB, `${CEM},g`);
  const said = await grade('report');
  expect(said).toContain('If s1002 had an extension, give it to that student.');
  // An anonymous gradebook cannot tell hand-ins without a time from those of Canvas.
  expect(said).toContain('their time is unknown');
  expect(await grade('report', '--anonymous')).not.toContain('their time is unknown');
});

test("forget deletes a partner's entry of Gradescope, and gives no advice about the group", async () => {
  const { folder, roster, grade } = await classWith('entries', 'student,name,email,group');
  const store = await openClass({ out: folder });
  const round = (await store.rounds()).find((one) => one.round.name === 'autumn');
  if (round === undefined) throw new Error('the class has no round');
  const submission = await takeIn(join(FIRST, 'solution'), 'first-contact');
  for (const email of ['ada@u.example', 'jim@u.example']) {
    const entry = { student: email, who: { email }, path: 'export/submission_1' };
    await store.addHandIn(round, { ...entry, submission, digest: submission.hash });
  }
  await store.close();
  roster('ada,Ada Lovelace,ada@u.example,g', 'jim,Jim Gray,jim@u.example,g');
  const said = await grade('forget', 'ada', '--yes');
  expect(said).toContain('Deleted of ada: 1 hand-in');
  expect(said).not.toContain('put that group back');
});

test('a report says whose waiting file is of a student who has left', async () => {
  const { roster, grade } = await classOf('waiting', `${ALICE},g`, BOB, `${CEM},g`);
  roster(BOB, `${CEM},g`);
  expect(await grade('report')).toContain(
    'alice is of s1002 (Alice Liddell), who has left the roster. To keep it for the group g, write s1004',
  );
  roster(BOB);
  expect(await grade('report')).toMatch(/who has left the roster\. Write nobody/);
});

test('forget says what a group keeps, and gives no advice that loses its work or time', async () => {
  const { write, grade } = await classOf('advice', `${ALICE},g`, BOB, `${CEM},g`);
  write('times.csv', 'student,time\naliddell,2026-10-07T12:00Z\n');
  const said = await grade('forget', 's1002', '--yes');
  expect(said).toContain('it stays under that name, because it also belongs to the others');
  expect(said).toContain(
    'times.csv still has s1002 as aliddell. Unless s1004 has a line, write s1004 there',
  );
  expect(said).not.toContain('Take their files out');
  expect(said).toContain('The round no longer has their line of the roster.');
});

test('forget keeps the time of a hand-in whose group has another one', async () => {
  const { write, grade } = await classOf('two-times', `${ALICE},g`, `${BOB},g`);
  write('times.csv', 'student,time\naliddell,2026-10-07T12:00Z\nbob,2026-10-06T12:00Z\n');
  expect(await grade('forget', 's1002', '--yes')).toContain(
    'Keep that line, with the name alice in it',
  );
});

test('forget names the reports that it writes again, and those of another round', async () => {
  const { grade, gradeIn } = await classOf('folders', ALICE, BOB);
  await grade('report', '--anonymous');
  expect(await gradeIn('mended', 'report')).toContain('replace those of round autumn');
  const said = await grade('forget', 's1002', '--yes');
  expect(said).toMatch(/folders.anonymous are written again/);
  expect(said).toMatch(/folders.reports are of round mended, and are not changed/);
});

test('a round still hides a student after the only round that knew them is deleted', async () => {
  const { roster, grade, gradeIn, read, holding } = await classOf('orphan', ALICE, BOB, CEM);
  roster(BOB);
  await gradeIn('mended', 'comment', 'bob', 'Ask Cem Yildiz (cyildiz).');
  expect(await grade('forget', '--whole-round', '--yes')).toContain(
    'Round mended keeps the names of 1 student, because its comments or reasons have them',
  );
  await gradeIn('mended', 'report', '--anonymous');
  expect(read('anonymous/grades.jsonl')).not.toMatch(/yildiz/i);
  await gradeIn('mended', 'report');
  await gradeIn('mended', 'forget', 'cyildiz', '--yes');
  expect([...holding('ildiz'), ...holding('iddell')]).toEqual([]);
});

test('forget says how to delete the work of a group whose members have all left', async () => {
  const { roster, grade } = await classOf('all-left', `${ALICE},g`, BOB, `${CEM},g`);
  roster(BOB);
  expect(await grade('forget', 's1002', '--yes')).toContain(
    'The rest of the group has left the roster, too. To delete its work, forget the name of the hand-in: alice',
  );
  expect(await grade('forget', 'alice', '--yes')).toMatch(/Deleted of \S+: 1 hand-in/);
});

test('a student who joins does not get the score of a namesake who has left', async () => {
  const { roster, write, grade, read } = await classOf('successor', 's1002,Alice,,', BOB);
  roster('s1009,Alice,,', BOB);
  expect(await grade('report')).toContain(
    'alice may be of s1002 (Alice), who has left the roster, or of s1009.',
  );
  expect(read('reports/canvas.csv')).not.toContain('s1009');
  expect(await grade('forget', 's1002', '--yes')).toContain('alice may also be the work of s1009');
  write('whose.csv', 'name,student\nalice,nobody\n');
  expect(await grade('forget', 's1002', '--yes')).toContain('Deleted of s1002: 1 hand-in');
  expect(await grade('report')).toContain('1 of 2 students have a hand-in');
});

test('forget leaves no waiting file to a namesake on the roster', async () => {
  const { write, grade } = await classOf('twins', 's1002,Alice,,', 's1009,Alice,,', BOB);
  expect(await grade('forget', 's1002', '--yes')).toContain('alice may also be the work of s1009');
  write('whose.csv', 'name,student\nalice,s1009\n');
  expect(await grade('forget', 's1002', '--yes')).toContain('Deleted of s1002: 0 hand-ins');
});

test('a roster with other ids for the same names makes no file wait', async () => {
  const { roster, grade } = await classOf('exported', 's1002,Alice,,', 's1003,Bob,,');
  roster('7,Alice,,', '8,Bob,,');
  expect(await grade('report')).toContain('2 of 2 students have a hand-in');
});

test('forget keeps the work of a group that the roster has dissolved', async () => {
  const { roster, write, grade } = await classOf('dissolved', `${ALICE},g`, BOB, `${CEM},g`);
  roster(ALICE, BOB, CEM);
  expect(await grade('forget', 's1002')).toContain('alice may also be the work of s1004');
  roster(BOB, CEM);
  expect(await grade('report')).toContain('To keep it for the group g, write s1004');
  expect(await grade('forget', 's1002', '--yes')).toContain('alice may also be the work of s1004');
  write('whose.csv', 'name,student\nalice,s1004\n');
  expect(await grade('forget', 's1002', '--yes')).toContain('Deleted of s1002: 0 hand-ins');
  expect(await grade('report')).toContain('2 of 2 students have a hand-in');
});

test('a student with a new name and login keeps the decisions, and forget deletes both names', async () => {
  const { write, grade, gradeIn, read, holding } = await classOf('renamed', BOB);
  await gradeIn('mended', 'forget', '--whole-round', '--yes');
  const canvas = (line: string) =>
    write('roster.csv', `Student,ID,SIS User ID,SIS Login ID,GitHub\n${line}\n`);
  canvas('"Liddell, Alice",109,001009,aliddell,alice');
  await grade('override', 'aliddell', '0.5', '--why', 'copied');
  canvas('"Hargreaves, Alice",109,001009,ahargreaves,alice');
  expect(await grade('report')).not.toContain('has no effect');
  expect(read('reports/canvas.csv')).toMatch(/ahargreaves.*,0\.5/);
  expect(await grade('forget', 'ahargreaves', '--yes')).toMatch(/1 hand-in.* 1 decision/);
  expect(holding('iddell')).toEqual([]);
});

test('students without a number are not taken for one person', async () => {
  const { write, grade } = await classOf('unnumbered', BOB);
  write('roster.csv', 'student,name,sis id\nalice,Alice Liddell,N/A\nbob,Bob Marsh,N/A\n');
  await grade('override', 'alice', '0', '--why', 'copied');
  write('roster.csv', 'student,name,sis id\nbob,Bob Marsh,N/A\n');
  expect(await grade('report')).toContain('Decision 1 has no effect');
});

test('a file stays with a student who gets another name and id, and forget deletes it', async () => {
  const { write, grade, gradeIn, read, holding } = await classOf('followed', BOB);
  await gradeIn('mended', 'forget', '--whole-round', '--yes');
  write('roster.csv', 'student,name,email\ns1002,Alice,a@u.example\nbob,Bob,b@u.example\n');
  await grade('comment', 's1002', 'Well done.');
  write('roster.csv', 'student,name,sis id\nah,Mrs Hargreaves,s1002\nbob,Bob,s1003\n');
  expect(await grade('report')).toMatch(/earlier roster: alice for ah\.[^]*2 of 2 students have/);
  expect(read('reports/students/ah/report.html')).toContain('Well done.');
  expect(await grade('forget', 'ah', '--yes')).toMatch(/1 hand-in.* 1 decision/);
  expect(holding('a@u.example')).toEqual([]);
});

test('forget refuses a name that a student has and another had', async () => {
  const { roster, grade } = await classOf('two-ids', ALICE, BOB);
  roster('s1009,Alice Liddell,,', BOB);
  expect(await grade('forget', 'Alice Liddell', '--yes')).toBe(
    'Alice Liddell may be s1009, or s1002, who has left the roster.',
  );
});

test('a report does not give up the file of a student who may only have a new login', async () => {
  const { roster, grade } = await classOf('new-login', ALICE, BOB);
  roster('s1009,Alice Liddell,,', BOB);
  expect(await grade('report')).toContain(
    'alice may be of s1002 (Alice Liddell), who has left the roster, or of s1009.',
  );
});

test('a report says that a waiting file is of a group that the roster has lost', async () => {
  const { roster, grade } = await classOf('ungrouped', CEM, BOB);
  roster(`${CEM},alice`, 's1005,Di Prince,,,alice', BOB);
  await grade('report');
  roster(CEM, 's1005,Di Prince,,', BOB);
  expect(await grade('report')).toContain('alice was the group of s1004 and s1005');
});

test('a decision follows nobody if two students have had its id', async () => {
  const { write, grade } = await classOf('two-owners', BOB);
  const roster = (line: string) => write('roster.csv', `student,name,email\n${line}\n`);
  roster('wchen,Wei Chen,w@u.example');
  await grade('comment', 'wchen', 'Please see me.');
  roster('wchen,Wendy Chen,y@u.example');
  await grade('report');
  roster('wendy,Wendy Chen,y@u.example');
  expect(await grade('report')).toContain('Decision 1 has no effect');
});

test('a report names a score that falls after it has waited for a file', async () => {
  const { roster, write, grade } = await classOf('fallen', `${ALICE},g`, BOB, `${CEM},g`);
  roster(BOB, `${CEM},g`);
  expect(await grade('report')).not.toContain('lower than');
  write('whose.csv', 'name,student\nalice,nobody\n');
  expect(await grade('report')).toMatch(/Cem Yildiz: [\d.]+ → 0/);
  expect(await grade('report')).not.toContain('lower than');
});

test('forget names the decisions about another id with the same name', async () => {
  const { roster, grade } = await classOf('typo', 's100,Di Prince,,', BOB);
  await grade('comment', 's100', 'Well done.');
  roster('s1005,Di Prince,,', BOB);
  expect(await grade('forget', 's1005', '--yes')).toContain(
    'The decisions about s100 stay. That id had the same name',
  );
  expect(await grade('forget', 's100', '--yes')).toContain('1 decision');
});

test('forget deletes the given-up file of a student who got another line and then left', async () => {
  const { roster, write, grade } = await classOf('twice', ALICE, BOB);
  roster('s1002,Mrs Hargreaves,,', BOB);
  expect(await grade('report', '--anonymous')).not.toContain('s1002');
  roster(BOB);
  write('whose.csv', 'name,student\nalice,nobody\n');
  expect(await grade('forget', 's1002', '--yes')).toContain('Deleted of s1002: 1 hand-in');
});
