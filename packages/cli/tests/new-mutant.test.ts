import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const NAME = 'keeps-asking';
const SENTENCE = 'the server answers the first word only';

function answerOnce(lab: LoneLab): void {
  const file = 'mistake/index.ts';
  lab.write(
    file,
    lab.read(file).replace('this.send(from, word);\n', "if (word === '') this.send(from, word);\n"),
  );
}

test('a mistake made in a copy of the solution becomes a mutant, with the tests that catch it', async () => {
  const lab = new LoneLab();
  const begun = await typed(lab, 'new', 'mutant', '.', NAME);
  expect(begun.stdout).toContain('Make the mistake there');
  expect(lab.read('mistake/index.ts')).toBe(lab.read('solution/index.ts'));

  const early = await typed(lab, 'new', 'mutant', '.', NAME, '--mistake', SENTENCE);
  expect(early.trouble?.message).toContain('still the same as the solution');

  answerOnce(lab);
  const unnamed = await typed(lab, 'new', 'mutant', '.', NAME);
  expect(unnamed.trouble?.hint).toContain('--mistake');
  const saved = await asked(lab, 'new', 'mutant', '.', NAME, '--mistake', SENTENCE);
  expect(saved).toMatchObject({ mutant: NAME, caughtBy: ['A1', 'B1'] });
  expect(lab.has('mistake')).toBe(false);
  expect(lab.read(`mutants/${NAME}.diff`)).toContain(
    `# mistake: ${SENTENCE}\n# caught-by: A1\n# reading: waldo-1994 4.3\n--- a/index.ts\n`,
  );
  const verified = await asked(lab, 'verify', '.', '--jobs', '1');
  expect(verified).toMatchObject({ labs: [{ mutants: { caught: 2, total: 2 } }] });
});

test('a misspelled name is no mutant', async () => {
  const lab = new LoneLab();
  await typed(lab, 'new', 'mutant', '.', NAME);
  lab.write(
    'mistake/index.ts',
    lab.read('mistake/index.ts').replace('send(from, word)', 'send(from, wrd)'),
  );
  const { trouble } = await typed(lab, 'new', 'mutant', '.', NAME, '--mistake', SENTENCE);
  expect(trouble?.message).toMatch(/mistake\/index.ts:\d+ Cannot find name 'wrd'/);
});

test('a mistake that no test catches is not saved, and not lost', async () => {
  const lab = new LoneLab();
  await typed(lab, 'new', 'mutant', '.', NAME);
  lab.write('mistake/index.ts', `${lab.read('mistake/index.ts')}export const more = 1;\n`);
  const { exitCode, stdout } = await typed(lab, 'new', 'mutant', '.', NAME, '--mistake', SENTENCE);
  expect(exitCode).toBe(1);
  expect(stdout).toContain('none of them catches this mistake');
  expect(lab.has(`mutants/${NAME}.diff`)).toBe(false);
  expect(lab.read('mistake/index.ts')).toContain('more');
});

test('mutants are fitted to a solution that has changed around the mistake', async () => {
  const lab = new LoneLab();
  const git = (...args: string[]): void => {
    const author = ['-c', 'user.name=author', '-c', 'user.email=author@example.org'];
    execFileSync('git', [...author, ...args], { cwd: lab.dir, stdio: 'ignore' });
  };
  git('init');
  git('add', 'solution');
  git('commit', '-m', 'Begin');
  const solution = lab.read('solution/index.ts');
  const changed = solution.replace(
    'override onTimer(word: string): void {\n',
    'override onTimer(word: string): void {\n    // Said as often as it takes.\n',
  );
  lab.write('solution/index.ts', changed);

  const mended = await asked(lab, 'new', 'mutant', '.', '--mend');
  expect(mended).toMatchObject({ fits: [], mended: ['never-asks-again'], lost: [] });
  expect(lab.read('mutants/never-asks-again.diff')).toMatch(/^# mistake: what was lost/);
  const verified = await asked(lab, 'verify', '.', '--jobs', '1');
  expect(verified).toMatchObject({ labs: [{ mutants: { caught: 1, total: 1 } }] });
  expect(await asked(lab, 'new', 'mutant', '.', '--mend')).toMatchObject({ mended: [] });

  lab.write(
    'solution/index.ts',
    changed.replace('this.setTimer(word, 30)', 'this.setTimer(word, 40)'),
  );
  const lost = await typed(lab, 'new', 'mutant', '.', '--mend');
  expect(lost.exitCode).toBe(1);
  expect(lost.stdout).toContain('never-asks-again: the solution has changed where the mistake was');
});

test('the mistake of one mutant is not saved over another mutant', async () => {
  const lab = new LoneLab();
  const before = lab.read('mutants/never-asks-again.diff');
  await typed(lab, 'new', 'mutant', '.', NAME);
  answerOnce(lab);
  const { trouble } = await typed(lab, 'new', 'mutant', '.', 'never-asks-again');
  expect(lab.read('mutants/never-asks-again.diff')).toBe(before);
  expect(trouble?.message).toContain(NAME);
});

test('a mutant does not undo a change that the solution got after it was copied', async () => {
  const lab = new LoneLab();
  const solution = lab.read('solution/index.ts');
  await typed(lab, 'new', 'mutant', '.', NAME);
  answerOnce(lab);
  const save = ['new', 'mutant', '.', NAME, '--mistake', SENTENCE];

  lab.write(
    'solution/index.ts',
    solution.replace('send(from, word);', 'send(from, word); // Echo.'),
  );
  expect((await typed(lab, ...save)).trouble?.message).toContain(
    'has changed where the mistake is',
  );

  lab.write('solution/index.ts', `// Added later.\n${solution}`);
  lab.write('solution/more.ts', '// Added later.\n');
  await typed(lab, ...save);
  expect(lab.read(`mutants/${NAME}.diff`)).toContain("if (word === '')");
  expect(lab.read(`mutants/${NAME}.diff`)).not.toContain('Added later');
});
