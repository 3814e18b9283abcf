import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type LabTest, loadSubject, runTests } from '@netsplit/harness';
import { contractOf } from '@netsplit/harness/host';
import { readTrace } from '@netsplit/simulator';
import {
  type Graded,
  type GradeOptions,
  gradeSubmission,
  type Story,
  type StoryOptions,
} from '../../src/index.ts';
import { canJail } from '../jail/can-jail.ts';
import { labDirOf, testsOf } from '../jail/two-hosts.ts';

const LAB = 'first-contact';
const LAB_DIR = labDirOf(LAB);
const SEED = 7;
const RUNS = 20;
/** Text that the code prints. */
const PRINTED = 'printed-by-the-code';

let home: string;
let tests: readonly LabTest[];

/** The reference with a mistake: it performs each copy of a request. */
const MISTAKEN = readFileSync(join(LAB_DIR, 'solution/index.ts'), 'utf8').replace(
  /( +)(this\.reply\(client, session, ask\.number\);)/,
  (_, indent: string, line: string) =>
    [`this.perform(client, ask.request);`, `console.log('${PRINTED}');`, line]
      .map((one) => indent + one)
      .join('\n'),
);

beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'netsplit-story-'));
  tests = (await testsOf(LAB)).filter(({ id }) => ['B1', 'B2', 'B10'].includes(id));
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

function handIn(name: string, code: string): string {
  mkdirSync(join(home, name, 'src'), { recursive: true });
  writeFileSync(join(home, name, 'src/index.ts'), code);
  return join(home, name);
}

async function graded(
  code: string,
  stories: Partial<StoryOptions> = {},
  more: Partial<GradeOptions> = {},
): Promise<{ readonly stories: readonly Story[] } & Graded> {
  const told: Story[] = [];
  const result = await gradeSubmission({
    submission: handIn('work', code),
    lab: LAB,
    labDir: LAB_DIR,
    tests,
    seeds: [SEED],
    ...more,
    runs: RUNS,
    samples: 0,
    stories: { isHidden: () => false, onStory: (story) => told.push(story), ...stories },
  });
  return { ...result, stories: told };
}

/** The lines of a trace without those that depend on the place of the recording. */
function eventsOf(trace: string): readonly string[] {
  return trace.split('\n').slice(1);
}

describe.skipIf(!canJail)('the story of a failure in the jail', () => {
  test('opens a stall at its cause, and its trace has the findings of the report', async () => {
    const starter = readFileSync(join(LAB_DIR, 'starter/index.ts'), 'utf8');
    const stalling = (await testsOf(LAB)).filter(({ id }) => id === 'A2');
    const [story] = (await graded(starter, {}, { tests: stalling })).stories;
    const { trace } = readTrace(story?.trace ?? '');
    expect(trace?.eventAt(story?.at ?? 0)?.kind).toBe('request');
    expect(trace?.violations).toMatchObject([
      {
        n: story?.at,
        conclusion: expect.stringMatching(/^c1 did nothing with r1/),
        advice: expect.stringMatching(/Set a timer/),
      },
    ]);
  });

  test('is the report of the student’s own terminal, with the same trace', async () => {
    const { stories, verdicts } = await graded(MISTAKEN);
    const failed = verdicts.filter(({ status }) => status === 'failed').map((one) => one.test);
    expect(stories.map((story) => story.test)).toEqual(failed);
    expect(failed).toContain('B2');

    const labDir = handIn('at-home', MISTAKEN);
    for (const name of ['given.ts', 'contract.ts']) {
      copyFileSync(join(LAB_DIR, name), join(labDir, name));
    }
    const subject = await loadSubject({
      labDir,
      source: 'src',
      contract: await contractOf(LAB_DIR),
    });
    const own = await runTests({ tests, subject, seed: SEED, runs: RUNS, traceDir: labDir });
    for (const { test: id, text, trace = '' } of stories) {
      const failure = own.find((result) => result.id === id)?.failure;
      // The student's own report also says at its end where the trace is.
      const [told] = (failure?.text ?? '').split(/\n+.*npx netsplit (?:view|replay)/);
      expect(text.trimEnd()).toBe(told?.trimEnd());
      expect(eventsOf(trace)).toEqual(eventsOf(readFileSync(failure?.traceFile ?? '', 'utf8')));
      expect(trace).toContain('"violation"');
    }
    expect(stories.some(({ trace = '' }) => trace.includes(PRINTED))).toBe(true);
  });

  test('does not exist for a hidden test or its output', async () => {
    const result = await graded(MISTAKEN, { isHidden: ({ id }) => id === 'B2' });
    expect(result.verdicts.find((one) => one.test === 'B2')).toMatchObject({ status: 'failed' });
    expect(result.stories.map((story) => story.test)).not.toContain('B2');
    const hidden = await graded(MISTAKEN, { isHidden: () => true });
    expect(hidden.stories).toEqual([]);
    expect(JSON.stringify(hidden.verdicts)).not.toContain(PRINTED);
  });

  test('changes no verdict', async () => {
    const verdictsOf = ({ verdicts }: Graded): unknown =>
      verdicts.map(({ test: id, status, fingerprint }) => [id, status, fingerprint]);
    expect(verdictsOf(await graded(MISTAKEN))).toEqual(
      verdictsOf(await graded(MISTAKEN, { most: 0 })),
    );
  });

  test('is told once for an error that several tests meet', async () => {
    const { stories, verdicts } = await graded(
      MISTAKEN.replace('this.nextNumber += 1;', "throw new Error('no');"),
    );
    expect(verdicts.map(({ why }) => why)).toEqual(['threw', 'threw', 'threw']);
    expect(stories.map(({ test }) => test)).toEqual(['B1']);
  });

  test('does not call the title of a test its broken rule', async () => {
    const first = (await testsOf(LAB)).filter(({ id }) => id === 'A1');
    const wrong = MISTAKEN.replace(
      'waiting.id, reply.response',
      "waiting.id, { kind: 'echoed', text: '?' }",
    );
    const { verdicts } = await graded(wrong, { most: 0 }, { tests: first });
    expect(verdicts[0]?.message).toBe('One of the checks of this test failed.');
  });

  test('respects limits on stories and traces', async () => {
    const { stories } = await graded(MISTAKEN, { most: 1, traceCharacters: 100 });
    expect(stories).toHaveLength(1);
    expect(stories[0]?.text).toContain('B');
    expect(stories[0]?.trace).toBeUndefined();
  });

  test('uses another seed while the round’s is secret', async () => {
    const { stories } = await graded(MISTAKEN, { seed: 3 });
    expect(stories.length).toBeGreaterThan(0);
    for (const { seed, text, trace } of stories) {
      expect(seed).toBe(3);
      expect(text).not.toContain(`seed ${SEED}`);
      expect(trace?.split('\n')[0]).not.toContain(`"seed":${SEED}`);
    }
  });

  test('ends at the handler that did not return', async () => {
    const endless = MISTAKEN.replace(`console.log('${PRINTED}');`, 'for (;;) {}');
    const { stories, verdicts } = await graded(
      endless,
      {},
      { tests: tests.filter(({ id }) => id === 'B1'), limits: { eventCpuMs: 300 } },
    );
    const [story] = stories;
    expect(verdicts.find((one) => one.test === story?.test)).toMatchObject({ why: 'hang' });
    expect(story?.text).toContain('did not return');
    expect(story?.trace?.split('\n').length).toBeGreaterThan(2);
  });
});
