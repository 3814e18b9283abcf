import { fromBufferPromise } from 'yauzl';
import { describe, expect, it } from 'vitest';
import type { Decision, HandIn } from '../../src/class/records.ts';
import type { Gradebook } from '../../src/gradebook/gradebook.ts';
import { receivedOf } from '../../src/gradebook/received.ts';
import type { Student } from '../../src/gradebook/roster.ts';
import type { RubricInput } from '../../src/gradebook/rubric.ts';
import { variantProblem } from '../../src/intake/variant.ts';
import { canvasCsv } from '../../src/report/canvas.ts';
import { classroomResult } from '../../src/report/classroom.ts';
import { followUpCsv, followUps } from '../../src/report/follow-up.ts';
import { moodleFeedback } from '../../src/report/moodle-feedback.ts';
import { moodleCsv } from '../../src/report/moodle.ts';
import { book, decision, handIn, round, verdicts, VISIBLE } from '../gradebook/a-class.ts';
import { enrolledOf, importToCanvas, importToMoodle } from './importers.ts';

const ada: Student = {
  id: 'ada',
  name: 'Ada',
  email: 'ada@uni.example',
  canvasId: '11',
  moodleParticipant: '900',
};
const bob: Student = { id: 'bob', name: 'Bob', email: 'bob@uni.example', canvasId: '12' };
const eve: Student = { id: 'eve', name: 'Eve', email: 'eve@uni.example', canvasId: '13' };

interface Given {
  readonly roster?: readonly Student[];
  readonly handIns?: readonly HandIn[];
  readonly rubric?: Partial<RubricInput>;
  readonly comment?: string;
}

/** Ada and Bob pass all tests; Eve handed in nothing. */
function aClass({ roster = [ada, bob, eve], handIns = [], rubric, comment }: Given = {}) {
  return book({
    roster,
    handIns: [handIn('ada'), handIn('bob'), ...handIns],
    verdicts: [...verdicts('hash-of-ada', ['B2']), ...verdicts('hash-of-bob')],
    ...(rubric === undefined ? {} : { rubric }),
    decisions:
      comment === undefined
        ? []
        : [decision(1, { kind: 'comment', student: 'ada', data: { text: comment } })],
  });
}

const inCanvas = (all: Gradebook): object =>
  Object.fromEntries(
    importToCanvas(canvasCsv(all), enrolledOf(all.students.map((one) => one.student))),
  );
const inMoodle = (all: Gradebook) =>
  importToMoodle(
    moodleCsv(all),
    enrolledOf(all.students.map((one) => one.student)),
    'Email address',
  );

const blank = { nothingHandedIn: 'blank' } as const;
/** A file that may be Eve's. */
const strange = handIn('final version');

describe('an import into Canvas', () => {
  it('gives 0 for nothing handed in, unless the rubric leaves it blank', () => {
    expect(inCanvas(aClass())).toEqual({ Ada: 5, Bob: 6, Eve: 0 });
    expect(inCanvas(aClass({ rubric: blank }))).toEqual({ Ada: 5, Bob: 6 });
  });

  it('leaves out a student whose hand-in may be among the unmatched ones', () => {
    expect(inCanvas(aClass({ handIns: [strange] }))).toEqual({ Ada: 5, Bob: 6 });
  });

  it('deletes no grade while tests wait for a verdict', () => {
    expect(inCanvas(aClass({ handIns: [handIn('eve')] }))).toEqual({ Ada: 5, Bob: 6 });
  });

  it('has a score that was set by hand, also if nothing was handed in', () => {
    const all = book({
      roster: [eve],
      decisions: [decision(1, { kind: 'override', student: 'eve', data: { points: 3 } })],
      rubric: blank,
    });
    expect(inCanvas(all)).toEqual({ Eve: 3 });
  });
});

