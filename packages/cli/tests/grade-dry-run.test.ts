// A dry run says what the same command would do. So it has to know the class that is kept already.

import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { openClass } from '@netsplit/grader';
import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

/** Round one has the files of ada and final, and `whose.csv` gives the second to Cy. */
async function aGradedClass() {
  const lab = new LoneLab();
  const place = ['--lab', '.', '--out', 'out', '--unsafe-no-jail', '--no-trial'];
  lab.write('out/roster.csv', 'student,name\nada,Ada\nbob,Bob\ncy,Cy\ndi,Di\n');
  for (const path of ['d1/ada', 'd1/final', 'd2/bob', 'd2/final'])
    cpSync(join(lab.dir, 'solution'), join(lab.dir, path), { recursive: true });
  await lab.netsplit(['grade', 'd1', '--round', 'one', '--tests', 'A1', '--seeds', '1', ...place]);
  lab.write('out/whose.csv', 'name,file,student\nfinal,final,cy\n');
  const dryRun = async (...words: string[]) => {
    const { stdout, stderr, trouble } = await typed(lab, 'grade', ...words, ...place, '--dry-run');
    return `${stdout}${stderr}${trouble?.message ?? ''}`.replaceAll(/\s+/g, ' ');
  };
  return { lab, dryRun };
}

test('a dry run knows the hand-ins, answers, tests and options of a round that has begun', async () => {
  const { lab, dryRun } = await aGradedClass();
  const text = await dryRun('d2', '--round', 'one');
  expect(text).toContain('Round one has 2 hand-ins already.');
  expect(text).toContain('Cy: d2/final');
  expect(text).toContain('Nothing handed in by Di ');
  expect(text).toContain('Tests: 1.');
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
