import { expect, test } from 'vitest';
import { idOf, mutationsOf } from '@netsplit/harness/mutation';
import { asked, typed } from './in-process.ts';
import { tableOf, tallyOf } from '../src/survivors/tally.ts';
import { LoneLab } from './lone-lab.ts';

interface Recorded {
  readonly made: number;
  readonly caughtBy: Readonly<Record<string, number>>;
  readonly survivors: Record<string, unknown>[];
}

test('mistakes that all tests pass are told, recorded and judged until the solution changes', async () => {
  const lab = new LoneLab();
  const first = await typed(lab, 'verify', '.', '--survivors', '--jobs', '1');
  // The one client of the lab never cancels in vain: no test sees that it asks on.
  expect(first.stdout).toContain('solution/index.ts:17 a timer is not cancelled');
  expect(first.stdout).toContain('differ from the reference’s: the tests lack a rule');
  expect(first.exitCode).toBe(1);

  const record = JSON.parse(lab.read('mutants/survivors.json')) as Recorded;
  const caught = Object.values(record.caughtBy).reduce((sum, count) => sum + count, 0);
  expect(caught + record.survivors.length).toBe(record.made);
  expect(caught).toBeGreaterThan(3);
  for (const survivor of record.survivors) {
    Object.assign(survivor, { verdict: 'allowed', reason: 'nobody listens any more' });
  }
  lab.write('mutants/survivors.json', JSON.stringify(record));

  const again = await asked(lab, 'verify', '.', '--survivors');
  expect(again).toMatchObject({
    labs: [{ lab: 'echo', caught, allowed: record.survivors.length, open: 0 }],
  });

  // "wrong" clears nothing, and a program whose runs differ is not the same.
  for (const verdict of ['wrong', true, 'same program']) {
    const survivors = record.survivors.map((one) => ({ ...one, verdict, differs: [] }));
    lab.write('mutants/survivors.json', JSON.stringify({ ...record, survivors }));
    const refuted = await typed(lab, 'verify', '.', '--survivors');
    expect(refuted.stdout).toContain('solution/index.ts:17 a timer is not cancelled');
    expect(refuted.exitCode).toBe(1);
  }

  // A caught mistake that the record lists as a survivor, as after a new test.
  const source = lab.read('solution/index.ts');
  const silent = mutationsOf('index.ts', source).find(
    ({ kind }) => kind === 'a request is not answered',
  );
  lab.write(
    'mutants/survivors.json',
    JSON.stringify({ ...record, survivors: [...record.survivors, silent] }),
  );
  await typed(lab, 'verify', '.', '--survivors', '--only', 'index.ts', '--record');
  expect(JSON.parse(lab.read('mutants/survivors.json'))).toMatchObject({
    survivors: record.survivors,
  });

  lab.write('solution/index.ts', `${lab.read('solution/index.ts')}\n// Changed.\n`);
  const { stdout } = await typed(lab, 'verify', '.');
  expect(stdout).toContain('mutants/survivors.json is older than the solution');
  expect(stdout).toContain('changed since: solution/index.ts');
});

test('--only with --record merges its results into the record', async () => {
  const lab = new LoneLab();
  const merge = (only: string) =>
    typed(lab, 'verify', '.', '--survivors', '--only', only, '--record', '-j', '1');
  const recorded = (): Recorded => JSON.parse(lab.read('mutants/survivors.json')) as Recorded;
  const store = (record: object): void =>
    lab.write('mutants/survivors.json', JSON.stringify(record));

  // Without a record, the results begin one.
  await merge('index.ts');
  const whole = recorded();
  const [survivor, ...others] = whole.survivors;
  const id = String(survivor?.['id']);

  // A mistake that was caught, and survives since a test has changed.
  store({ ...whole, survivors: others });
  await merge(id);
  expect(recorded().survivors).toContainEqual(survivor);
  expect(recorded().survivors).toHaveLength(whole.survivors.length);
  expect(recorded().made).toBe(whole.made);

  // A known survivor gets today's result, and keeps its verdict.
  const judged = { ...survivor, verdict: 'allowed', reason: 'nobody listens any more' };
  store({ ...whole, survivors: [{ ...judged, differs: ['Z9'] }, ...others] });
  await merge(id);
  expect(recorded().survivors).toEqual([judged, ...others]);

  // The record of a sample grows.
  store({ ...whole, made: 2, notMade: 5, survivors: [] });
  await merge(id);
  expect(recorded()).toMatchObject({ made: 3, notMade: 4, survivors: [survivor] });

  lab.write('solution/index.ts', `${lab.read('solution/index.ts')}\n// Changed.\n`);
  const before = recorded();
  expect((await merge(id)).stderr).toContain('older than the solution');
  expect(recorded()).toEqual(before);
});