describe('an import into Moodle', () => {
  it('finds students by the column that most of them have, and lists the others', () => {
    const nameless: Student = { id: 'eve', name: 'Eve', moodleId: '0042' };
    const all = aClass({ roster: [ada, bob, nameless] });
    expect(Object.fromEntries(inMoodle(all).grades)).toEqual({ Ada: 5, Bob: 6 });
    expect(moodleCsv(all)).not.toContain('ID number');
    expect(followUps(all).find(({ student }) => student.id === 'eve')?.why).toContain(
      'not in moodle.csv: the roster has no email address',
    );
  });

  it('offers the roster’s own ids as ID numbers, if the roster has no others', () => {
    const enrolled = enrolledOf([ada, bob, eve].map((one) => ({ ...one, moodleId: one.id })));
    const { grades } = importToMoodle(moodleCsv(aClass()), enrolled, 'ID number');
    expect(Object.fromEntries(grades)).toEqual({ Ada: 5, Bob: 6, Eve: 0 });
  });

  it('finds every student by each of its columns', () => {
    const roster = [ada, bob, eve].map((one, at) => ({
      ...one,
      moodleId: `00${at}`,
      login: one.id,
    }));
    const all = aClass({ roster });
    for (const key of ['ID number', 'Username', 'Email address'] as const) {
      const { grades } = importToMoodle(moodleCsv(all), enrolledOf(roster), key);
      expect(Object.fromEntries(grades)).toEqual({ Ada: 5, Bob: 6, Eve: 0 });
    }
  });

  it('leaves out two students with the same address, which Moodle cannot tell apart', () => {
    const all = aClass({ roster: [ada, bob, { ...eve, email: 'BOB@uni.example' }] });
    expect(Object.fromEntries(inMoodle(all).grades)).toEqual({ Ada: 5 });
  });

  it.each(['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', "'quoted'"])(
    'keeps the comment %j as text, with no apostrophe before it',
    (comment) => {
      const feedback = inMoodle(aClass({ comment })).feedback.get('Ada') ?? '';
      expect(feedback).toMatch(/^5 of 6 points\n/);
      expect(feedback).toContain(`\n${comment.trim()}\n`);
    },
  );

  it('shows "<b>" in a comment as it was typed: Moodle reads feedback as HTML', () => {
    const { feedback } = inMoodle(aClass({ comment: 'a <b> & c' }));
    expect(feedback.get('Ada')).toContain('a &lt;b&gt; &amp; c');
  });
});

describe('feedback files for Moodle', () => {
  const names = async (all: Gradebook): Promise<readonly string[]> => {
    const archive = await moodleFeedback(all);
    if (archive === undefined) return [];
    const zip = await fromBufferPromise(archive);
    const found: string[] = [];
    for await (const entry of zip.eachEntry()) found.push(String(entry.fileName));
    return found;
  };

  it('are named as Moodle names the hand-ins of its download', async () => {
    const roster = [{ ...ada, name: 'Ada_M./Lovelace' }, { ...bob, name: 'Bob' }, eve];
    const who = { moodleParticipant: '901', name: 'Bob' };
    const all = book({
      roster,
      handIns: [handIn('ada'), handIn('bob', { who })],
      verdicts: [...verdicts('hash-of-ada'), ...verdicts('hash-of-bob')],
    });
    expect(await names(all)).toEqual([
      'Ada M. Lovelace_900_assignsubmission_file_report.html',
      'Bob_901_assignsubmission_file_report.html',
    ]);
  });

  it('do not begin with a dot, because Moodle skips hidden files', async () => {
    expect(await names(aClass({ roster: [{ ...ada, name: '. Sukarno' }, bob] }))).toEqual([
      'Sukarno_900_assignsubmission_file_report.html',
    ]);
  });

  it('go to single students if a group on the roster has the name of its member', async () => {
    const handIns = [handIn('Ada_900', { who: { name: 'Ada', moodleParticipant: '900' } })];
    const roster = [
      { ...ada, group: 'Ada' },
      { ...bob, moodleParticipant: '901' },
    ];
    expect(
      await names(book({ roster, handIns, verdicts: verdicts('hash-of-Ada_900') })),
    ).toHaveLength(2);
  });

  describe('of an assignment for groups', () => {
    const ofGroup = (decisions: readonly Decision[] = []): Gradebook =>
      book({
        roster: [
          { ...ada, group: 'Team_3' },
          { ...bob, group: 'Team_3' },
          { ...eve, group: 'Team_4', moodleParticipant: '17' },
        ],
        handIns: [handIn('Team 3_17', { who: { name: 'Team 3', moodleParticipant: '17' } })],
        verdicts: verdicts('hash-of-Team 3_17'),
        decisions,
      });

    it('have the numbers of the groups, because Moodle takes every number for one', async () => {
      expect(await names(ofGroup())).toEqual(['Team 3_17_assignsubmission_file_report.html']);
      expect(followUps(ofGroup()).map(({ student }) => student.id)).toEqual(['eve']);
    });

    it.each([
      decision(1, { kind: 'comment', student: 'ada', data: { text: 'Come and see me.' } }),
      decision(1, { kind: 'override', student: 'bob', data: { points: 2 } }),
    ])('do not show one member’s $kind to the others', async (one) => {
      expect(await names(ofGroup([one]))).toEqual([]);
      const left = followUps(ofGroup([one])).filter(({ why }) => why.includes('reports differ'));
      expect(left.map(({ student }) => student.id)).toEqual(['ada', 'bob']);
    });
  });

  it('are not written if no student has a Moodle number', async () => {
    expect(await names(aClass({ roster: [bob, eve] }))).toEqual([]);
  });
});

