import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

async function failed(): Promise<LoneLab> {
  const lab = new LoneLab();
  await typed(lab, 'test', '--jobs', '1');
  return lab;
}

const edit = (lab: LoneLab, field: string): void =>
  lab.write('src/index.ts', lab.read('src/index.ts').replace("asked = '';", `$& ${field};`));

test.each(['B1', 'b1', '. B1'])(
  'step, replay and view take the test %s for its failure',
  async (line) => {
    const words = line.split(' ');
    const lab = await failed();
    const trace = expect.stringContaining('echo-B1.trace');
    expect(await asked(lab, 'step', ...words)).toMatchObject({ title: trace });
    expect(await asked(lab, 'replay', ...words)).toMatchObject({ trace, same: true });
    await typed(lab, 'view', ...words, '--out', `${lab.dir}/page.html`);
    expect(lab.read('page.html')).toContain('echo-B1.trace');
  },
);

test('replay takes a lab for its latest failure', async () => {
  expect(await asked(await failed(), 'replay', '.')).toMatchObject({
    trace: expect.stringContaining('echo-A1.trace'),
    same: true,
  });
  expect((await typed(new LoneLab(), 'replay', '.')).trouble?.message).toBe(
    'echo has no recorded failure.',
  );
});

test('step says how to get the failure of a test that has none', async () => {
  const { trouble } = await typed(new LoneLab(), 'step', 'B1');
  expect(trouble).toMatchObject({
    message: 'B1 of echo has no recorded failure.',
    hint: expect.stringMatching(/npx netsplit test \S+ B1/),
  });
});

test('step says that the test of its failure has passed since', async () => {
  const lab = await failed();
  expect((await typed(lab, 'step')).stderr).not.toContain('has passed since');
  lab.solve();
  await typed(lab, 'test', 'A1');
  expect((await typed(lab, 'step', 'A1')).stderr).toContain('A1 has passed since');
  expect((await typed(lab, 'step', 'B1')).stderr).not.toContain('has passed since');
});

test('a pass of the same code with another seed does not mend a failure', async () => {
  const lab = new LoneLab();
  const tests = lab.read('tests/index.ts');
  lab.write(
    'tests/index.ts',
    tests.replace(
      'run: async (subject) => {',
      'run: async (subject, { seed }) => { if (seed === 2) return;',
    ),
  );
  await typed(lab, 'test', 'A1');
  expect((await typed(lab, 'test', 'A1', '--seed', '2')).exitCode).toBe(0);
  expect((await typed(lab, 'step', 'A1')).stderr).not.toContain('has passed since');
});

test('step says that --at is beyond the run, and --test stands beside a named test', async () => {
  const lab = await failed();
  expect((await typed(lab, 'step', '--at', '99')).stderr).toContain('There is no event #99');
  expect((await asked(lab, 'test', 'A1', '--test', 'B1'))['tests']).toHaveLength(2);
});

test.each(['step', 'step B1', 'step .netsplit/failures/echo-B1.trace.ndjson'])(
  '%s says that the code has changed since the failure',
  async (line) => {
    const lab = await failed();
    const words = line.split(' ').map((word) => word.replace('.netsplit', `${lab.dir}/$&`));
    expect((await typed(lab, ...words)).stderr).toBe('');
    edit(lab, 'tries = 0');
    expect((await typed(lab, ...words)).stderr).toContain('Your code has changed since');
    await typed(lab, 'test');
    expect((await typed(lab, ...words)).stderr).toBe('');
  },
);

test('step ignores a save without a change, and still opens when the code no longer loads', async () => {
  const lab = await failed();
  for (const file of ['src/index.ts', 'src/index copy.ts'])
    lab.write(file, lab.read('src/index.ts'));
  expect((await typed(lab, 'step')).stderr).toBe('');
  lab.write('src/index.ts', "import './gone.ts';");
  expect(await typed(lab, 'step')).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('has changed'),
  });
});

test('step runs no code of the lab in which a trace lies', async () => {
  const [lab, stranger] = [await failed(), new LoneLab()];
  const trace = '.netsplit/failures/echo-A1.trace.ndjson';
  for (const file of [trace, 'src/index.ts']) stranger.write(file, lab.read(file));
  stranger.write('contract.ts', "throw new Error('it ran');");
  expect(await typed(lab, 'step', `${stranger.dir}/${trace}`)).toMatchObject({
    exitCode: 0,
    stderr: '',
  });
});

test('step prefers the failure of a test that has not passed since', async () => {
  const lab = await failed();
  lab.solve();
  await typed(lab, 'test', 'A1');
  expect((await asked(lab, 'step')).title).toContain('echo-B1');
  await typed(lab, 'test');
  expect((await asked(lab, 'step')).title).toContain('echo-A1');
});

