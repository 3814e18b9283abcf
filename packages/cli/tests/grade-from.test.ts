// After a test is mended, `--from` grades the same class in a new round. Only the mended test may change a score.

import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const HIDDEN = `import { labTest } from '@netsplit/harness';
export const tests = [labTest({ id: 'H1', part: 'A', title: 'ours', reading: { work: 'waldo-1994' }, run: () => {} })];`;

/** A test B1 that fails all code. */
const WRONG = "withinMs: 10, what: 'the word comes back' });\n    },\n  }),\n];";

function aClass() {
  const lab = new LoneLab();
  const grade = async (...words: string[]) => {
    const said = await lab.netsplit(['grade', ...words, '--lab', '.', '--out', 'out']);
    return { ...said, text: (said.stdout + said.stderr).replaceAll(/\s+/g, ' ') };
  };
  return {
    lab,
    grade,
    run: (...words: string[]) => grade(...words, '--unsafe-no-jail', '--no-trial'),
    handIn: (path: string, code: string) =>
      cpSync(join(lab.dir, code), join(lab.dir, path), { recursive: true }),
    points: () =>
      Object.fromEntries(
        lab
          .read('out/reports/grades.jsonl')
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line) as { student: { id: string }; points: number })
          .map(({ student, points }) => [student.id, points]),
      ),
  };
}

test('a round takes the hand-ins, times, answers, decisions and options of an earlier one', async () => {
  const { lab, grade, run, handIn, points } = aClass();
  const right = lab.read('tests/index.ts');
  lab.write('tests/index.ts', right.replace(/withinMs: 500[^\n]*\n {4}},\n {2}}\),\n];/, WRONG));
  lab.write('hidden/index.ts', HIDDEN);
  lab.write('out/roster.csv', 'student,name\nada,Ada\nbob,Bob\ncy,Cy\n');
  const late = { kind: 'percent', percentADay: 50 };
  const rubric = {
    netsplitRubric: 1,
    outOf: 30,
    counts: 'best',
    dueAt: '2026-10-05T00:00:00Z',
    late,
  };
  lab.write('out/rubric.json', JSON.stringify(rubric));
  handIn('d1/ada', 'solution');
  handIn('d1/bob', 'starter');
  handIn('d1/final', 'solution');
  lab.write('out/times.csv', 'student,time\nada,2026-10-04T00:00:00Z\n');
  await run('d1', '--round', 'one', '--hidden', 'hidden', '--exam', '--seeds', '2');
  handIn('d2/ada', 'starter');
  lab.write('out/times.csv', 'student,time\nada,2026-10-05T12:00:00Z\n');
  lab.write('out/whose.csv', 'name,file,student\nfinal,final,cy\n');
  await run('d2', '--round', 'one');
  await grade('override', 'bob', '7', '--why', 'a slip');
  await grade('void', 'A1', '--why', 'unclear');
  await grade('withdraw', '2');
  await grade('report', '--assignment', 'Echo (31415)');
  expect(points()).toEqual({ ada: 20, bob: 7, cy: 20 });

  lab.write('tests/index.ts', right);
  for (const gone of ['d1', 'd2', 'hidden']) rmSync(join(lab.dir, gone), { recursive: true });
  const again = await run('--round', 'two', '--from', 'one');
  expect(again.text).toContain('Round two takes from round one: 4 hand-ins, 1 override.');
  expect(again.text).toContain('Round two: 3 tests of echo, 2 seeds');
  expect(again.text).not.toMatch(/do not hold|reads the same|stays void|are as in round/);
  expect(points()).toEqual({ ada: 30, bob: 7, cy: 30 });
  expect(lab.read('out/reports/canvas.csv')).toContain('Echo (31415)');
  expect(lab.read('out/reports/students/bob/report.html')).not.toContain('What to do');
  expect((await grade('audit', '--round', 'two')).exitCode).toBe(0);

  // The same command goes on, and copies nothing twice.
  expect((await run('--round', 'two', '--from', 'one')).text).toContain('All of 4 hand-ins');
  await grade('withdraw', '1', '--round', 'two');
  await grade('report', '--round', 'two');
  expect(points()).toMatchObject({ bob: 10 });
  await grade('report', '--round', 'one');
  expect(points()).toEqual({ ada: 20, bob: 7, cy: 20 });
});

