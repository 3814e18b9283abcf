// A name fits a student without its accents, and with its words in another order. So two people may fit one line of the roster.
import { describe, expect, test } from 'vitest';
import { book, handIn } from './a-class.ts';

describe.each(['brightspaceId', 'moodleParticipant'])('with two values of %s', (column) => {
  const handInsOf = (names: readonly string[]) =>
    names.map((name, at) => handIn(`${name}_${at}`, { who: { name, [column]: String(at) } }));

  test.each([
    ['Wei Li', 'Li Wei'],
    ['José García', 'Jose Garcia'],
  ])('the files of %s and %s wait unless the roster has both', (...names) => {
    const roster = names.map((name, at) => ({ id: `s${at}`, name }));
    const handIns = handInsOf(names);
    const { unclaimed } = book({ roster: roster.slice(0, 1), handIns });
    expect(unclaimed.map(({ why }) => why)).toEqual(
      names.map(() => 'several students of this name have handed in'),
    );
    const { students } = book({ roster, handIns });
    expect(students.map(({ attempt }) => attempt?.handIn.who?.name)).toEqual(names);
  });
});

test('the file of a third namesake says that its number on Canvas is not on the roster', () => {
  const roster = ['1', '2'].map((canvasId) => ({ id: `s${canvasId}`, name: 'Wei Li', canvasId }));
  const handIns = [handIn('liwei_3', { who: { name: 'liwei', canvasId: '3' } })];
  expect(book({ roster, handIns }).unclaimed[0]?.why).toContain('none has its number on Canvas, 3');
});
