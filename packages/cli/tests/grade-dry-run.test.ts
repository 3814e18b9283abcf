// A dry run says what the same command would do. So it has to know the class that is kept already.

import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { GradingQueue, openClass } from '@netsplit/grader';
import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

function aClass() {
  const lab = new LoneLab();
  const place = ['--lab', '.', '--out', 'out', '--unsafe-no-jail', '--no-trial'];
  lab.write('out/roster.csv', 'student,name\nada,Ada\nbob,Bob\ncy,Cy\ndi,Di\n');
  for (const path of ['d1/ada', 'd1/final', 'd2/bob', 'd2/final'])
    cpSync(join(lab.dir, 'solution'), join(lab.dir, path), { recursive: true });
  const grade = async (...words: string[]) => {
    const { stdout, stderr, trouble } = await typed(lab, 'grade', ...words, ...place);
    return `${stdout}${stderr}${trouble?.message ?? ''}`.replaceAll(/\s+/g, ' ');
  };
  return { lab, place, grade, dryRun: (...words: string[]) => grade(...words, '--dry-run') };
}

/** Round one has the files of ada and final, and `whose.csv` gives the second to Cy. */
async function aGradedClass() {
  const made = aClass();
  const { lab, place } = made;
  await lab.netsplit(['grade', 'd1', '--round', 'one', '--tests', 'A1', '--seeds', '1', ...place]);
  lab.write('out/whose.csv', 'name,file,student\nfinal,final,cy\n');
  return made;
}

test('a dry run knows the hand-ins, answers, tests and options of a round that has begun', async () => {
  const { lab, dryRun } = await aGradedClass();
  const text = await dryRun('d2', '--round', 'one');
  expect(text).toContain('Round one has 2 hand-ins already.');
  expect(text).toContain('Cy: d2/final');
  expect(text).toContain('Nothing handed in by Di ');
  // The file of final is there again, and counts once.
  expect(text).toContain('Hand-ins: 3. Different solutions: 1. Tests: 1.');
  expect(text).not.toContain('would refuse');

  expect(await dryRun('d2', '--round', 'one', '--exam')).toContain(
    'The command would refuse this. The round one began with other options: it is no exam.',
  );
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace('withinMs: 500', 'withinMs: 400'));
  expect(await dryRun('d2', '--round', 'one', '--json')).toMatch(/"refusal": ?"[^"]*have changed/);
});

test('a dry run of --from shows the class that the new round would take, and begins no round', async () => {
  const { lab, dryRun } = await aGradedClass();
  const out = join(lab.dir, 'out');
  const files = readdirSync(out);
  const text = await dryRun('--round', 'two', '--from', 'one');
  expect(text).toContain('Round two would take 2 hand-ins from round one.');
  expect(text).toContain('Nothing handed in by Bob; Di ');
  expect(text).toContain('Hand-ins: 2. Different solutions: 1.');
  expect(readdirSync(out)).toEqual(files);
  expect(await dryRun('--round', 'three', '--from', 'two')).toContain('There is no round two');

  // Another command has the class open.
  const store = await openClass({ out });
  try {
    const list = await dryRun('d2', '--round', 'one');
    expect(list).toContain('This list leaves out the kept class. Another process uses');
    expect(list).toContain('Bob: d2/bob');
    expect(await dryRun('--round', 'two', '--from', 'one')).toMatch(/^Another process uses/);
  } finally {
    await store.close();
  }
});

test('a dry run reads whose.csv before the first grading, and foresees a refusal of its options', async () => {
  const { lab, dryRun } = aClass();
  lab.write('out/whose.csv', 'name,file,student\nfinal,final,cy\n');
  expect(await dryRun('d1')).toContain('Cy: d1/final');
  expect(await dryRun('d1', '--resume')).toContain('would refuse this. No class is kept');
  expect(await dryRun('d1', '--jobs', '0')).toContain('would refuse this. --jobs 0 needs');
  lab.write('out/whose.csv', 'name,file,student\nfinal,final,cyy\n');
  expect(await dryRun('d1')).toContain('no student "cyy"');
  expect(readdirSync(join(lab.dir, 'out'))).toEqual(['roster.csv', 'whose.csv']);
});

