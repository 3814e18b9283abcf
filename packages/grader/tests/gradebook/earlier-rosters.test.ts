// A round remembers the lines of its rosters. A hand-in may follow them only to the same person.

import { expect, it } from 'vitest';
import { claimsTo } from '../../src/gradebook/claims.ts';
import { reusedIdWarnings } from '../../src/gradebook/reused-ids.ts';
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

it('tells namesakes apart by the numbers of an earlier worksheet of Moodle', () => {
  const worksheet = (first: number): Student[] =>
    ['a', 'b'].map((id, at) => ({ id, name: 'Wei Wang', moodleParticipant: String(first + at) }));
  const handIns = ['72', '73'].map((moodleParticipant) =>
    handIn(`Wei Wang_${moodleParticipant}`, { who: { name: 'Wei Wang', moodleParticipant } }),
  );
  const roster = worksheet(82);
  const { students } = book({ handIns, roster, seen: [...worksheet(72), ...roster] });
  expect(students.map(({ attempt }) => attempt?.handIn)).toMatchObject(handIns);
});

it('takes no namesake with another number on Canvas for a student who has left', () => {
  const [left, stays] = [
    { id: 'a', name: 'Wei Wang', canvasId: '103' },
    { id: 'b', name: 'Wei Wang', canvasId: '104' },
  ];
  const file = handIn('wangwei_103', { who: { name: 'wangwei', canvasId: '103' } });
  expect(claimsTo(left, [stays], [left, stays]).namesakesOf(file)).toEqual([]);
});

it('accepts the username on Blackboard that a student had before', () => {
  const before = { id: '1004', name: 'Grace Murray', login: 'gmurray' };
  const roster = [
    { id: '1004', name: 'Grace Hopper', login: 'ghopper' },
    { id: '1005', name: 'Jim Gray', login: 'jgray' },
  ];
  const handIns = ['gmurray', 'jgray'].map((name) =>
    handIn(name, { who: {}, localTime: '2026-10-05T12:00:00' }),
  );
  expect(book({ handIns, roster, seen: [before, ...roster] }).unclaimed).toEqual([]);
});

it('warns if whose.csv gives several files under a reused id to one student', () => {
  const [before, today] = [
    { id: '1', name: 'Grace Hopper', email: 'g@u.example' },
    { id: '1', name: 'Jim Gray', email: 'j@u.example' },
  ];
  const [roster, seen] = [[today, { ...before, id: '2' }], [before]];
  const handIns = [1, 2].map((attempt) => handIn('1', { attempt, belongsTo: 'g@u.example' }));
  const warningsOf = (count: number) =>
    reusedIdWarnings(book({ handIns: handIns.slice(0, count), roster, seen }), seen);
  expect(warningsOf(1)).toEqual([]);
  expect(warningsOf(2)).toEqual([expect.stringContaining('all 2 hand-ins named 1 to g@u.example')]);
});
