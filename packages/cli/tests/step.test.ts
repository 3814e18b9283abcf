import { describe, expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

async function recorded(): Promise<{ lab: LoneLab; trace: string }> {
  const lab = new LoneLab();
  const trace = `${lab.dir}/run.trace`;
  await typed(lab, 'simulate', '.', '--solution', '--trace', trace);
  return { lab, trace };
}

describe('netsplit step, where there is no terminal to step in', () => {
  test('prints an event, what is around it, and the state', async () => {
    const { lab, trace } = await recorded();
    const { stdout, exitCode } = await typed(lab, 'step', trace, '--at', '3');
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/#3 of 5 · /);
    expect(stdout.match(/^▶ #3 /gm)).toHaveLength(1);
    for (const n of [1, 2, 4, 5]) expect(stdout).toMatch(new RegExp(`^  #${n} `, 'm'));
    expect(stdout).toMatch(/^\w+ after #3/m);
    expect(stdout).not.toContain('\u001b');
  });

  test('opens at a violation with the conclusion and the advice of its report', async () => {
    const { lab, trace } = await recorded();
    const violation = { n: 2, rule: 'a rule', message: 'broken', conclusion: 'why', advice: 'how' };
    const lines = lab.read('run.trace').trimEnd().split('\n');
    lab.write('run.trace', `${lines.toSpliced(-1, 0, JSON.stringify({ violation })).join('\n')}\n`);
    const { stdout } = await typed(lab, 'step', trace);
    expect(stdout).toContain('✸ a rule: broken\nIn short: why\nWhat to do: how\n');
  });

  test('lists a handler that throws among the violations', async () => {
    const lab = new LoneLab();
    const solution = lab.read('solution/index.ts');
    lab.write('src/index.ts', solution.replace('this.send(from, word)', "throw new Error('no')"));
    const trace = `${lab.dir}/run.trace`;
    await typed(lab, 'simulate', '.', '--trace', trace);
    expect(await asked(lab, 'step', trace)).toMatchObject({
      violations: [{ n: 4, message: 's1 failed: no' }],
    });
  });

  test('opens the failure that the tests printed in full, not the last one', async () => {
    const lab = new LoneLab();
    const { stdout } = await typed(lab, 'test', '--jobs', '1');
    expect(stdout).toContain('A1 failed');
    expect(lab.has('.netsplit/failures/echo-B1.trace.ndjson')).toBe(true);
    expect((await typed(lab, 'step')).stdout).toContain('A1');
  });

  test('names a reading as the tests do, and by its id if the catalogue lacks it', async () => {
    const lab = new LoneLab();
    const cited = 'A Note on Distributed Computing (1994), 4.3';
    const inOneLine = async (...words: string[]): Promise<string> =>
      (await typed(lab, ...words)).stdout.replaceAll(/\s+/g, ' ');
    expect(await inOneLine('test', '--jobs', '1')).toContain(cited);
    expect(await inOneLine('step')).toContain(cited);

    const trace = '.netsplit/failures/echo-A1.trace.ndjson';
    await typed(lab, 'view', `${lab.dir}/${trace}`, '--out', `${lab.dir}/A1.html`);
    expect(lab.read('A1.html')).toContain('A Note on Distributed Computing (1994)');

    lab.write(trace, lab.read(trace).replace('waldo-1994', 'constructor'));
    expect(await inOneLine('step', `${lab.dir}/${trace}`)).toContain('(constructor, 4.3)');
  });

  test('gives it as a document', async () => {
    const { lab, trace } = await recorded();
    const document = await asked(lab, 'step', trace, '--at', '2');
    expect(document).toMatchObject({ event: 2, of: 5, violations: [] });
    expect(document['sentence']).toMatch(/^\w+ /);
    expect(document['state']).not.toBeUndefined();
  });

  test('says what is wrong with a trace, and steps through what could be read', async () => {
    const { lab, trace } = await recorded();
    lab.write('run.trace', lab.read('run.trace').split('\n').with(3, '{"n":3,').join('\n'));
    const { stdout, stderr, exitCode } = await typed(lab, 'step', trace);
    expect(exitCode).toBe(0);
    expect(stderr).toContain('line 4: this line is not JSON');
    expect(stdout).toMatch(/^▶ #1 /m);
    lab.write('run.trace', 'a holiday picture');
    const said = await typed(lab, 'step', trace);
    expect(said.exitCode).toBe(3);
    expect(said.trouble?.message).toContain('line 1: this is not a netsplit trace');
  });
});

describe('netsplit view --out', () => {
  test('writes one page with the run in it', async () => {
    const { lab, trace } = await recorded();
    const out = `${lab.dir}/pages/story.html`;
    const { stdout, exitCode } = await typed(lab, 'view', trace, '--out', out);
    expect(exitCode).toBe(0);
    expect(stdout).toContain(`Written: ${out}`);
    const html = lab.read('pages/story.html');
    expect(html).toMatch(/^<!doctype html>/);
    expect(html).toContain('<script id="trace" type="application/gzip"');
    expect(html).not.toMatch(/(src|href)="(?!data:)/);
    expect(await asked(lab, 'view', trace, '--out', out)).toMatchObject({ out });
  });
});
