import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkAudit, ClassStore, openEmbedded, type StudentVerdict } from '@netsplit/grader';
import { essence, LAB, leftBehind, makeDesk, readVerdicts, ROUND } from './a-class.ts';
import { Command, type Ended, leftRunning, run } from './command.ts';

let desk: string;
/** The class's verdicts without an interruption. */
let undisturbed: readonly StudentVerdict[];
let first: Ended;

const args = (out: string, ...more: readonly string[]): readonly string[] => [
  'grade',
  'class',
  '--out',
  out,
  ...ROUND,
  '--jobs',
  '2',
  ...more,
];

beforeAll(async () => {
  // Of one that never ends, endless-loop.test.ts tells.
  desk = makeDesk({ honest: 2 });
  first = await run(args('undisturbed'), desk);
  undisturbed = readVerdicts(join(desk, 'undisturbed'));
});

afterAll(() => rmSync(desk, { recursive: true, force: true }));

const of = (student: string): readonly string[] =>
  undisturbed
    .filter((verdict) => verdict.student === student)
    .map(({ status, why }) => why ?? status);

describe('a class', () => {
  test('is graded completely, whatever it contains', async () => {
    expect(first, first.output).toMatchObject({ code: 0 });
    expect(of('honest-1')).toEqual(['passed', 'passed', 'passed']);
    expect(of('twin-of-1')).toEqual(['passed', 'passed', 'passed']);
    expect(of('zipped')).toEqual(['passed', 'passed', 'passed']);
    expect(of('tarred')).toEqual(['passed', 'passed', 'passed']);
    expect(of('starter')).not.toContain('passed');
    expect(of('empty')).toEqual(['refused', 'refused', 'refused']);
    expect(of('no-archive')).toEqual(['refused', 'refused', 'refused']);
    expect(of('does-not-compile')).toEqual(['not-loaded', 'not-loaded', 'not-loaded']);
    expect(await leftRunning()).toEqual([]);
    expect(leftBehind(desk)).toEqual([]);
  });

  test('gives each student stories of failures, except for hidden tests', () => {
    const own = join(desk, 'undisturbed', 'reports', 'students', 'starter');
    const stories = readdirSync(own).filter((name) => name.startsWith('story-'));
    expect(stories).toContain('story-A1.html');
    expect(stories).toContain('story-A1.trace.ndjson');
    expect(stories.join()).not.toMatch(/story-(?!A)/);
    expect(readFileSync(join(own, 'report.html'), 'utf8')).toContain('href="story-A1.html"');
  });

  test('cites the reading of a story by its title', () => {
    const page = readFileSync(
      join(desk, 'undisturbed/reports/students/starter/report.html'),
      'utf8',
    );
    expect(page).toMatch(/To read +[A-Z]/);
    expect(page).not.toMatch(/To read +[a-z]/);
  });

  test('keeps its verdicts when the command runs again', async () => {
    const { code, output, stdout, stderr } = await run(args('undisturbed', '--json'), desk);
    expect(code, output).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ isWhole: true, errors: [] });
    const kinds = new Set(eventsIn(stderr).map(({ event }) => event));
    expect([...kinds].toSorted()).toEqual(['progress', 'refused', 'taken-in']);
    expect(readVerdicts(join(desk, 'undisturbed'))).toEqual(undisturbed);
  });

  test('says why an unreadable hand-in cannot be regraded', async () => {
    const { output } = await run(['grade', 'regrade', 'empty', '--out', 'undisturbed'], desk);
    expect(output).toContain('The hand-in of empty could not be read, so it has no code to grade.');
  });

  test('can regrade one student with identical verdicts', async () => {
    const again = await run(
      ['grade', 'regrade', 'zipped', '--out', 'undisturbed', '--tests', 'A2', '--json'],
      desk,
    );
    expect(again.code, again.output).toBe(0);
    expect(JSON.parse(again.stdout)).toMatchObject({ differences: [] });
    const students = ['zipped'];
    expect(eventsIn(again.stderr).slice(1)).toMatchObject([
      { event: 'began', students, running: 1 },
      { event: 'graded', students, passed: 1, tests: 1, running: 0, msLeft: 0 },
    ]);
  });
});

