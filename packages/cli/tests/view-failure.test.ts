import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { serveView } from '../src/commands/view/live-view.ts';
import { Terminal } from '../src/terminal/terminal.ts';
import { Desk } from '../src/workspace/desk.ts';
import { streams, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const TRACE = '.netsplit/failures/echo-A1.trace.ndjson';

/** Opens the latest failure of a lab. Returns the command's output, and the recording that its server has. */
async function viewed(lab: LoneLab): Promise<{ said: string; recording: string }> {
  const kept = streams();
  const terminal = new Terminal(kept, { json: false });
  const desk = new Desk(lab.dir, terminal);
  const { viewer } = await serveView(undefined, {}, {}, { terminal, desk, env: {} });
  onTestFinished(() => viewer.close());
  const recording = await (await fetch(new URL('trace', viewer.url))).text();
  return { said: kept.stdout.text + kept.stderr.text, recording };
}

test('view shows the recording of a failure whose test chose the order of events', async () => {
  const lab = new LoneLab();
  const scheduler = `import { ManualScheduler } from '@netsplit/simulator';
class LatestFirst extends ManualScheduler {
  override next(untilUs: number) {
    const event = this.pending().findLast(({ kind }) => kind === 'start') ?? this.pending()[0];
    if (event !== undefined) this.choose(event);
    return super.next(untilUs);
  }
}
`;
  const tests = lab
    .read('tests/index.ts')
    .replace('{ nodes }', '{ nodes, scheduler: new LatestFirst() }');
  lab.write('tests/index.ts', scheduler + tests);
  await typed(lab, 'test', 'A1');
  lab.solve();
  const { said, recording } = await viewed(lab);
  expect(recording).toBe(lab.read(TRACE));
  expect(said).toContain('Your code has changed');
  expect(said).not.toContain('run again');
});

test('view runs a failure again, but not that of a program on the code in src', async () => {
  const lab = new LoneLab();
  await typed(lab, 'test', 'A1');
  expect((await viewed(lab)).said).toContain('run again');
  lab.write(TRACE, lab.read(TRACE).replace('"subject":"src"', '"subject":"program:python"'));
  expect((await viewed(lab)).recording).toBe(lab.read(TRACE));
});

test('a page of a test’s failure does not name the folder of its author', async () => {
  const lab = new LoneLab();
  await typed(lab, 'test', 'A1');
  await typed(lab, 'view', 'A1', '--out', join(lab.dir, 'failure.html'));
  const page = lab.read('failure.html');
  expect(page.includes(TRACE)).toBe(true);
  expect(page.includes(lab.dir)).toBe(false);
});