test('hint prefers a failure of the latest code to one of older code', async () => {
  const lab = await failed();
  expect(await asked(lab, 'hint')).toMatchObject({ test: 'A1' });
  edit(lab, 'tries = 0');
  await typed(lab, 'test', 'B1');
  expect(await asked(lab, 'hint')).toMatchObject({ test: 'B1' });
  expect(await asked(lab, 'hint', 'A')).toMatchObject({ test: 'A1' });
});

test('replay prints the fields of the present code', async () => {
  const lab = new LoneLab();
  const starter = lab.read('starter/index.ts');
  const remembering = (word: string): string =>
    starter.replace("asked = '';", `$& onRequest() { this.asked = '${word}'; }`);
  lab.write('src/index.ts', remembering('former'));
  await typed(lab, 'test', 'A1');
  lab.write('src/index.ts', remembering('present'));
  const { stdout } = await typed(
    lab,
    'replay',
    `${lab.dir}/.netsplit/failures/echo-A1.trace.ndjson`,
  );
  expect(stdout).toContain('present');
  expect(stdout).not.toContain('former');
});

test('netsplit test does not send a student on while the part has passes of older code', async () => {
  const lab = new LoneLab();
  const manifest = JSON.parse(lab.read('lab.json'));
  manifest.tests.splice(1, 0, { ...manifest.tests[0], id: 'A2' });
  lab.write('lab.json', JSON.stringify(manifest));
  lab.write(
    'tests/index.ts',
    `${lab.read('tests/index.ts')}\ntests.splice(1, 0, { ...tests[0], id: 'A2' });`,
  );
  lab.solve();
  expect((await typed(lab, 'test', 'A')).stdout).toContain('Next: B');
  edit(lab, 'tries = 0');
  const { stdout } = await typed(lab, 'test', 'A1');
  expect(stdout).toMatch(/changed since the rest of part A passed: npx netsplit test \S+ A\n/);
  expect(stdout).not.toContain('Next: B');
});

test.each([
  ['step A99', 'echo has no part or test "A99"'],
  ['step . A', 'A is a part'],
  ['step lab.json lab.json', 'Give one trace'],
  ['step A1 --solution', '--solution starts a new run'],
  // Without the check, --host ends the command before it starts a server.
  ['view A1 --nodes 3 --host 127.0.0.1', '--nodes starts a new run'],
])('%s is refused with its cause', async (line, cause) => {
  const { trouble } = await typed(await failed(), ...line.split(' '));
  expect(trouble?.message).toContain(cause);
});

test('replay --solution does not claim that the code has changed', async () => {
  const { stdout } = await typed(await failed(), 'replay', 'A1', '--solution');
  expect(stdout).toContain('recorded on other code than the reference');
});

test('replay looks for a test in the lab of --lab', async () => {
  const { dir } = await failed();
  expect(await asked(new LoneLab(), 'replay', 'A1', '--lab', dir)).toMatchObject({ same: true });
});

test('replay says where a test belongs that follows --lines', async () => {
  const { stderr, trouble } = await typed(new LoneLab(), 'replay', '--lines', 'A1');
  expect(`${stderr} ${trouble?.message}`).toContain('put it first: A1 --lines');
});

test('a scenario in the place of a lab leads to --scenario', async () => {
  const { trouble } = await typed({ dir: import.meta.dirname }, 'simulate', 'lost-reply');
  expect(trouble?.hint).toContain('npx netsplit simulate first-contact --scenario lost-reply');
});

test('step does not compare a failure of other code with the code in src', async () => {
  const lab = await failed();
  const trace = '.netsplit/failures/echo-A1.trace.ndjson';
  lab.write(trace, lab.read(trace).replace('"subject":"src"', '"subject":"solution"'));
  edit(lab, 'tries = 0');
  expect(await typed(lab, 'step', 'A1')).toMatchObject({ exitCode: 0, stderr: '' });
});

test('step opens a trace whose lab has a damaged lab.json', async () => {
  const lab = await failed();
  lab.write('lab.json', '{');
  const trace = `${lab.dir}/.netsplit/failures/echo-A1.trace.ndjson`;
  expect(await typed(new LoneLab(), 'step', trace)).toMatchObject({ exitCode: 0 });
});

test('step does not open an older failure for one that has no trace', async () => {
  const lab = await failed();
  lab.write(
    'src/index.ts',
    lab.read('src/index.ts').replace('export class Server', 'class Server'),
  );
  expect((await typed(lab, 'test', 'A1')).exitCode).toBe(1);
  expect((await typed(lab, 'step', 'A1')).trouble?.message).toMatch(/A1 fails .*Server/);
});

test('step does not open the failure of a lab with a longer name', async () => {
  const lab = await failed();
  const trace = lab.read('.netsplit/failures/echo-A1.trace.ndjson');
  await typed(lab, 'step');
  lab.write(
    '.netsplit/failures/echo-twice-A1.trace.ndjson',
    trace.replace('"lab":"echo"', '"lab":"echo-twice"'),
  );
  expect((await asked(lab, 'step')).title).toContain('echo-A1');
});
