import * as z from 'zod';
import { LabFailure, type LabTest } from '@netsplit/harness';
import { reportFailure, type ReportOptions } from '@netsplit/harness/host';
import type { OpenHost } from './code-host.ts';
import type { SeedRun } from './test-runner.ts';
import type { Why } from './verdict.ts';

export const storySchema = z.object({
  test: z.string(),
  seed: z.int(),
  /** The broken rule, what happened instead, and the events before it. */
  text: z.string(),
  /** The run, for `netsplit view`; undefined without a cluster, or if it is too large. */
  trace: z.string().optional(),
  /** The event in the trace that breaks the rule. */
  at: z.int().optional(),
});

/**
 * A failure report like that of `netsplit test`. The student's code may have produced any part of its text.
 * The captions of a scenario, which the harness also calls a story, are something else.
 */
export type Story = z.infer<typeof storySchema>;

export interface StoryOptions {
  /** Whether a test is hidden. Hidden tests have no stories, because these would reveal inputs. */
  readonly isHidden: (test: LabTest) => boolean;
  readonly onStory: (story: Story) => void;
  /**
   * Look for the failure with this seed, while the seeds of the round are secret.
   * A test that passes with it has no story.
   */
  readonly seed?: number;
  /** Most stories of a submission, for its first failures. Default 5. */
  readonly most?: number;
  /** Processor time for all stories, checked between two. Default 60 seconds. */
  readonly cpuMs?: number;
  /** Largest trace that is kept. Default 8 MiB. */
  readonly traceCharacters?: number;
  /** Formats the reference to a reading. */
  readonly cite?: ReportOptions['cite'];
}

const MOST = 5;
const CPU_MS = 60_000;
const TRACE_CHARACTERS = 8 * 1024 * 1024;

/** Failures that a recorded run can show. It cannot show why a process ended. */
const REPORTABLE: ReadonlySet<Why> = new Set([
  'broken-rule',
  'stalled',
  'threw',
  'hang',
  'runaway',
  'never-met',
]);

/** The failure did not happen again, so there is no story. */
const NONE = { story: undefined, usedMs: 1000 };

interface GradedTests {
  readonly tests: readonly LabTest[];
  readonly runs: number;
  readonly bySeed: readonly ReadonlyMap<string, SeedRun>[];
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs failed tests again with shrinking, and records the smallest failing case. The
 * verdicts do not change.
 */
export async function tellStories(
  open: OpenHost,
  options: StoryOptions,
  { tests, runs, bySeed, signal }: GradedTests,
): Promise<void> {
  const { isHidden, onStory, most = MOST, cpuMs = CPU_MS } = options;
  let reported = 0;
  let spentMs = 0;
  // An error in one line fails many tests. Told again, it would take the place of another mistake.
  const toldPlaces = new Set<string>();
  for (const test of tests) {
    if (reported === most || spentMs >= cpuMs || signal?.aborted === true) return;
    if (isHidden(test)) continue;
    const failed = bySeed
      .map((found) => found.get(test.id))
      .find((run) => run?.verdict.status === 'failed');
    const why = failed?.explanation?.why;
    if (failed === undefined || why === undefined || !REPORTABLE.has(why)) continue;
    const place = failed.explanation?.place;
    if (place !== undefined && toldPlaces.has(place)) continue;
    const { seed = failed.verdict.seed } = options;
    const { story, usedMs } = await storyOf(
      open,
      test,
      { seed, runs, shrink: why !== 'hang' },
      options,
    ).catch(() => NONE);
    spentMs += usedMs;
    if (story === undefined) continue;
    reported += 1;
    if (place !== undefined) toldPlaces.add(place);
    onStory(story);
  }
}

interface RunOptions {
  readonly seed: number;
  readonly runs: number;
  /** Whether to shrink the case. If a handler does not return, each smaller case would cost a process and seconds. */
  readonly shrink: boolean;
}

async function storyOf(
  open: OpenHost,
  test: LabTest,
  run: RunOptions,
  { traceCharacters = TRACE_CHARACTERS, cite }: StoryOptions,
): Promise<{ readonly story: Story | undefined; readonly usedMs: number }> {
  const { failure, usedMs } = await failureOf(open, test, run);
  if (failure === undefined) return { story: undefined, usedMs };
  // Record in a new process, because the code may have been stopped.
  const host = await open({ keepsOutput: true });
  try {
    host.begin(false);
    const { seed } = run;
    let trace: string | undefined;
    const onTrace = (recorded: string): void => {
      trace = recorded;
    };
    const report = await reportFailure(test, host.subject, failure, { seed, cite, onTrace });
    const { text } = report;
    const at = report.violation.event;
    const isKept = trace !== undefined && trace.length <= traceCharacters;
    const story: Story = {
      test: test.id,
      seed,
      text,
      ...(isKept ? { trace, ...(at === undefined ? {} : { at }) } : {}),
    };
    return { story, usedMs: usedMs + host.cpuMs };
  } finally {
    host.close();
  }
}

async function failureOf(
  open: OpenHost,
  test: LabTest,
  { seed, runs, shrink }: RunOptions,
): Promise<{ readonly failure: LabFailure | undefined; readonly usedMs: number }> {
  const host = await open();
  try {
    host.begin(false);
    const failure = await failureThrownBy(test, host.subject, { seed, runs, shrink });
    const usedMs = host.cpuMs;
    if (!shrink || host.ended === undefined) return { failure, usedMs };
    // Without its process every smaller case fails, so report the original case.
    const drawn = await failureOf(open, test, { seed, runs, shrink: false });
    return { failure: drawn.failure, usedMs: usedMs + drawn.usedMs };
  } finally {
    host.close();
  }
}

async function failureThrownBy(
  test: LabTest,
  subject: Parameters<LabTest['run']>[0],
  options: RunOptions,
): Promise<LabFailure | undefined> {
  try {
    await test.run(subject, options);
    return undefined;
  } catch (error) {
    // An error of the grader has no story.
    return error instanceof LabFailure && error.violation.kind !== 'test-error' ? error : undefined;
  }
}