test('a dry run names what a new roster or a mistyped round would cost', async () => {
  const { lab, grade, dryRun } = await aGradedClass();
  expect(await dryRun('d2', '--round', 'won')).toContain(
    'Round won is new: it gets no hand-in and no decision of one.',
  );
  expect(await dryRun('d2', '--round', 'won', '--resume')).toContain('There is no round won');
  expect(await grade('d2', '--round', 'won', '--resume')).toContain('There is no round won');

  lab.write('other.csv', 'student,name\nada,Ada\nbob,Bob\ncy,Cy\ned,Ed\n');
  await typed(lab, 'grade', 'report', '--out', 'out', '--roster', 'other.csv');
  expect(await dryRun('--resume', '--round', 'one')).toContain('Nothing handed in by Bob; Ed ');
  await typed(lab, 'grade', 'report', '--out', 'out');

  await typed(lab, 'grade', 'override', 'bob', '1', '--why', 'ill', '--out', 'out');
  lab.write('out/roster.csv', 'student,name\ncy,Cy\ndi,Di\n');
  const text = await dryRun('--resume', '--round', 'one');
  expect(text).toContain('d1/ada has no student');
  expect(text).toContain('Decision 1 has no effect: the class has no student bob.');
});

test('a dry run warns that another round has begun from this one, and that its reports would go', async () => {
  const { grade, dryRun } = await aGradedClass();
  await grade('--round', 'two', '--from', 'one');
  const text = await dryRun('d2', '--round', 'one');
  expect(text).toContain('Round two began from round one, and gets none of its later hand-ins');
  expect(text).toContain('replaces the verdicts and any reports of round two');
});

test("a dry run names both partners of Gradescope's export, and follows its corrections", async () => {
  const { lab, grade, dryRun } = aClass();
  const exported = (folder: string, ...submitters: (readonly [name: string, sid: string])[]) => {
    cpSync(join(lab.dir, 'solution'), join(lab.dir, folder, 'submission_5'), { recursive: true });
    const lines = submitters.map(
      ([name, sid], at) => `  - :name: ${name}\n    :sid: ${sid}\n    :email: ${at}@u.example\n`,
    );
    lab.write(
      `${folder}/submission_metadata.yml`,
      `submission_5:\n  :submitters:\n${lines.join('')}  :created_at: 2026-10-26 10:00:00.000000000 Z\n`,
    );
  };
  exported('e1', ['Ada', 'ada'], ['Bob', 'bob'], ['Zy', 'typo']);
  const first = await dryRun('e1');
  expect(first).toContain('Ada: e1/submission_5');
  expect(first).toContain('Bob: e1/submission_5');
  expect(first.match(/\S+ \S+ has no student:/g)).toEqual([
    'e1/submission_5 (2@u.example) has no student:',
  ]);

  await grade('e1', '--tests', 'A1', '--seeds', '1');
  exported('e2', ['Ada', 'ada'], ['Bob', 'bob'], ['Cy', 'cy']);
  expect(await dryRun('e2')).not.toContain('has no student');
});

test('a dry run of --resume counts the solutions that are not graded yet', async () => {
  const { lab, dryRun } = await aGradedClass();
  expect(await dryRun('--resume', '--round', 'one')).not.toContain('Not graded yet');
  const store = await openClass({ out: join(lab.dir, 'out') });
  const queue = await GradingQueue.open(store);
  for (const round of await store.rounds()) {
    for (const { submission } of await store.handIns(round))
      await queue.askAgain(round, submission);
  }
  await queue.close();
  await store.close();
  expect(await dryRun('--resume', '--round', 'one')).toContain('Not graded yet: 1 solution.');
});
