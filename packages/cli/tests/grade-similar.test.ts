import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const LABS = fileURLToPath(new URL('../../../labs', import.meta.url));
const solution = join(LABS, 'first-contact/solution');

let dir: string;
beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), 'netsplit-similar-'));
  const copy = (from: string, to: string): void => cpSync(from, join(dir, to), { recursive: true });
  copy(solution, 'class/alice');
  copy(solution, 'class/bob');
  copy(join(LABS, 'first-contact/starter'), 'class/carl');
  copy(solution, 'last-year/zoe');
  mkdirSync(join(dir, 'class/empty'));
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const LAB = ['--lab', 'first-contact'];

test('lists copies in a class with a page, but not the starter', async () => {
  const said = await typed({ dir }, 'grade', 'similar', 'class', ...LAB, '--out', 'out/page.html');
  expect(said).toMatchObject({ exitCode: 0 });
  expect(said.stdout).toContain('alice 100 %, bob 100 %: index.ts:');
  expect(said.stdout).toContain('alice 100 %, the lab’s own solution 100 %');
  expect(said.stdout).not.toContain('carl');
  expect(said.stderr).toContain('The submission is empty.');
  expect(readFileSync(join(dir, 'out/page.html'), 'utf8')).toContain('<div class="side-by-side">');
});

test('compares with a past term, equally from its folder or its fingerprints', async () => {
  const kept = join(dir, 'last-year.jsonl');
  await typed({ dir }, 'grade', 'similar', 'last-year', ...LAB, '--keep', kept);
  expect(readFileSync(kept, 'utf8')).not.toContain('onRequest');
  const pastPairs = async (past: string): Promise<unknown> => {
    const answer = await asked({ dir }, 'grade', 'similar', 'class', ...LAB, '--past', past);
    const pairs = answer['pairs'] as { other: { from: string } }[];
    return pairs.filter(({ other }) => other.from === 'past');
  };
  const fromFolder = await pastPairs('last-year');
  expect(fromFolder).toHaveLength(2);
  expect(fromFolder).toMatchObject([
    { other: { student: 'zoe', term: 'last-year', share: 1 } },
    {},
  ]);
  expect(await pastPairs(kept)).toEqual(fromFolder);
  const notes = async () =>
    (await typed({ dir }, 'grade', 'similar', 'class', ...LAB, '--past', kept)).stderr;
  expect(await notes()).not.toContain('earlier version');
  writeFileSync(kept, readFileSync(kept, 'utf8').replace(',"isWithoutPrints":true', ''));
  expect(await notes()).toContain('earlier version');
});

test('reads the fingerprints in a folder, and names a folder that has nothing to compare', async () => {
  const similar = (...args: readonly string[]) => typed({ dir }, 'grade', 'similar', ...args);
  await similar('last-year', ...LAB, '--keep', 'terms/2025.jsonl');
  expect((await similar('class', ...LAB, '--past', 'terms')).stdout).toContain('zoe (last-year)');
  mkdirSync(join(dir, 'no-terms'));
  expect((await similar('class', ...LAB, '--past', 'no-terms')).stderr).toContain(
    'no-terms has no submission and no fingerprints of first-contact',
  );
});

test('--keep replaces the fingerprints of the same class, and not those of another', async () => {
  const keep = (folder: string, ...more: readonly string[]) =>
    typed({ dir }, 'grade', 'similar', folder, ...LAB, '--keep', 'once.jsonl', ...more);
  await keep('last-year');
  expect((await keep('last-year')).stdout).toContain('once.jsonl has the fingerprints');
  expect((await keep('last-year', '--term', '2027')).trouble?.message).toContain('term last-year');
  const page = await typed({ dir }, 'grade', 'similar', 'class', ...LAB, '--out', 'once.jsonl');
  expect(page.trouble?.message).toContain('--out names a page');
  expect((await keep('class')).trouble?.message).toContain('other students');
  expect(readFileSync(join(dir, 'once.jsonl'), 'utf8')).toContain('zoe');
});

