import { expect, test } from 'vitest';
import { followUps } from '../../src/report/follow-up.ts';
import { book, decision, handIn, round, verdict, verdicts } from '../gradebook/a-class.ts';

function whyIfAllFail(why: 'not-loaded' | 'threw', messageOf: (test: string) => string) {
  const failed = round.tests.map(({ id }) =>
    verdict('hash-of-ada', id, { status: 'failed', why, message: messageOf(id) }),
  );
  return followUps(book({ handIns: [handIn('ada')], verdicts: failed }))[0]?.why;
}

test.for([
  [
    'Go',
    '# lab\n./node.go:7:2: undefined: n\n./node.go:9:2: undefined: m',
    './node.go:7:2: undefined: n',
  ],
  [
    'Rust',
    'warning: unused\n --> node.rs:1:1\nerror[E0425]: cannot find value\n --> node.rs:3:5',
    'node.rs:3: error[E0425]: cannot find value',
  ],
  [
    'Python',
    '*** Error compiling\n  File "node.py", line 1\nSyntaxError: invalid syntax',
    'node.py:1: SyntaxError: invalid syntax',
  ],
  ['a build of Go', 'go: cannot find main module', 'go: cannot find main module'],
])('follow-up.csv has the first error of %s', ([, output, cause]) => {
  expect(whyIfAllFail('not-loaded', () => `The program does not compile:\n${output}`)).toBe(
    `The program does not compile: ${cause} (0 points)`,
  );
});

test('follow-up.csv has the error with which a program ended at its start', () => {
  const message = `The program ended at its start.\nTraceback:\n  File "node.py", line 6\nModuleNotFoundError: No module named 'session'`;
  expect(whyIfAllFail('not-loaded', () => message)).toContain(
    "node.py:6: ModuleNotFoundError: No module named 'session'",
  );
});

test('follow-up.csv places an error of Python’s library in the student’s own file', () => {
  const message = `The program ended at its start.
  File "/program/node.py", line 2, in <module>
  File "/usr/lib/python3.13/json/decoder.py", line 363, in raw_decode
json.decoder.JSONDecodeError: Expecting value`;
  expect(whyIfAllFail('not-loaded', () => message)).toContain(
    'node.py:2: json.decoder.JSONDecodeError',
  );
});

test('follow-up.csv suspects the starter unless all tests fail by one error', () => {
  expect(whyIfAllFail('threw', () => 'Your OnStart failed with an error.')).toBe(
    'no test passes: all say "Your OnStart failed with an error." (0 points)',
  );
  expect(whyIfAllFail('threw', (id) => `${id} failed.`)).toContain('this may be the starter');
});

test('follow-up.csv names a hidden test that threw an error, until the staff have decided', () => {
  const threw = verdicts('hash-of-ada', ['A1', 'C1'], { why: 'test-error' });
  const graded = { handIns: [handIn('ada')], verdicts: threw };
  expect(followUps(book(graded))[0]?.why).toMatch(/^the hidden test C1 threw an error/);
  for (const made of [
    { kind: 'void', test: 'C1' },
    { kind: 'override', student: 'ada', test: 'C1', data: { points: 1 } },
    { kind: 'override', student: 'ada', data: { points: 6 } },
  ] as const)
    expect(followUps(book({ ...graded, decisions: [decision(1, made)] }))).toEqual([]);
});

test('follow-up.csv names a first hand-in that an override of the score hides', () => {
  const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points: 0 } })];
  const made = book({ handIns: [handIn('ada')], verdicts: verdicts('hash-of-ada'), decisions });
  expect(followUps(made)[0]?.why).toBe('an override sets 0 points, and the hand-in earns 6');
});

test.each([
  ['new', ['hand-in 2 has other code, and came after the last day']],
  ['old', []],
])('follow-up.csv judges %s code that follows after the last day', (submission, reasons) => {
  const made = book({
    handIns: [
      handIn('ada', { submission: 'old', handedInAt: '2026-10-01T00:00:00Z' }),
      handIn('ada', { submission, attempt: 2, handedInAt: '2026-10-09T00:00:00Z' }),
    ],
    verdicts: [...verdicts('old', ['B2']), ...verdicts('new')],
    rubric: { dueAt: '2026-10-02T00:00:00Z', closesAfterDays: 1 },
  });
  expect(followUps(made).map(({ why }) => why)).toEqual(reasons);
});

test.each(['nobody', 'w1'])(
  'follow-up.csv says that the file with a missing student’s name was given to %s',
  (belongsTo) => {
    const made = book({
      roster: ['w1', 'w2'].map((id) => ({ id, name: 'Wei Wang' })),
      handIns: [handIn('Wei Wang', { belongsTo })],
      verdicts: verdicts('hash-of-Wei Wang'),
    });
    expect(followUps(made).at(-1)).toMatchObject({
      student: { id: 'w2' },
      why: `handed in nothing: 0 points; Wei Wang.zip fits their name, but whose.csv gives it to ${belongsTo}`,
    });
  },
);

test('follow-up.csv names an override above the points of the round', () => {
  const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points: 80 } })];
  const made = book({ handIns: [handIn('ada')], verdicts: verdicts('hash-of-ada'), decisions });
  expect(followUps(made)[0]?.why).toBe('an override gives 80 of 6 points');
});

test('follow-up.csv does not say that an unreadable late hand-in has other code', () => {
  const made = book({
    handIns: [
      handIn('ada', { handedInAt: '2026-10-01T00:00:00Z' }),
      handIn('ada', { attempt: 2, submission: '', handedInAt: '2026-10-20T00:00:00Z' }),
    ],
    verdicts: verdicts('hash-of-ada'),
    rubric: { dueAt: '2026-10-05T00:00:00Z', closesAfterDays: 1 },
  });
  expect(followUps(made)[0]?.why).toBe('hand-in 2 could not be read, and came after the last day');
});

test('follow-up.csv does not blame an override for extra credit', () => {
  const made = book({
    handIns: [handIn('ada')],
    verdicts: verdicts('hash-of-ada', ['A1']),
    decisions: [decision(1, { kind: 'override', student: 'ada', test: 'A1', data: { points: 1 } })],
    rubric: { tests: { C1: { points: 1, extraCredit: true } } },
  });
  expect(made.students[0]).toMatchObject({ points: 6, worth: 5 });
  expect(followUps(made)).toEqual([]);
});

test('follow-up.csv says "1 point"', () => {
  const decisions = [decision(1, { kind: 'override', student: 'ada', data: { points: 1 } })];
  const all = book({ handIns: [handIn('ada')], verdicts: verdicts('hash-of-ada'), decisions });
  expect(followUps(all)[0]?.why).toBe('an override sets 1 point, and the hand-in earns 6');
});