test('a new round says what it keeps and what it lacks', async () => {
  const { lab, grade, run, handIn } = aClass();
  lab.write('hidden/index.ts', HIDDEN);
  lab.write('out/roster.csv', 'student,name,group\nada,Ada,1\nbob,Bob,1\ncy,Cy,2\n');
  handIn('d1/ada', 'solution');
  await run('d1', '--round', 'one', '--hidden', 'hidden', '--exam', '--tests', 'A1');
  await grade('void', 'A1', '--why', 'unclear');
  lab.write('out/roster.csv', 'student,name,group\nada,Ada,1\nbob,Bob,2\ncy,Cy,2\n');
  const { text } = await run('--round', 'two', '--from', 'one');
  expect(text).toContain(
    'A1 stays void. If it is mended: npx netsplit grade withdraw 1 --out out --round two',
  );
  expect(text).toContain('The lab and the hidden tests are as in round one');
  expect(text).toContain('It leaves out 1 test of the lab');
  expect(text).toContain('roster.csv has moved bob to other groups');
  expect(lab.read('out/reports/canvas.csv')).toMatch(/,one\r?\n/);

  const empty = (await run('d1', '--round', 'three')).text;
  expect(empty).toContain('Round two had --exam and --hidden, and this round does not.');
  expect(empty).toContain('begin another round with --from two');

  const refusal = async (...words: string[]) => (await run(...words)).text;
  expect(await refusal('--round', 'three', '--from', 'one')).toContain('has begun without --from');
  expect(await refusal('--round', 'one', '--from', 'one')).toContain('one is the old one');
  expect(await refusal('--round', 'five', '--from', 'none')).toContain('There is no round none');
  expect(await refusal('--from', 'one', '--one', 'd1/ada')).toContain('not go with --one');
});

test('a hand-in of another variant is graded if its download is named again with the right course', async () => {
  const { lab, run, points } = aClass();
  const mark = (variant: string) =>
    lab.write(
      'netsplit-handout.json',
      JSON.stringify({ netsplitHandout: 1, labs: ['echo'], staff: true, variant }),
    );
  lab.solve();
  mark('spring');
  await typed(lab, 'submit', '.', '--out', 'd1/ada.tar.gz');
  mark('autumn');
  await run('d1', '--round', 'one');
  mark('spring');
  await run('d1', '--round', 'two', '--from', 'one');
  expect(points()).toEqual({ ada: 2 });
});

const due = (day: string): string =>
  JSON.stringify({
    netsplitRubric: 1,
    dueAt: `2026-${day}T00:00:00Z`,
    late: { kind: 'percent', percentADay: 50 },
  });

/** Ada and Bob are a group, and a day late. */
async function aLateGroup() {
  const all = aClass();
  all.lab.write('out/roster.csv', 'student,name,group\nada,Ada,1\nbob,Bob,1\ncy,Cy,2\n');
  all.lab.write('out/rubric.json', due('10-05'));
  all.lab.write('out/times.csv', 'student,time\nada,2026-10-05T12:00:00Z\n');
  all.handIn('d1/ada', 'solution');
  await all.run('d1', '--round', 'one');
  expect(all.points()).toEqual({ ada: 1, bob: 1, cy: 0 });
  return all;
}

test('after the next assignment, a round takes the rubric, times and groups that the earlier one kept', async () => {
  const { lab, run, points } = await aLateGroup();
  lab.write('out/roster.csv', 'student,name,group\nada,Ada,1\nbob,Bob,2\ncy,Cy,2\n');
  lab.write('out/rubric.json', due('11-05'));
  lab.write('out/times.csv', 'student,time\nada,2026-11-01T00:00:00Z\n');
  await run('d1', '--round', 'next');
  const { text } = await run('--round', 'two', '--from', 'one');
  expect(text).toContain('Round two reads rubric.json and times.csv from out/rounds/two');
  expect(text).not.toContain('no score is compared');
  expect(points()).toEqual({ ada: 1, bob: 1, cy: 0 });
  expect((await run('--round', 'next', '--resume')).text).not.toContain('reads rubric.json');
  expect(points()).toEqual({ ada: 2, bob: 0, cy: 0 });
});

test('a round warns of a new due date, of an old override, and of a write to the round before it', async () => {
  const { lab, grade, run } = await aLateGroup();
  await grade('override', 'bob', '0.5', '--test', 'A1', '--why', 'an appeal');
  lab.write('out/rubric.json', due('11-05'));
  expect((await run('--round', 'two', '--from', 'one')).text).toContain(
    'The due date of round two has changed',
  );
  expect(lab.read('out/reports/follow-up.csv')).toMatch(
    /bob.*leaves 1.5 points, and the hand-in earns 2/,
  );
  expect((await grade('void', 'A1', '--why', 'unclear')).text).toContain('For one: --round two');
  const old = await grade('void', 'A1', '--why', 'unclear', '--round', 'one');
  expect(old.text).toContain('Round two began from round one, and gets none of its later');
  await grade('forget', '--whole-round', '--yes', '--round', 'one');
  expect((await run('--round', 'two', '--from', 'one')).exitCode).toBe(0);
});
