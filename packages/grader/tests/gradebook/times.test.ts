import { expect, test } from 'vitest';
import { followUps } from '../../src/report/follow-up.ts';
import { reportedTests } from '../../src/report/reported-test.ts';
import { book, handIn, verdicts } from './a-class.ts';

test('each member of a group gives a time to their own hand-in', () => {
  const [early, late] = ['2026-10-01T00:00:00.000Z', '2026-10-09T00:00:00.000Z'];
  const { students } = book({
    roster: ['ada', 'bob'].map((id) => ({ id, name: id, email: `${id}@uni.example`, group: 'g' })),
    handIns: [handIn('ada'), handIn('bob')],
    facts: [
      { name: 'ada@uni.example', handedInAt: late },
      { name: 'bob@uni.example', handedInAt: early },
    ],
  });
  expect(students[0]?.attempts).toMatchObject([
    { handIn: { student: 'bob', handedInAt: early } },
    { handIn: { student: 'ada', handedInAt: late } },
  ]);
});

const [IN_TIME, DUE, LATE] = ['01', '05', '09'].map((day) => `2026-10-${day}T00:00:00.000Z`) as [
  string,
  string,
  string,
];

test.each([
  [
    'a new table makes a punctual hand-in late',
    [handIn('ada', { listedTimes: [IN_TIME] })],
    [{ name: 'ada', handedInAt: LATE }],
    /an earlier table gave this hand-in the time 2026-10-01/,
  ],
  [
    'a hand-in without a time follows a late one',
    [handIn('ada', { listedTimes: [LATE] }), handIn('ada', { attempt: 2 })],
    [],
    /an earlier hand-in was late/,
  ],
  [
    'a mailed hand-in follows one that Canvas marks as late',
    [handIn('ada', { isLate: true }), handIn('ada', { attempt: 2 })],
    [],
    /an earlier hand-in was late/,
  ],
])('the staff is told if %s', (_, handIns, facts, why) => {
  const made = book({ handIns, facts, verdicts: verdicts('hash-of-ada'), rubric: { dueAt: DUE } });
  expect(followUps(made)[0]?.why).toMatch(why);
});

test('a report says why the tests of a hand-in after the last day earn nothing', () => {
  const { students } = book({
    handIns: [handIn('ada', { handedInAt: LATE })],
    verdicts: verdicts('hash-of-ada'),
    rubric: { dueAt: DUE, closesAfterDays: 1 },
  });
  const [first] = students.flatMap((grade) => reportedTests(grade, 'student'));
  expect(first?.message).toContain('after the last day');
});

test('an earlier hand-in of a member keeps its time, whenever the partners handed in', () => {
  const day = (number: number) => `2026-10-0${number}T00:00:00.000Z`;
  const { students } = book({
    roster: ['ada', 'bob', 'cem'].map((id) => ({ id, name: id, group: 'g' })),
    handIns: [
      handIn('cem', { handedInAt: day(4) }),
      handIn('ada', { listedTimes: [day(2)] }),
      handIn('bob', { handedInAt: day(1) }),
      handIn('ada', { attempt: 2, handedInAt: day(3) }),
    ],
    rubric: { counts: 'last' },
  });
  expect(students[0]?.attempt?.handIn.student).toBe('cem');
});

test('follow-up.csv names an extension that ends before the due date', () => {
  const made = book({
    roster: [{ id: 'ada', name: 'Ada', extension: { kind: 'until', at: IN_TIME } }],
    handIns: [handIn('ada', { handedInAt: LATE })],
    verdicts: verdicts('hash-of-ada'),
    rubric: { dueAt: DUE },
  });
  expect(followUps(made)[0]?.why).toMatch(/extension .* ends before the due date/);
});

test('an early extension is no doubt if the hand-in that counts is in time', () => {
  const made = book({
    roster: [{ id: 'ada', name: 'Ada', extension: { kind: 'until', at: IN_TIME } }],
    handIns: [
      handIn('ada', { handedInAt: IN_TIME }),
      handIn('ada', { attempt: 2, handedInAt: LATE }),
    ],
    verdicts: verdicts('hash-of-ada'),
    rubric: { dueAt: DUE, counts: 'best' },
  });
  expect(
    followUps(made)
      .map(({ why }) => why)
      .join(),
  ).not.toContain('counts as late');
});
