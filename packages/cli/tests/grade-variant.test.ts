import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const ROOT = resolve(import.meta.dirname, '../../..');
const SOLUTION = join(ROOT, 'labs/first-contact/solution');
const OPTIONS = ['--lab', 'first-contact', '--tests', 'A1', '--unsafe-no-jail'];
const REFUSAL = "made for the variant 'spring', and the lab without a variant is graded";

test('a file that only one side has, and that nothing imports, makes no other tests', async () => {
  const lab = new LoneLab();
  lab.solve();
  lab.write('tests/left-behind.ts', '');
  await typed(lab, 'submit', '.', '--out', 'class/ada.tar.gz');
  lab.write('tests/exam.ts', '');
  const dryRun = async () =>
    (await typed(lab, 'grade', 'class', '--lab', '.', '--dry-run', '--unsafe-no-jail')).stdout;
  expect(await dryRun()).toMatch(/^ada: .*\n[^]*Hand-ins: 1/);
  expect(await dryRun()).not.toContain('other tests');
  lab.write('tests/index.ts', `${lab.read('tests/index.ts')}\n// stricter\n`);
  expect(await dryRun()).toContain('other tests');
});

test('--dry-run names a program in a language that the round would not accept', async () => {
  const lab = new LoneLab();
  lab.write('class/ada/node.py', 'print()');
  const dryRun = async (...more: string[]) =>
    (await typed(lab, 'grade', 'class', '--lab', '.', '--dry-run', ...more)).stdout;
  expect(await dryRun()).toMatch(/ada: .* Python.* --languages python/);
  expect(await dryRun('--languages', 'python')).not.toContain('--languages');
});

describe.each([
  ['submission.json', 'src', { netsplitSubmission: 1, lab: 'first-contact', labHash: 'a' }],
  ['netsplit-handout.json', 'labs/first-contact/src', { netsplitHandout: 1, staff: false }],
])('a hand-in with %s', (file, src, content) => {
  function classWith(variant: string | undefined): string {
    const folder = mkdtempSync(join(tmpdir(), 'netsplit-variant-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    cpSync(SOLUTION, join(folder, 'ada', src), { recursive: true });
    writeFileSync(join(folder, 'ada', file), JSON.stringify({ ...content, variant }));
    return folder;
  }

  test('gets no score from --one if it names another variant', async () => {
    const ended = await typed(
      { dir: ROOT },
      'grade',
      '--one',
      join(classWith('spring'), 'ada'),
      ...OPTIONS,
    );
    expect(ended.trouble?.message).toContain(REFUSAL);
    expect(ended.exitCode).toBeGreaterThan(1);
  });

  test('is reported by --dry-run if it names another variant', async () => {
    const { stdout } = await typed(
      { dir: ROOT },
      'grade',
      classWith('spring'),
      '--dry-run',
      ...OPTIONS,
    );
    expect(stdout).toContain(REFUSAL);
  });

  test('is reported by --dry-run only if it names other tests', async () => {
    const { stdout } = await typed(
      { dir: ROOT },
      'grade',
      classWith(undefined),
      '--dry-run',
      ...OPTIONS,
    );
    expect(stdout.includes('other tests than these (ada)')).toBe('labHash' in content);
  });

  test('is graded if it names no variant', async () => {
    const ended = await typed(
      { dir: ROOT },
      'grade',
      '--one',
      join(classWith(undefined), 'ada'),
      ...OPTIONS,
    );
    expect(ended.exitCode).toBe(0);
    expect(ended.stderr.includes('other tests than these')).toBe('labHash' in content);
  });
});

test('a class is reported in a variant, which lacks some mutants', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-variant-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const lab = new LoneLab();
  const gone = {
    of: '',
    fails: { B1: 'stalls' },
    quarry: { test: 'B1', par: { faults: 0, requests: 1 } },
  };
  lab.write('mutants/failures.json', JSON.stringify({ netsplitFailures: 1, mutants: { gone } }));
  lab.solve();
  cpSync(join(lab.dir, 'src'), join(folder, 'class/ada'), { recursive: true });
  const options = ['--lab', '.', '--out', join(folder, 'out'), '--seeds', '1,', '--unsafe-no-jail'];
  const graded = await typed(lab, 'grade', join(folder, 'class'), ...options);
  expect(graded.stdout).toContain('1 of 1 students have a hand-in');
  expect((await typed(lab, 'hunt', '.')).trouble?.message ?? '').not.toContain('no such mutant');
  const again = await typed(lab, 'grade', join(folder, 'class'), ...options, '--round', 'second');
  expect(again.stderr).toContain('replaces the verdicts and any reports of round echo');
});

test('--one runs the hidden tests beside those of --tests, as a class does', async () => {
  const lab = new LoneLab();
  const hidden = `import { labTest } from '@netsplit/harness';
export const tests = [labTest({ id: 'H1', part: 'A', title: 'ours', reading: { work: 'waldo-1994' }, run: () => {} })];`;
  lab.write('hidden/index.ts', hidden);
  const options = ['--lab', '.', '--hidden', 'hidden', '--tests', 'A1', '--unsafe-no-jail'];
  const { stdout } = await lab.netsplit(['grade', '--one', 'solution', ...options]);
  expect(stdout).toContain('2 of 2 tests pass');
});

test('a staff’s copy of another secret refuses a hand-in of the same term', async () => {
  const lab = new LoneLab();
  const mark = (variantKey?: string) =>
    lab.write(
      'netsplit-handout.json',
      JSON.stringify({
        netsplitHandout: 1,
        labs: ['echo'],
        staff: true,
        variant: 'spring',
        variantKey,
      }),
    );
  const graded = () =>
    typed(lab, 'grade', '--one', 'mine.tar.gz', '--lab', '.', '--unsafe-no-jail');
  lab.solve();
  mark('ours');
  await typed(lab, 'submit', '.', '--out', 'mine.tar.gz');
  expect((await graded()).exitCode).toBe(0);
  mark('theirs');
  expect((await graded()).trouble?.message).toContain('of another secret');
  mark();
  expect((await graded()).exitCode).toBe(0);
});

test('a lab that is named by its path has the variant of its own course', async () => {
  const lab = new LoneLab();
  lab.solve();
  const course = (variant?: string): string => {
    const dir = join(lab.dir, '..', variant ?? 'published');
    cpSync(lab.dir, join(dir, 'labs/echo'), { recursive: true, verbatimSymlinks: true });
    const marker = { netsplitHandout: 1, labs: ['echo'], staff: true, variant };
    writeFileSync(join(dir, 'netsplit-handout.json'), JSON.stringify(marker));
    return dir;
  };
  const [spring, published] = [course('spring'), course()];
  await typed({ dir: published }, 'submit', '../spring/labs/echo', '--out', '../class/ada.tar.gz');
  const dryRun = async (dir: string, path: string) =>
    (await typed({ dir }, 'grade', '../class', '--lab', path, '--dry-run')).stdout;
  expect(await dryRun(spring, '../published/labs/echo')).toContain(REFUSAL);
  expect(await dryRun(published, '../spring/labs/echo')).not.toContain('made for');
  const one = ['grade', '--one', '../class/ada.tar.gz', '--unsafe-no-jail', '--lab'];
  expect((await typed({ dir: published }, ...one, '../spring/labs/echo')).exitCode).toBe(0);
});