test('a test that the reference fails catches nothing', async () => {
  const lab = new LoneLab();
  lab.write(
    'solution/index.ts',
    lab.read('solution/index.ts').replace('this.respond(', 'Array.of<unknown>('),
  );
  const { trouble } = await typed(lab, 'verify', '.', '--survivors', '--jobs', '1');
  expect(trouble?.message).toMatch(/The reference of echo fails [AB]1/);
  expect(lab.has('mutants/survivors.json')).toBe(false);
});

test('--only tries the mistakes of one file, stops an endless loop, and stores nothing', async () => {
  const lab = new LoneLab();
  lab.write(
    'solution/spin.ts',
    'export function spin(): void {\n  let left = 10;\n  while (left) left--;\n}\n',
  );
  const solution = lab.read('solution/index.ts').replace('this.respond(', 'spin(), this.respond(');
  lab.write('solution/index.ts', `import { spin } from './spin.ts';\n${solution}`);
  const { stdout } = await typed(lab, 'verify', '.', '--survivors', '--only', 'spin.ts', '-j', '1');
  expect(stdout).toMatch(
    /These mistakes are caught:\n.*spin.ts:3 a statement is left out[^]*did not return/,
  );
  expect(stdout).not.toContain('index.ts:');
  expect(lab.has('mutants/survivors.json')).toBe(false);
  const { trouble } = await typed(lab, 'verify', '.', '--survivors', '--only', 'spun.ts');
  expect(trouble?.message).toContain('No mistake has the id or the file "spun.ts"');
});

test('a lab keeps its files although one of them has a type error', async () => {
  const lab = new LoneLab();
  lab.write('given.ts', "export const PATIENCE_MS: number = 'thirty';\n");
  const solution = lab.read('solution/index.ts');
  lab.write(
    'solution/index.ts',
    `import { PATIENCE_MS } from '../given.ts';\n${solution}\nexport const patience = PATIENCE_MS;\n`,
  );
  await typed(lab, 'verify', '.', '--survivors', '--sample', '1', '--jobs', '1');
  expect(lab.has('given.ts')).toBe(true);
});

test('a sample in which no mistake compiles claims no percentage', () => {
  const [, row] = tableOf([tallyOf('echo', { made: 0, survivors: [] } as never)]);
  expect(row).toMatch(/0 +– +–$/);
});

test.each([
  ['the next test catches the mistake', /await cluster.runUntil.*/, /echo +1 +1 +0 +0 +0 /, 0],
  ['the mistake stays open', /await cluster.runUntil.*/g, /echo +1 +0 +0 +0 +1 /, 1],
])('a test that throws catches nothing: %s', async (_, waits, row, exitCode) => {
  const lab = new LoneLab();
  const throws = 'await cluster.runFor(500); asked.response.length;';
  lab.write('tests/index.ts', lab.read('tests/index.ts').replace(waits, throws));
  const silent = mutationsOf('index.ts', lab.read('solution/index.ts'))
    .filter(({ kind }) => kind === 'a request is not answered')
    .map(idOf);
  const said = await typed(lab, 'verify', '.', '--survivors', '--only', silent.join(), '-j', '1');
  expect(said.stdout).toMatch(/make a test throw[^]*A1: .*length/);
  expect(said.stdout).toMatch(row);
  expect(said.exitCode).toBe(exitCode);
});