test('names a past term that cannot be compared', async () => {
  writeFileSync(join(dir, 'notes.txt'), 'hello\n');
  const past = async (...args: readonly string[]): Promise<string | undefined> =>
    (await typed({ dir }, 'grade', 'similar', 'class', ...args)).trouble?.message;
  expect(await past(...LAB, '--past', 'notes.txt')).toContain('is no file of fingerprints');
  expect(await past(...LAB, '--past', 'nowhere')).toContain('There is no');
  expect(await past()).toBe('Name the lab.');
  await typed({ dir }, 'grade', 'similar', 'class', ...LAB, '--keep', join(dir, 'kept.jsonl'));
  expect(await past('--lab', 'raft', '--past', 'kept.jsonl')).toContain(
    'first-contact, not of raft',
  );
});

/** Gives each of some students a folder of the labs. */
function handIn(from: string, ...folders: readonly string[]): void {
  for (const to of folders) cpSync(join(LABS, from), join(dir, to), { recursive: true });
}

const compare = async (...args: readonly string[]): Promise<string> =>
  (await typed({ dir }, 'grade', 'similar', ...args, ...LAB)).stdout;

test('does not pair the starters of another language', async () => {
  await typed({ dir }, 'new', 'go', 'first-contact', '--dir', 'go/alice');
  cpSync(join(dir, 'go/alice'), join(dir, 'go/bob'), { recursive: true });
  expect(await compare('go')).toContain('2 submissions: 0 pairs');
});

test('finds a copy of the second solution', async () => {
  handIn('first-contact/another-solution', 'second/alice');
  expect(await compare('second')).toContain('alice 100 %, the lab’s second solution 100 %');
});

test('names the students if so many have one solution that it counts as common', async () => {
  handIn('sharded-store/solution', ...Array.from({ length: 9 }, (_, at) => `many/s${at}`));
  const names = 's0; s1; s2; s3; s4; s5; s6; s7; s8';
  expect(await compare('many')).toContain(names);
  expect(readFileSync(join(dir, 'similar.html'), 'utf8')).toContain(names);
});

test('shows the hand-in that matches, and does not pair it with its student’s next', async () => {
  handIn('first-contact/solution', 'twice/alice', 'twice/alice (1)');
  mkdirSync(join(dir, 'twice/alice (3)'));
  writeFileSync(join(dir, 'twice/alice (3)/index.ts'), '// LATER\n'.repeat(300));
  expect(await compare('twice')).toMatch(/2 pairs[^]*alice \(hand-in 1\) 100 %/);
  expect(readFileSync(join(dir, 'similar.html'), 'utf8')).not.toContain('LATER');
});

test('does not pair the members of a team of the roster', async () => {
  writeFileSync(join(dir, 'teams.csv'), 'student,team\nalice,1\nbob,1\n');
  expect(await compare('class', '--roster', 'teams.csv')).toContain('2 pairs');
});

test('does not pair an earlier hand-in with the same student’s of a past term', async () => {
  handIn('first-contact/solution', 'repeated/alice');
  writeFileSync(join(dir, 'ids.csv'), 'student,login\ns1,alice\n');
  const said = await compare('twice', '--roster', 'ids.csv', '--past', 'repeated');
  expect(said).not.toContain('(repeated)');
});

test('reads a past term from its archive', async () => {
  execFileSync('tar', ['-czf', 'old.tgz', 'class'], { cwd: dir });
  expect(await compare('last-year', '--past', 'old.tgz')).toContain('alice (old.tgz) 100 %');
});

test('does not overwrite the fingerprints of a past term', async () => {
  await compare('last-year', '--keep', 'all.jsonl');
  await compare('class', '--past', 'all.jsonl', '--keep', 'all.jsonl');
  expect(readFileSync(join(dir, 'all.jsonl'), 'utf8')).toContain('zoe');
});

test('code that the starter has in its comments is given', async () => {
  const lab = new LoneLab();
  const code = readFileSync(join(solution, 'index.ts'), 'utf8');
  for (const student of ['ada', 'bob']) lab.write(`class/${student}/index.ts`, code);
  const pairs = async () => (await typed(lab, 'grade', 'similar', 'class', '--lab', '.')).stdout;
  expect(await pairs()).toContain('1 pair is alike');
  lab.write('starter/steps.ts', code.replaceAll(/^/gm, '//   '));
  expect(await pairs()).toContain('0 pairs');
});
