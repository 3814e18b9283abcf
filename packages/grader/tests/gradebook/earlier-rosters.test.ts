// A round remembers the lines of its rosters. A hand-in may follow them only to the same person.

import { expect, it } from 'vitest';
import type { Student } from '../../src/gradebook/roster.ts';
import { book, handIn } from './a-class.ts';

function ownersOf(name: string, roster: Student[], earlier: Student[]): string[] {
  const { students } = book({ handIns: [handIn(name)], roster, seen: [...earlier, ...roster] });
  return students.filter(({ attempts }) => attempts.length > 0).map(({ student }) => student.id);
}

it('gives no student a name that one who has left had, too', () => {
  const [renamed, left] = [
    { id: 'a', name: 'Kim Lee' },
    { id: 'b', name: 'Kim Lee' },
  ];
  const roster = [{ id: 'a', name: 'Kim Park' }];
  expect(ownersOf('Kim Lee', roster, [renamed])).toEqual(['a']);
  expect(ownersOf('Kim Lee', roster, [renamed, left])).toEqual([]);
});

it('takes an id for a student number only if its roster had no such numbers', () => {
  const roster = [{ id: 'ada', name: 'Ada King', sisId: '7' }];
  expect(ownersOf('Kim Lee', roster, [{ id: '7', name: 'Kim Lee' }])).toEqual(['ada']);
  expect(ownersOf('Kim Lee', roster, [{ id: '7', name: 'Kim Lee', sisId: '8' }])).toEqual([]);
});
