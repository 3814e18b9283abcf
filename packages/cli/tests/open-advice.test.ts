// Advice must not send a student to a test that has just passed.
import { readFileSync } from 'node:fs';
import { readTrace } from '@netsplit/simulator/trace';
import { expect, test } from 'vitest';
import { typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

/** A1 to A3 pass, and A4 fails with this advice. */
function labWith(guide: string): LoneLab {
  const lab = new LoneLab();
  lab.write(
    'tests/index.ts',
    `import { labTest } from '@netsplit/harness';

export const tests = ['A1', 'A2', 'A3', 'A4'].map((id) =>
  labTest({
    id,
    title: 'a word comes back',
    reading: { work: 'waldo-1994', section: '4.3' },
    guide: ${JSON.stringify(guide)},
    run: async (subject) => {
      const cluster = subject.cluster({ nodes: { n1: 'server' } });
      await cluster.runFor(1);
      cluster.expect(id !== 'A4', 'the word is lost');
    },
  }),
);
`,
  );
  const manifest = JSON.parse(lab.read('lab.json')) as { parts: unknown[] };
  const tests = ['A1', 'A2', 'A3', 'A4'].map((id) => ({ id, points: 1 }));
  lab.write('lab.json', JSON.stringify({ ...manifest, parts: manifest.parts.slice(0, 1), tests }));
  return lab;
}

test.each([
  ['First make A1 pass. r1 is late.', [], 'r1 is late.'],
  ['First make A1 pass. this.now() stands still.', [], 'this.now() stands still.'],
  ['First make A1 to A2 and A3 pass. Then send it again.', [], 'Send it again.'],
  ['First make A1 and A2 pass. Send it.', ['A2', 'A4'], 'First make A1 and A2 pass. Send it.'],
  [
    'Send it again. First make A1 pass.',
    [],
    'Send it again. Your code passes A1: look at what this test adds.',
  ],
  ['First make A1 and A2 pass.', [], 'Your code passes A1 and A2: look at what this test adds.'],
  ['First make A1 and A2 pass.', ['A2', 'A4'], 'First make A1 and A2 pass.'],
])('the advice "%s" after a run of %j reads "%s"', async (guide, ids, advice) => {
  const { stdout } = await typed(labWith(guide), 'test', ...ids, '--jobs', '1');
  expect(stdout).toContain(`What to do    ${advice}\n`);
});

test('the trace for the viewer has the same advice as the terminal', async () => {
  const lab = labWith('First make A1 pass. Then send it again.');
  const { stdout } = await typed(lab, 'test', '--jobs', '1', '--json');
  const { failure } = JSON.parse(stdout).tests.at(-1);
  const { trace } = readTrace(readFileSync(failure.traceFile, 'utf8'));
  expect(trace?.violations[0]?.advice).toBe('Send it again.');
});
