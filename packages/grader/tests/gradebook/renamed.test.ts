// A decision keeps the id that its student had then. The roster may come later, or change.

import { expect, test } from 'vitest';
import { forgetPlan } from '../../src/index.ts';
import { book, decision, handIn } from './a-class.ts';

const roster = [
  { id: 's1', name: 'Ada', canvasId: '7', email: 'ada@uni.example', group: 'g' },
  { id: 's2', name: 'Bob', group: 'g' },
];
const handIns = [handIn('lovelace_7', { who: { canvasId: '7', name: 'lovelace' } })];
const overriding = (student: string) => ({
  roster,
  handIns,
  decisions: [decision(1, { kind: 'override', student, data: { points: 4 } })],
});

test.each(['lovelace_7', 'ada@uni.example'])('a decision about %s follows its student', (name) => {
  expect(book(overriding(name)).students.map(({ points }) => points)).toEqual([4, 0]);
  expect(forgetPlan('s1', overriding(name)).decisions).toEqual([1]);
});

test.each(['bob', '7'])('a decision about the former student %s passes to no other', (name) => {
  expect(book(overriding(name)).students.map(({ points }) => points)).toEqual([0, 0]);
});

test.each([
  [true, 0],
  [undefined, 4],
] as const)(
  'if a decision had a roster (%s), the student who is given that hand-in gets %i points',
  (hadRoster, points) => {
    const decisions = [
      decision(1, { kind: 'override', student: 'left', data: { points: 4 }, hadRoster }),
    ];
    const { students } = book({
      roster,
      handIns: [handIn('left', { belongsTo: 's2' })],
      decisions,
    });
    expect(students[1]?.points).toBe(points);
  },
);

test('a decision follows its student’s email, also if a person has named the student of that hand-in', () => {
  const student = 'ada@uni.example';
  const { students } = book({
    roster,
    handIns: [handIn(student, { belongsTo: 's1' })],
    decisions: [decision(1, { kind: 'override', student, data: { points: 4 }, hadRoster: true })],
  });
  expect(students[0]?.points).toBe(4);
});

test.each([
  ['2002', 0, 1],
  ['1001', 4, 0],
])(
  'a student with the name, login and email of a decision, and number %s, gets %i points',
  (sisId, points, stranded) => {
    const line = { id: 'wchen', name: 'Wei Chen', email: 'wchen@uni.example', sisId: '1001' };
    const override = { kind: 'override', student: 'wchen', data: { points: 4 }, line } as const;
    const made = book({
      roster: [{ ...line, sisId }],
      seen: [line],
      handIns: [],
      decisions: [decision(1, { ...override, hadRoster: true })],
    });
    expect(made.students[0]?.points).toBe(points);
    expect(made.stranded).toHaveLength(stranded);
  },
);

const numbered = (id: string, sisId: string) => ({ id, name: id, email: `${id}@u.example`, sisId });

test.each([
  ['one student has another number', ['9001', '01002', '01003'], [0, 1, 1]],
  ['a spreadsheet has dropped a leading zero', ['1001', '01002', '01003'], [1, 1, 1]],
  ['another export numbers all students anew', ['7', '8', '9'], [1, 1, 1]],
])('if %s, the students have %j as numbers and %j hand-ins', (_, numbers, handedIn) => {
  const ids = ['ada', 'bob', 'cy'];
  const { students, unclaimed } = book({
    seen: ids.map((id, at) => numbered(id, `0100${at + 1}`)),
    roster: ids.map((id, at) => numbered(id, numbers[at] ?? '')),
    handIns: ids.map((id) => handIn(id)),
  });
  expect(students.map(({ attempts }) => attempts.length)).toEqual(handedIn);
  expect(unclaimed).toHaveLength(handedIn.filter((count) => count === 0).length);
});