describe('the list of students to write to', () => {
  it('names each with an address and the reason', () => {
    const unread = handIn('eve', { submission: '', problem: 'This is a RAR archive.' });
    expect(followUpCsv(aClass())).toContain('eve,Eve,eve@uni.example,,handed in nothing: 0 points');
    expect(followUpCsv(aClass({ rubric: blank }))).toContain('handed in nothing: no score');
    expect(followUpCsv(aClass({ handIns: [unread] }))).toContain('This is a RAR archive.');
    expect(followUpCsv(aClass({ handIns: [strange] }))).toContain(
      'a file that may be theirs waits in whose.csv: no score',
    );
  });
});

describe('a hand-in that does not count', () => {
  const reasons = (all: Gradebook) => followUps(all).map(({ why }) => why);
  const graded = { roster: [ada], verdicts: verdicts('hash-of-ada', ['B2']) };

  it('is followed up and explained if it is the latest, and cannot be read', () => {
    const damaged = handIn('ada', { attempt: 2, submission: '', problem: 'It is damaged.' });
    const all = book({ ...graded, handIns: [handIn('ada'), damaged] });
    expect(reasons(all)).toEqual(['an earlier hand-in counts. It is damaged. (5 points)']);
    expect(all.students[0]?.lines.map(({ text }) => text)).toContain(
      'Hand-in 2 was not graded. It is damaged.',
    );
  });

  it('is followed up if it is the only one, and came after the last day', () => {
    const all = book({
      ...graded,
      handIns: [handIn('ada', { handedInAt: '2026-10-09T00:00:00Z' })],
      rubric: { dueAt: '2026-10-01T00:00:00Z', closesAfterDays: 1 },
    });
    expect(reasons(all)).toEqual(['handed in after the last day: 0 points']);
  });

  it('holds the score back while it may become the best', () => {
    const handIns = [handIn('ada'), handIn('ada', { attempt: 2, submission: 'not graded yet' })];
    expect(inCanvas(book({ ...graded, handIns, rubric: { counts: 'best' } }))).toEqual({});
  });

  it('holds the score back if it is for another variant, until a person sets it', () => {
    const problem = variantProblem({ handout: { variant: 'spring' } }, 'autumn');
    const given = { roster: [ada], handIns: [handIn('ada', { submission: '', problem })] };
    expect(inCanvas(book(given))).toEqual({});
    expect(reasons(book(given))).toEqual([`${problem} (no score)`]);
    const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points: 3 } })];
    expect(Object.values(inCanvas(book({ ...given, decisions })))).toEqual([3]);
  });
});

describe('a test on which the grader failed', () => {
  const failed = verdicts('hash-of-ada', ['B2'], { status: 'error', why: 'machine' });
  const imported = (...decisions: readonly Decision[]): readonly unknown[] =>
    Object.values(
      inCanvas(book({ roster: [ada], handIns: [handIn('ada')], verdicts: failed, decisions })),
    );
  const override = (points: number, test?: string): Decision =>
    decision(1, { kind: 'override', student: 'ada', data: { points }, ...(test && { test }) });

  it('holds the score back while its verdict matters', () => {
    expect(imported()).toEqual([]);
    expect(imported(override(1, 'B1'))).toEqual([]);
  });

  it('does not hold back a score that a person has set', () => {
    expect(imported(override(4))).toEqual([4]);
  });

  it('does not hold the score back if it is void, or has its full points by hand', () => {
    expect(imported(decision(1, { kind: 'void', test: 'B2' }))).toEqual([6]);
    expect(imported(override(1, 'B2'))).toEqual([6]);
  });
});

it('follows up a student whose tests ran out of processor time', () => {
  const all = book({
    roster: [ada],
    handIns: [handIn('ada')],
    verdicts: verdicts('hash-of-ada', ['B2', 'B3'], { status: 'not-run', why: 'budget' }),
  });
  expect(followUps(all)).toMatchObject([
    { why: 'processor time ran out for 2 of the tests: 4 points' },
  ]);
});

