// A lab must not count as solved for code that has changed, or for code that passed only under a higher limit.
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { ended, LoneLab } from './lone-lab.ts';

/** A solved lab whose test A1 begins with these statements. */
function labWith(statements: string): LoneLab {
  const lab = new LoneLab();
  lab.solve();
  const tests = lab.read('tests/index.ts').replace('run: async (subject) => {', `$& ${statements}`);
  lab.write('tests/index.ts', `import * as fs from 'node:fs';\n${tests}`);
  return lab;
}

function linkedLab(): LoneLab {
  const lab = new LoneLab();
  lab.solve();
  lab.remove('src/index.ts');
  lab.write('elsewhere/index.ts', lab.read('solution/index.ts'));
  symlinkSync(join(lab.dir, 'elsewhere/index.ts'), join(lab.dir, 'src/index.ts'));
  return lab;
}

test('a pass under a higher --max-events solves no lab', async () => {
  const lab = labWith('await subject.cluster({ nodes, maxEvents: 1 }).runFor(1);');
  const { stdout } = await typed(lab, 'test', '--max-events', '1000');
  expect(stdout).toContain('Without --max-events, these have too many events: A1.');
  expect(stdout).not.toContain('is solved');
  expect(await asked(lab, 'test', 'A', '--max-events', '1000')).toMatchObject({
    eased: ['A1'],
    notRun: ['B1'],
  });
});

test('a failure under a lower --max-events is offered no search for the line', async () => {
  const lab = labWith('');
  const { stdout } = await typed(lab, 'test', 'A1', '--max-events', '1');
  expect(stdout).toContain('0 of 1 tests pass');
  expect(stdout).not.toContain('--locate');
});

test('a save during a run is named by the run and by course', async () => {
  const lab = labWith("fs.appendFileSync(process.env['SAVED'], '// saved');");
  const env = { SAVED: join(lab.dir, 'src/index.ts') };
  const { stdout } = await lab.netsplit(['test', '-j', '1'], { env });
  expect(stdout).toContain('2 of 2 tests pass. Your code has changed during this run');
  expect((await typed(lab, 'course')).stdout).toContain('has changed');
});

test.skipIf(process.platform === 'win32')(
  'course and --watch see a change behind a link',
  async () => {
    const lab = linkedLab();
    const child = lab.start(['test', '--watch']);
    const end = ended(child);
    const seen = (text: string): Promise<void> =>
      new Promise((resolve) => {
        child.stdout?.on('data', (chunk: string) => chunk.includes(text) && resolve());
      });
    await seen('Watching');
    const failed = seen('0 of 2 tests pass.');
    lab.write('elsewhere/index.ts', lab.read('starter/index.ts'));
    await failed;
    child.kill('SIGINT');
    expect((await end).stdout).toContain('index.ts has changed.');

    const other = linkedLab();
    await typed(other, 'test');
    other.write('elsewhere/index.ts', other.read('starter/index.ts'));
    expect((await typed(other, 'course')).stdout).toContain('has changed');
  },
);
