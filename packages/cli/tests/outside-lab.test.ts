// An author names a lab by its path, from another folder. The path has a space in it.
import { execFileSync, spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { makeLab } from '../src/commands/new/lab.ts';
import { typed } from './in-process.ts';
import { ended, LoneLab } from './lone-lab.ts';

const above = (lab: LoneLab) => ({ dir: dirname(lab.dir) });

test('the commands that test and verify print name the lab by its path', async () => {
  const lab = new LoneLab();
  const failed = await typed(above(lab), 'test', 'echo lab', 'A1');
  expect(failed.stdout).toContain('npx netsplit hint "echo lab" A1');
  expect(failed.stdout).toMatch(/npx netsplit replay .* --lab "echo lab"/);
  const { trouble } = await typed(above(lab), 'hunt', 'echo lab');
  expect(trouble?.hint).toContain('npx netsplit verify "echo lab" --record');
  lab.solve();
  const passed = await typed(above(lab), 'test', 'echo lab', 'A1');
  expect(passed.stdout).toContain('npx netsplit test "echo lab" B');
  const verified = await typed(above(lab), 'verify', 'echo lab', '--jobs', '1');
  expect(verified.stdout).toContain('npx netsplit verify "echo lab" --record');
});

test('verify shows an error in a test with the frames of the lab, and advises its author', async () => {
  const lab = new LoneLab();
  const throwing = lab.read('tests/index.ts').replace(/run: async .*\{/, "$& JSON.parse('{');");
  lab.write('tests/index.ts', throwing);
  const { stdout } = await lab.netsplit(['verify', '.', '--jobs', '1', '--runs', '10']);
  const frames = stdout.match(/^ +at .*:\d+\)?$/gm) ?? [];
  expect(frames).not.toEqual([]);
  for (const frame of frames) expect(frame).toMatch(/tests.index\.ts:/);
  expect(stdout).toContain('Mend the test at the first line of the stack');
});

test('verify --habits names a test that depends on the style of the code', async () => {
  const lab = new LoneLab();
  expect((await typed(new LoneLab(), 'verify', '.', '--habits')).exitCode).toBe(0);
  const strict = `$& const quiet = subject.cluster({ nodes: { s1: 'server' } }); await quiet.runFor(1);
    quiet.expect(quiet.acts.every(({ kind }) => kind !== 'wrote'), 's1 wrote');`;
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace(/run: async .*\{/, strict));
  const { stdout, exitCode } = await typed(lab, 'verify', '.', '--habits');
  expect(stdout).toContain('A1 fails code that counts its starts on its disk: s1 wrote');
  expect(exitCode).toBe(1);
});

test('new lab quotes the path in the next commands', async () => {
  const { stdout } = await typed(
    above(new LoneLab()),
    'new',
    'lab',
    'mine',
    '--dir',
    'my labs/mine',
  );
  expect(stdout).toContain('npx netsplit verify "my labs/mine"');
});

test('a new lab can be recorded from its own folder', async () => {
  const lab = new LoneLab();
  const dir = join(above(lab).dir, 'mine');
  makeLab({ name: 'mine', dir, order: 1, isInCourse: false });
  rmSync(join(dir, 'mutants/failures.json'), { force: true });
  const { stderr, exitCode } = await lab.netsplit(['verify', '.', '--record', '-j', '1'], {
    cwd: dir,
  });
  expect(exitCode, stderr).toBe(0);
});

test('a new lab of the course passes the check of its format', () => {
  const dir = join(above(new LoneLab()).dir, 'labs/mine');
  makeLab({ name: 'mine', dir, order: 1, isInCourse: true });
  const cwd = fileURLToPath(new URL('../../..', import.meta.url));
  const args = ['node_modules/oxfmt/bin/oxfmt', '--list-different', dir];
  const { stdout, status } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect({ stdout, status }).toEqual({ stdout: '', status: 0 });
});

test
  .skipIf(process.platform === 'win32')
  .each(['labs(1)', "ada's", 'R&D', 'my $HOME', "it's `pwd`", '~', 'übung'])(
  'a shell reads the folder %s in a printed command as it is',
  async (folder) => {
    const dir = `${folder}/mine`;
    const { stdout } = await typed(above(new LoneLab()), 'new', 'lab', 'mine', '--dir', dir);
    const [, word] = /npx netsplit verify (.*?\/mine['"]?)/.exec(stdout) ?? [];
    expect(execFileSync('sh', ['-c', `printf %s ${word}`], { encoding: 'utf8' })).toBe(dir);
  },
);

test('replay runs the lab beside a trace only if it is named, and prints the events up to the failure', async () => {
  const lab = new LoneLab();
  const ticking = lab
    .read('solution/index.ts')
    .replace(
      /(class Server[^]*?)this\.send\(from, word\);/,
      "$1this.note(from + word); this.setTimer('tick', 10); }\n  override onTimer(): void { this.setTimer('tick', 10);",
    );
  lab.write('src/index.ts', ticking);
  await typed(above(lab), 'test', 'echo lab', 'A1');
  const trace = '.netsplit/failures/echo-A1.trace.ndjson';
  const [, at] = /"violation":\{"n":(\d+)/.exec(lab.read(trace)) ?? [];
  const replay = ['replay', join('echo lab', trace)];
  const { trouble } = await typed(above(lab), ...replay);
  expect(trouble?.hint).toContain(`replay "echo lab/${trace}" --lab "echo lab"`);
  const { exitCode, stdout } = await typed(above(lab), ...replay, '--lab', 'echo lab');
  expect(exitCode).toBe(0);
  expect(stdout.match(/^#\d+/gm)?.at(-1)).toBe(`#${at}`);
});

test.each([
  ['does not compile', '\nexport const = 1;\n', /tests\/helper\.ts:2/],
  ['throws', "\n\nthrow new Error('top');\n", /Error: top[^]*tests\/helper\.ts:3/],
  ['imports a missing file', "import './gone.ts';\n", /gone\.ts/],
])('a test file that %s is named, and is no bug of ours', async (_, text, place) => {
  const lab = new LoneLab();
  lab.write('tests/index.ts', `import './helper.ts';\n${lab.read('tests/index.ts')}`);
  lab.write('tests/helper.ts', text);
  const { exitCode, stderr } = await lab.netsplit(['test', '.', '--solution']);
  expect(stderr).toContain('The tests of echo cannot be loaded');
  expect(stderr).toMatch(place);
  expect(exitCode).toBe(3);
});

test('--watch says that it may still run the old tests', async () => {
  const lab = new LoneLab();
  const child = lab.start(['test', '--watch']);
  const end = ended(child);
  let printed = '';
  child.stdout?.on('data', (text: string) => (printed += text));
  try {
    await expect.poll(() => printed, { timeout: 60_000 }).toContain('Watching');
    expect(printed).not.toContain('Start it again');
    lab.write('tests/index.ts', `${lab.read('tests/index.ts')}\n`);
    lab.solve();
    await expect.poll(() => printed, { timeout: 60_000 }).toContain('tests/index.ts has changed');
  } finally {
    child.kill();
    await end;
  }
});

test('the caret stays under its column in a line that is wider than the terminal', async () => {
  const lab = new LoneLab();
  lab.solve();
  const wide = `/* ${'-'.repeat(150)} */ JSON.parse('{');`;
  lab.write('src/index.ts', lab.read('src/index.ts').replace('this.asked = id;', wide));
  const lines = (await typed(lab, 'test', '.', 'A1')).stdout.split('\n');
  const at = lines.findIndex((line) => line.includes(wide));
  expect(lines[at + 1]?.indexOf('^')).toBe(lines[at]?.indexOf('parse') ?? NaN);
});

test('new mutant quotes the path in the next command', async () => {
  const { stdout } = await typed(above(new LoneLab()), 'new', 'mutant', 'echo lab', 'slow');
  expect(stdout).toContain('npx netsplit new mutant "echo lab" slow');
});

test('verify --habits --only tries the named parts or tests, and refuses an unknown one', async () => {
  const lab = new LoneLab();
  const { stdout } = await typed(lab, 'verify', '.', '--habits', '--only', 'a');
  expect(stdout).toContain('passes 1 of 1 tests');
  const { trouble } = await typed(lab, 'verify', '.', '--habits', '--only', 'A1,A9');
  expect(trouble?.message).toContain('has no part or test "A9"');
});

test('verify --habits refuses options that it would ignore', async () => {
  const { trouble } = await typed(new LoneLab(), 'verify', '.', '--habits', '--seeds', '3');
  expect(trouble?.message).toContain('--seeds');
});

test('a test without its await is named as the cause', async () => {
  const lab = new LoneLab();
  lab.write(
    'tests/index.ts',
    lab.read('tests/index.ts').replace('await cluster.runUntil', 'cluster.runUntil'),
  );
  const { stderr, exitCode } = await lab.netsplit(['test', '.', 'A1']);
  expect(stderr).toContain('lacks its await');
  expect(exitCode).toBe(3);
});