it.each(['refused', 'not-loaded'] as const)('follows up a student whose code was %s', (why) => {
  const failed = verdicts('hash-of-ada', [...VISIBLE, 'C1'], { why, message: 'It is Go.\nMore.' });
  const all = book({ roster: [ada], handIns: [handIn('ada')], verdicts: failed });
  expect(followUps(all)).toMatchObject([{ why: 'It is Go. (0 points)' }]);
});

it('follows up a late student whose extra time the rubric cannot apply', () => {
  const reasonsWith = (rubric: Partial<RubricInput>, handedInAt: string) =>
    followUps(
      book({
        roster: [{ ...ada, timeMultiplier: 1.5 }],
        handIns: [handIn('ada', { handedInAt })],
        verdicts: verdicts('hash-of-ada'),
        rubric: { dueAt: '2026-10-20T00:00Z', ...rubric },
      }),
    ).map(({ why }) => why);
  expect(reasonsWith({}, '2026-10-21T00:00Z')).toEqual([
    'counts as late, because a time multiplier needs "opensAt" in the rubric',
  ]);
  expect(reasonsWith({}, '2026-10-19T00:00Z')).toEqual([]);
  expect(reasonsWith({ opensAt: '2026-10-10T00:00Z' }, '2026-10-28T00:00Z')).toEqual([]);
});

it('says once in Moodle’s feedback why the code did not run', () => {
  const message = 'src/index.ts:1:1 does not compile: Unexpected "<<"\n> 1 | <<<<<<< HEAD';
  const failed = verdicts('hash-of-ada', [...VISIBLE, 'C1'], { why: 'not-loaded', message });
  const handIns = [handIn('ada'), handIn('bob', { submission: '', problem: 'It is empty.' })];
  const table = moodleCsv(book({ roster: [ada, bob], handIns, verdicts: failed }));
  expect(table.match(/src\/index.*|It is empty/g)).toEqual([
    'src/index.ts:1:1 does not compile: Unexpected ""&lt;&lt;""',
    'It is empty',
  ]);
});

it('gives the compiler’s first error in Moodle’s feedback', () => {
  const message = 'The program does not compile:\n# lab\n./node.go:3:1: undefined: x';
  const failed = verdicts('hash-of-ada', [...VISIBLE, 'C1'], { why: 'not-loaded', message });
  expect(moodleCsv(book({ roster: [ada], handIns: [handIn('ada')], verdicts: failed }))).toContain(
    'does not compile: ./node.go:3:1: undefined: x',
  );
});

it('does not take two files of one partner for two partners', () => {
  const all = book({
    roster: [ada, bob].map((student) => ({ ...student, group: 'Monday' })),
    handIns: [handIn('ada'), handIn('final', { belongsTo: 'ada' })],
  });
  expect(JSON.stringify(followUps(all))).not.toContain('different code');
});

it('follows up partners who handed in different code', () => {
  const all = aClass({
    roster: [ada, bob].map((student) => ({ ...student, group: 'Monday' })),
    rubric: { counts: 'last' },
  });
  const why = `the group "Monday" has different code from 2 members, and that of ${bob.name} counts for all`;
  expect(followUps(all)).toMatchObject([{ why }, { why }]);
});

it('addresses Moodle’s feedback by the download, if the roster is of another assignment', async () => {
  const handIns = [handIn('Ada_555', { who: { name: 'Ada', moodleParticipant: '555' } })];
  const all = book({ roster: [ada], handIns, verdicts: verdicts('hash-of-Ada_555') });
  expect((await moodleFeedback(all))?.includes('Ada_555_assignsubmission')).toBe(true);
});

it('gives GitHub’s reporter the reason for unloaded code once', () => {
  const failed = verdicts('hash-of-ada', [...VISIBLE, 'C1'], {
    why: 'not-loaded',
    message: 'Typo.',
  });
  const { students, round } = book({ handIns: [handIn('ada')], verdicts: failed });
  expect(
    students.flatMap((grade) => classroomResult(grade, round).match(/Typo/g) ?? []),
  ).toHaveLength(1);
});

