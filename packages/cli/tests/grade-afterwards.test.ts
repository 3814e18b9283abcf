// Appeals, new rounds and deletions must lose no work, and say what they leave.
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { typed } from './in-process.ts';

const LAB = 'first-contact';
const dir = mkdtempSync(join(tmpdir(), 'netsplit-afterwards-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const write = (path: string, text: string): void => writeFileSync(join(dir, path), text);
const read = (path: string): string => readFileSync(join(dir, 'results', path), 'utf8');

function handIn(student: string, code: 'solution' | 'starter'): void {
  const from = resolve(import.meta.dirname, '../../../labs', LAB, code);
  cpSync(from, join(dir, 'class', student), { recursive: true });
}

async function grade(...words: string[]): Promise<string> {
  const { stdout, stderr, trouble } = await typed({ dir }, 'grade', ...words, '--out', 'results');
  return `${stdout}${stderr}${trouble?.message ?? ''}`;
}

const ROUND = `--lab ${LAB} --tests A1 --seeds 11, --jobs 1 --no-trial --stories 0`.split(' ');
const ROSTER = 'student,name,group\nann,Ann Quill,\ncleo,Cleo,g1\nfay,Fay,g1\n';

beforeAll(async () => {
  handIn('ann', 'solution');
  handIn('cleo', 'solution');
  write('class/joanna-notes.pdf', '');
  write('class/ann-notes.pdf', '');
  await grade('class', ...ROUND);
  write('results/roster.csv', ROSTER);
  write('results/rubric.json', '{"netsplitRubric":1,"counts":"best"}');
}, 120_000);

describe('after the grading', () => {
  test('a late hand-in gets a warning that the seeds are known', async () => {
    expect(await grade('seeds')).toContain(`netsplit test ${LAB} --runs 100 --seed 11`);
    handIn('ann', 'starter');
    expect(await grade('class', ...ROUND)).toContain('has printed the seeds');
  });

  test('an appeal grades the hand-in that counts, too', async () => {
    expect(
      await grade('regrade', 'Ann Quill', '--why', 'ill', '--tests', 'a1', '--jobs', '1'),
    ).toMatch(/Hand-in 1 counts, and hand-in 2 is the latest[^]*Graded again: 2/);
  });

  test('anonymous reports ask a person to read the comments', async () => {
    await grade('comment', 'fay', 'You worked with Annie.');
    expect(await grade('report', '--anonymous')).toContain('Read the comments and reasons');
  });

  test('a group keeps the work of a member who is forgotten', async () => {
    expect(await grade('forget', 'cleo', '--yes')).toContain('with their group’s score');
    write('results/roster.csv', ROSTER.replace('cleo,Cleo,g1\n', ''));
    expect(await grade('report')).toContain('2 of 2 students have a hand-in');
    expect(existsSync(join(dir, 'results/reports/students/cleo'))).toBe(false);
    expect(await grade('forget', 'cleo', '--yes')).toContain('has nothing of cleo');
  });

  test('a new round names the decisions that stay behind', async () => {
    await grade('void', 'A1', '--why', 'unclear');
    expect(await grade('class', ...ROUND, '--round', 'mended')).toContain(
      'do not hold in this round: 1 void test, 1 comment.',
    );
  });

  test('a round that is continued does not ask for the decisions of another', async () => {
    await grade('comment', 'fay', 'Mended.', '--round', 'mended');
    const said = await grade('class', ...ROUND);
    await grade('class', ...ROUND, '--round', 'mended');
    expect(said).toContain(`Round ${LAB}: 1 test`);
    expect(said).not.toContain('do not hold in this round');
  });

  test('a mistake in the files of a later round does not stop an earlier round', async () => {
    write('results/times.csv', 'student,handed in\nann,yesterday\n');
    const said = await grade('class', ...ROUND, '--dry-run');
    rmSync(join(dir, 'results/times.csv'));
    expect(said).toContain('Nothing was run or written.');
  });

  test('a deletion names other rounds, and leaves their reports', async () => {
    const said = await grade('forget', 'ann', '--round', LAB, '--yes');
    expect(said).toMatch(/data of ann, too: mended[^]*2 hand-ins.* 1 decision/);
    expect(read('reports/canvas.csv')).toContain('mended');
  });

  test('a deletion keeps the ignored file of a student with a longer name', async () => {
    await grade('forget', 'ann', '--round', 'mended', '--yes');
    expect(read('received.csv').match(/\w+-notes/g)).toEqual(['joanna-notes']);
  });

  test('the work of a group can be deleted once all its members have left', async () => {
    write('results/roster.csv', 'student\nzoe\n');
    expect(await grade('forget', 'cleo', '--round', LAB, '--yes')).toContain('cleo: 1 hand-in');
  });
});
