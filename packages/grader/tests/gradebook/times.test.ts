import { expect, test } from 'vitest';
import { book, handIn } from './a-class.ts';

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
