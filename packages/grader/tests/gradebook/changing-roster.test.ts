// A roster's ids are its row numbers, and it is edited at random. No hand-in and no decision may reach another student.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  attribute,
  type Decision,
  forgetPlan,
  type Student,
  withCurrentIds,
} from '../../src/index.ts';
import { handIn } from './a-class.ts';

/** `person` tells the test whom a line is about. */
const FIRST = ['Ada King', 'Bob Marsh', 'Cem Yildiz', 'Di Prince', 'Wei Chen', 'Wei Chen'].map(
  (name, person) => ({ id: String(person + 1), person, name, email: `p${person}@u.example` }),
);
const personOf = (line?: Student) => (line as (typeof FIRST)[number] | undefined)?.person;

/** Each student of the first roster has handed in under their email, and has a comment. */
const handIns = FIRST.map(({ email }) => handIn(email));
const decisions = FIRST.map((line): Decision => ({
  id: line.person,
  kind: 'comment',
  student: line.id,
  hadRoster: true,
  line,
  by: 'staff',
  why: '',
  at: '2026-10-02T00:00:00.000Z',
}));

const edit = fc.record({
  kind: fc.constantFrom('leave', 'join', 'move', 'rename', 'new email'),
  row: fc.nat(5),
  to: fc.nat(5),
});

const editedClass = fc.array(edit, { maxLength: 5 }).map((edits) => {
  let roster = FIRST;
  const seen = [...FIRST];
  for (const [step, { kind, row, to }] of edits.entries()) {
    const [rows, at] = [[...roster], row % roster.length];
    const [name, email] = [`Given${step} Family${step}`, `new${step}@u.example`];
    const own = rows.splice(at, 1);
    const edited = {
      leave: [],
      join: [{ id: '', person: 100 + step, name, email }, ...own],
      move: own,
      rename: own.map((one) => ({ ...one, name })),
      // Only the email tells namesakes apart.
      'new email': own.map((one) => (one.name === 'Wei Chen' ? one : { ...one, email })),
    }[kind];
    rows.splice(kind === 'move' ? to : at, 0, ...edited);
    roster = rows.map((one, place) => ({ ...one, id: String(place + 1) }));
    seen.push(...roster);
  }
  return { roster, seen };
});

const RUNS = { seed: 1, numRuns: 500 };

it('gives a hand-in to its own student, or lets it wait', () => {
  fc.assert(
    fc.property(editedClass, ({ roster, seen }) => {
      for (const { members, handIns: theirs } of attribute(handIns, roster, seen).parties) {
        const own = handIns.filter((_, at) => at === personOf(members[0]));
        const mustFind = own.some(({ student }) => student === members[0]?.email);
        expect(theirs).toEqual(mustFind || theirs.length > 0 ? own : []);
      }
    }),
    RUNS,
  );
});

it('gives a decision to its own student, or to nobody', () => {
  fc.assert(
    fc.property(editedClass, ({ roster, seen }) => {
      for (const { line, student } of withCurrentIds(decisions, handIns, roster, seen).decisions) {
        const gets = personOf(roster.find(({ id }) => id === student));
        const mustFind = roster.some(
          ({ name, email }) => name === line?.name && email === line.email,
        );
        expect(gets).toBe(mustFind || gets !== undefined ? personOf(line) : undefined);
      }
    }),
    RUNS,
  );
});

it('forgets no hand-in and no line of another student', () => {
  fc.assert(
    fc.property(editedClass, ({ roster, seen }) => {
      for (const { id, person, name } of roster) {
        const plan = forgetPlan(id, { handIns, decisions, roster, seen, seenInRound: seen });
        expect(plan.handIns.filter((one) => one !== handIns[person])).toEqual([]);
        // A namesake's line that no student has now may be of the same student, from another export.
        const others = plan.lines?.filter(
          (line) => personOf(line) !== person && line.name !== name,
        );
        expect(others).toEqual([]);
      }
    }),
    { ...RUNS, numRuns: 100 },
  );
});