describe('a second hand-in', () => {
  const twice = (first: string, second: string) => ({
    roster: [ada],
    handIns: [
      handIn('ada', { submission: first }),
      handIn('ada', { submission: second, attempt: 2, path: 'later' }),
    ],
    verdicts: [
      ...verdicts('good'),
      ...verdicts('bad', [...VISIBLE, 'C1'], { why: 'not-loaded', message: 'Typo.' }),
    ],
  });

  it('is followed up if an override hides it', () => {
    const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points: 4 } })];
    expect(followUps(book({ ...twice('bad', 'good'), decisions }))).toMatchObject([
      { why: 'an override sets 4 points, and the hand-in earns 6' },
    ]);
  });

  it('counts as the best although an override gives both the same points', () => {
    const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points: 4 } })];
    const one = book({ ...twice('bad', 'good'), decisions, rubric: { counts: 'best' } });
    expect(one.students[0]?.attempt?.handIn.submission).toBe('good');
    expect(followUps(one)[0]?.why).toContain('the hand-in earns 6');
  });

  it('is followed up if an override of one test lowers it, as is a void test', () => {
    const half = decision(1, {
      kind: 'override',
      student: 'ada',
      test: 'A1',
      data: { points: 0.5 },
    });
    const why = 'an override of a test leaves 5.5 points, and the hand-in earns 6';
    expect(followUps(book({ ...twice('bad', 'good'), decisions: [half] }))).toMatchObject([
      { why },
    ]);
    const once = { ...twice('bad', 'good'), handIns: [handIn('ada', { submission: 'good' })] };
    const decisions = [half, decision(2, { kind: 'void', test: 'A1' })];
    expect(followUps(book({ ...once, decisions: [half] }))).toEqual([]);
    expect(followUps(book({ ...once, decisions }))).toMatchObject([{ why }]);
  });

  it('that cannot run is listed with the one that it replaces', () => {
    const all = book(twice('good', 'bad'));
    expect(followUps(all)).toMatchObject([
      { why: 'Typo. (0 points; another hand-in would earn 6)' },
    ]);
    expect(receivedOf(all, []).map(({ why }) => why)).toEqual(['it does not count', '']);
  });
});

it('names a student whose code passes no test, as the untouched starter does', () => {
  const none = verdicts(
    'hash-of-ada',
    round.tests.map(({ id }) => id),
  );
  const all = book({ roster: [ada], handIns: [handIn('ada')], verdicts: none });
  expect(followUps(all)).toMatchObject([{ why: expect.stringContaining('the starter') }]);
});

it('does not call a program that fails all tests in one way the starter', () => {
  const message = 'The process with the code sent invalid data and was stopped.';
  const failed = verdicts('hash-of-ada', [...VISIBLE, 'C1'], { why: 'protocol', message });
  const all = book({ roster: [ada], handIns: [handIn('ada')], verdicts: failed });
  expect(followUps(all)).toMatchObject([
    { why: `no test passes: all say "${message}" (0 points)` },
  ]);
});

const LATE_BEST = {
  counts: 'best',
  dueAt: '2026-10-05T00:00:00Z',
  late: { kind: 'days', allowance: 2, percentADayBeyond: 50 },
} as const;
const TWO_DAYS_LATE = '2026-10-06T12:00:00.000Z';

it('follows up a best hand-in that has the time of a later one', () => {
  const listed = { listedTimes: [TWO_DAYS_LATE] };
  const all = book({
    roster: [ada],
    rubric: LATE_BEST,
    handIns: [
      handIn('ada', { submission: 'good', handedInAt: undefined, ...listed }),
      handIn('ada', { submission: 'weak', attempt: 2, handedInAt: TWO_DAYS_LATE }),
    ],
    verdicts: [...verdicts('good'), ...verdicts('weak', ['B2'])],
  });
  expect(followUps(all)[0]?.why).toContain('to this hand-in and to a later one with other code');
});

it('does not say that one hand-in counts for all partners if their late days differ', () => {
  const all = book({
    roster: [ada, { ...bob, lateDaysUsed: 2 }].map((student) => ({ ...student, group: 'Monday' })),
    rubric: LATE_BEST,
    handIns: [
      handIn('ada', { submission: 'weak', handedInAt: '2026-10-04T00:00:00.000Z' }),
      handIn('bob', { submission: 'good', handedInAt: TWO_DAYS_LATE }),
    ],
    verdicts: [...verdicts('good'), ...verdicts('weak', ['B2'])],
  });
  expect(followUps(all).map(({ why }) => /that of .*/.exec(why)?.[0])).toEqual(
    [bob, ada].map(({ name }) => `that of ${name} counts for this student, but not for all`),
  );
});
