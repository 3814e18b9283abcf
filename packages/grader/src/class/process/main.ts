// A process that grades submissions one by one and sends the results to its parent. While code runs in the
// jail, this process blocks in system calls and cannot answer.
import type { LabTest } from '@netsplit/harness';
import { gradeSubmission } from '../../grade/grade.ts';
import { GradingYielded } from '../../grade/test-runner.ts';
import type { Story } from '../../grade/story.ts';
import { loadRoundTests } from '../round-tests.ts';
import type { GradingOrder, Order, Report, RoundOrder } from './messages.ts';

/** Stories use the seed of the students' own tests, because the seeds of a round are secret while it lasts. */
const STORY_SEED = 1;
/** Smaller limits than for a single submission, because a class has hundreds. */
const STORY_CPU_MS = 15_000;
const STORY_CHARACTERS = 2 * 1024 * 1024;

let round: RoundOrder | undefined;
let tests: ReadonlyMap<string, LabTest> = new Map();

async function begin(order: RoundOrder): Promise<Report> {
  round = order;
  // Set late, so that the compiler of this program keeps its cache in the usual folder.
  process.env['TMPDIR'] = order.folder;
  tests = await loadRoundTests(order.labDir, order.hiddenModule);
  return { kind: 'ready' };
}

async function grade({ submission, tests: asked, yieldsAfterMs }: GradingOrder): Promise<Report> {
  if (round === undefined) throw new Error('no round was begun');
  const { lab, labDir, seeds, runs, host, stories: most, hiddenIds, workTitles } = round;
  const ids = round.tests.filter((id) => asked === undefined || asked.includes(id));
  const chosen = ids.map((id) => {
    const test = tests.get(id);
    if (test === undefined) throw new Error(`the course here has no test ${id} of ${lab}`);
    return test;
  });
  const stories: Story[] = [];
  const graded = await gradeSubmission({
    submission,
    lab,
    labDir,
    tests: chosen,
    seeds,
    runs,
    host,
    languages: round.languages,
    yieldsAfterMs,
    ...(most === 0
      ? {}
      : {
          stories: {
            most,
            seed: STORY_SEED,
            cpuMs: STORY_CPU_MS,
            traceCharacters: STORY_CHARACTERS,
            isHidden: ({ id }) => hiddenIds.includes(id),
            cite: ({ work, section }) => `${workTitles[work] ?? work}, ${section}`,
            onStory: (story) => stories.push(story),
          },
        }),
  });
  return { kind: 'graded', verdicts: graded.verdicts, stories };
}

function answer(order: Order): Promise<Report> {
  return order.kind === 'round' ? begin(order.round) : grade(order.grading);
}

process.on('message', (order: Order) => {
  answer(order)
    .catch((error: unknown): Report => {
      if (error instanceof GradingYielded) return { kind: 'yielded' };
      const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
      return { kind: 'trouble', message };
    })
    .then((report) => process.send?.(report))
    .catch(() => process.exit(1));
});
// The parent ends this process; these signals also reach it from the terminal.
process.on('SIGINT', () => {});
process.on('disconnect', () => process.exit(0));