/** What a command has said, and how often, when it is killed; and then a moment later. A slow machine is killed at the same places. */
type Moment = readonly [line: RegExp, times: number];
const EARLY: readonly Moment[] = [
  [/./, 0],
  [/^Round /, 1],
  [/^not taken/, 1],
];
const LATE: readonly Moment[] = [
  [/./, 0],
  [/^Round /, 1],
  [/^graded/, 1],
];

test('a class that is killed, stopped and killed again loses nothing, and repeats only what was under way', async () => {
  const seed = Number(process.env['NETSPLIT_KILL_SEED'] ?? 1);
  console.log(`Moments of the kills: NETSPLIT_KILL_SEED=${seed}`);
  const draw = drawFrom(seed);
  let kills = 0;
  const killAt = async (moments: readonly Moment[]): Promise<void> => {
    const command = new Command(args('killed'), desk);
    const [line, times] = draw.of(moments);
    await command.said(line, times);
    await pause(draw.upTo(1200));
    // A kill may come too late, when all is done.
    if (!command.isOver) kills += 1;
    command.signal('SIGKILL');
    await command.ended;
    expect(await leftRunning()).toEqual([]);
  };

  await killAt(EARLY);

  const command = new Command(args('killed'), desk);
  await command.said(/^graded/);
  command.signal('SIGINT');
  const stopped = await command.ended;
  expect(stopped.code, stopped.output).toBe(130);
  expect(stopped.output).toContain('The same command goes on from here');
  expect(await leftRunning()).toEqual([]);
  expect(leftBehind(desk)).toEqual([]);

  await killAt(LATE);
  expect(kills).toBeGreaterThan(0);

  const resume = `grade --resume --lab ${LAB} --out killed --jobs 2`;
  const resumed = await run(resume.split(' '), desk);
  expect(resumed.code, resumed.output).toBe(0);
  // Nobody handed in anew, and all are known by their names.
  expect(resumed.output).not.toMatch(/^graded +[0-9a-f]{12}:/m);
  expect(essence(readVerdicts(join(desk, 'killed')))).toEqual(essence(undisturbed));
  expect(leftBehind(desk)).toEqual([]);
  await expectOnce(join(desk, 'killed'), kills + 1);
});

/** Parses the progress events on stderr: a JSON object on each line. */
function eventsIn(stderr: string): readonly { readonly event: string }[] {
  return stderr
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { readonly event: string });
}

/** Each submission has one set of verdicts, from one attempt; of the others no more than were under way at an interruption. */
async function expectOnce(out: string, interruptions: number): Promise<void> {
  const database = await openEmbedded(join(out, 'database'));
  try {
    await ClassStore.open(database);
    const attempts = await database.query(
      `select grading, count(*) filter (where ended = 'graded')::integer as graded
       from netsplit.attempt group by grading`,
    );
    expect(attempts.map(({ graded }) => graded)).toEqual(attempts.map(() => 1));
    const others = await database.query(
      `select ended, detail from netsplit.attempt where ended is distinct from 'graded' order by id`,
    );
    expect(others.filter(({ ended }) => ended !== 'stopped' && ended !== 'lost')).toEqual([]);
    expect(others.length, JSON.stringify(others)).toBeLessThanOrEqual(2 * interruptions);
    const [count] = await database.query(
      `select (select count(*) from netsplit.verdict)::integer as verdicts,
         (select count(*) from netsplit.grading)::integer as gradings`,
    );
    expect(count?.['verdicts']).toBe(3 * Number(count?.['gradings']));
    expect((await checkAudit(database)).problems).toEqual([]);
  } finally {
    await database.close();
  }
}

/** Moments that a seed decides. */
function drawFrom(seed: number) {
  let state = seed;
  const next = (below: number): number => {
    // Park and Miller's: what is drawn here has to be repeatable, and nothing else.
    state = (state * 48_271 + 1) % 2_147_483_647;
    return state % below;
  };
  return {
    upTo: (most: number) => next(most + 1),
    of: <Item>(items: readonly Item[]): Item => items[next(items.length)] as Item,
  };
}
