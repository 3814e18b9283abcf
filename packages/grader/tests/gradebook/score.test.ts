import { describe, expect, it } from 'vitest';
import { totalOf } from '../../src/gradebook/gradebook.ts';
import { lostDecisions } from '../../src/gradebook/lost-decisions.ts';
import type { StudentGrade } from '../../src/gradebook/student-grade.ts';
import { type RubricInput, rubricSchema } from '../../src/gradebook/rubric.ts';
import { mostPoints } from '../../src/gradebook/worth.ts';
import type { Decision } from '../../src/class/records.ts';
import { book, decision, handIn, round, verdict, verdicts } from './a-class.ts';

/** The grade of one student who fails some tests. */
function grade(
  fails: readonly string[],
  rubric: Partial<RubricInput> = {},
  decisions: readonly Decision[] = [],
): StudentGrade {
  const { students } = book({
    handIns: [handIn('ada')],
    verdicts: verdicts('hash-of-ada', fails),
    rubric,
    decisions,
  });
  const [ada] = students;
  if (ada === undefined) throw new Error('nobody was graded');
  // With every rubric, the lines must add up to the score.
  expect(totalOf(ada.lines)).toBe(ada.points);
  return ada;
}

const texts = ({ lines }: StudentGrade): string => lines.map(({ text }) => text).join('\n');
const because = ({ tests }: StudentGrade, id: string): string | undefined =>
  tests.find(({ test }) => test.id === id)?.because;

describe('points', () => {
  it('are 1 for each test by default', () => {
    expect(grade(['B2'])).toMatchObject({ points: 5, worth: 6, waiting: 0 });
  });

  it('are the lab’s own if the rubric does not name the test', () => {
    const { students } = book({
      handIns: [handIn('ada')],
      verdicts: verdicts('hash-of-ada', ['B2']),
      labPoints: { A1: 10, A2: 4, B1: 6, B2: 8, B3: 8 },
      rubric: { tests: { A1: { points: 20 } }, hiddenPoints: 5 },
    });
    expect(students[0]).toMatchObject({ points: 20 + 4 + 6 + 8 + 5, worth: 51 });
  });

  it('of a part are shared by its tests to the last hundredth', () => {
    const ada = grade([], { parts: { B: { points: 10 } } });
    const shares = ada.tests.filter(({ test }) => test.part === 'B').map(({ earned }) => earned);
    expect(shares).toEqual([3.34, 3.33, 3.33]);
    expect(ada.points).toBe(13);
  });

  it('of a part are shared in proportion to its tests’ own', () => {
    const ada = grade(['B2'], { parts: { B: { points: 20 } }, tests: { B1: { points: 3 } } });
    expect(ada.points).toBe(3 + 12 + 4);
  });

  it('of a part that needs another are withheld until that passes', () => {
    const rubric = { parts: { B: { needs: ['A'] }, C: { needs: ['B'] } } };
    const ada = grade(['A2'], rubric);
    expect(ada.points).toBe(1);
    expect(because(ada, 'B1')).toBe('Part B is not counted until part A passes');
    // A part also waits for the parts that its own needs wait for.
    expect(because(ada, 'C1')).toBe('Part C is not counted until part B passes');
    expect(texts(ada)).toContain('Part B: 3 points withheld until part A passes');
    expect(grade([], rubric).points).toBe(6);
  });

  it.each([
    [1, 6],
    [0.5, 1.5],
  ])('that are withheld follow an override of %d for the one failed test', (points, total) => {
    const override = decision(1, {
      kind: 'override',
      student: 'ada',
      test: 'A2',
      data: { points },
    });
    const rubric = { parts: { B: { needs: ['A'] }, C: { needs: ['B'] } } };
    expect(grade(['A2'], rubric, [override]).points).toBe(total);
  });

  it('of a part that needs a share of another are given at that share', () => {
    const rubric = { parts: { A: { passPercent: 50 }, B: { needs: ['A'] } } };
    expect(grade(['A2'], rubric).points).toBe(5);
    expect(grade(['A1', 'A2'], rubric).points).toBe(1);
  });

  it.each<[string, Partial<RubricInput>['parts']]>([
    ['is extra credit', { A: { extraCredit: true } }],
    ['is extra credit and needs a share', { A: { extraCredit: true, passPercent: 60 } }],
    ['has no points and needs a share', { A: { points: 0, passPercent: 60 } }],
  ])('are withheld if the needed part fails and %s', (_, parts) => {
    const rubric = { parts: { ...parts, B: { needs: ['A'] } } };
    expect(because(grade(['A2'], rubric), 'B1')).toContain('until part A passes');
    expect(because(grade([], rubric), 'B1')).toBeUndefined();
  });

  it('are withheld by the number of tests if no test of the needed part has points', () => {
    const tests = { A1: { points: 0 }, A2: { points: 0 } };
    const rubric = { tests, parts: { A: { passPercent: 50 }, B: { needs: ['A'] } } };
    expect(grade(['A2'], rubric).points).toBe(4);
    expect(grade(['A1', 'A2'], rubric).points).toBe(1);
  });

  it.each([1.1, 12.25])('are given at exactly half of a needed part of %d points', (points) => {
    const rubric = { parts: { A: { points, passPercent: 50 }, B: { needs: ['A'] } } };
    expect(because(grade(['A1'], rubric), 'B1')).toBeUndefined();
    expect(because(grade(['A2'], rubric), 'B1')).toBeUndefined();
  });

  it('of an all-or-nothing part do not depend on its extra credit', () => {
    const rubric = { parts: { B: { allOrNothing: true } }, tests: { B3: { extraCredit: true } } };
    expect(grade(['B3'], rubric)).toMatchObject({ points: 5, worth: 5 });
    expect(grade(['B2'], rubric).points).toBe(3);
    const allExtra = { parts: { B: { allOrNothing: true, extraCredit: true } } };
    expect(grade(['B3'], allExtra).points).toBe(3);
  });

  it('of a part can depend on all of its tests', () => {
    const ada = grade(['B3'], { parts: { B: { allOrNothing: true } } });
    expect(ada.points).toBe(3);
    expect(texts(ada)).toContain('2 points withheld until all tests of the part pass');
  });

  it('of extra credit add to the score, but not to the points of the round', () => {
    expect(grade([], { tests: { C1: { points: 5, extraCredit: true } } })).toMatchObject({
      points: 10,
      worth: 5,
    });
    expect(grade([], { parts: { C: { points: 3, extraCredit: true } } })).toMatchObject({
      points: 8,
      worth: 5,
    });
  });

  it('are capped in a part and as a whole', () => {
    expect(grade([], { parts: { B: { cap: 2 } } }).points).toBe(5);
    expect(grade([], { tests: { C1: { points: 5, extraCredit: true } }, cap: 6 }).points).toBe(6);
  });

  it('are scaled to another total with `outOf`', () => {
    expect(grade(['B2'], { outOf: 100 })).toMatchObject({ points: 83.33, worth: 100 });
  });
});

it('the most points of a round are the score of a solution that passes all tests', () => {
  const rubric = { outOf: 10, tests: { A1: { points: 2 }, C1: { extraCredit: true } } };
  const most = mostPoints(round, rubricSchema.parse({ netsplitRubric: 1, ...rubric }));
  expect(most).toBe(grade([], rubric).points);
});

describe('a void test', () => {
  const rubric = { parts: { B: { needs: ['A'] } } };
  const isVoid = decision(1, { kind: 'void', test: 'A2', why: 'the text was wrong' });

  it('counts for everybody, and does not block parts that need its part', () => {
    const ada = grade(['A2'], rubric, [isVoid]);
    expect(ada.points).toBe(6);
    expect(texts(ada)).toContain(
      'Test A2: The test is void and counts for all: the text was wrong',
    );
    expect(grade([], rubric, [isVoid]).points).toBe(6);
  });

  it('counts for code that could not be read, but not if nothing was handed in', () => {
    const { students } = book({
      roster: [
        { id: 'ada', name: 'Ada' },
        { id: 'bob', name: 'Bob' },
      ],
      handIns: [handIn('ada', { submission: '', problem: 'The archive is broken.' })],
      decisions: [isVoid],
    });
    expect(students.map((one) => one.points)).toEqual([1, 0]);
  });

  it('counts normally again when the decision is withdrawn', () => {
    const back = decision(2, { kind: 'withdraw', data: { decision: 1 } });
    expect(grade(['A2'], {}, [isVoid, back]).points).toBe(5);
  });
});

describe('an override', () => {
  it('sets the points of a test, with author and reason', () => {
    const ada = grade(['B2'], {}, [
      decision(1, { kind: 'override', student: 'ada', test: 'B2', data: { points: 0.5 } }),
    ]);
    expect(ada.points).toBe(5.5);
    expect(texts(ada)).toContain('Test B2: 0.5 points by ta@example.edu: as agreed');
  });

  it('sets the whole score, after all other steps', () => {
    const ada = grade(['B2'], { outOf: 100 }, [
      decision(1, { kind: 'override', student: 'ADA', data: { points: 90 } }),
    ]);
    expect(ada.points).toBe(90);
    expect(texts(ada)).toContain('Score set to 90 by ta@example.edu: as agreed');
  });

  it('is replaced by a later one', () => {
    const of = (id: number, points: number): Decision =>
      decision(id, { kind: 'override', student: 'ada', data: { points } });
    expect(grade([], {}, [of(1, 3), of(2, 4)]).points).toBe(4);
  });

  it('is replaced by a later one after the id has changed its letter case', () => {
    const of = (id: number, student: string, points: number): Decision =>
      decision(id, { kind: 'override', student, data: { points } });
    expect(grade([], {}, [of(1, 'Ada', 3), of(2, 'ada', 4)]).points).toBe(4);
  });

  it('applies to one student only, even in a group', () => {
    const { students } = book({
      roster: ['ada', 'bob'].map((id) => ({ id, name: id, group: 'one' })),
      handIns: [handIn('bob')],
      verdicts: verdicts('hash-of-bob'),
      decisions: [decision(1, { kind: 'override', student: 'ada', data: { points: 1 } })],
    });
    expect(students.map((one) => one.points)).toEqual([1, 6]);
  });
});

it('a decision about a test that the round lacks is named as without effect', () => {
  const decisions = [
    decision(1, { kind: 'override', student: 'ada', test: 'H9', data: { points: 1 } }),
    decision(2, { kind: 'void', test: 'H9' }),
    decision(3, { kind: 'void', test: 'A1' }),
  ];
  const lost = lostDecisions(book({ handIns: [handIn('ada')], decisions }));
  expect(lost.map((one) => one.decision)).toEqual([1, 2]);
  expect(lost[0]?.warning).toContain('the round has no test H9');
});

describe('a missing verdict', () => {
  it('makes the score open: no verdict yet, an error of the grader, an aborted run', () => {
    const { students } = book({
      handIns: [handIn('ada')],
      verdicts: [
        verdict('hash-of-ada', 'A1'),
        verdict('hash-of-ada', 'A2', { status: 'error', why: 'machine' }),
        verdict('hash-of-ada', 'B1', { status: 'not-run', why: 'cancelled' }),
      ],
    });
    expect(students[0]).toMatchObject({ points: 1, waiting: 5 });
    expect(students[0]?.lines[0]?.text).toBe('5 tests wait for a verdict: the score is not final');
  });

  it.each<[string, Partial<RubricInput>, number]>([
    ['no rule asks for the test', {}, 0],
    ['its part is all or nothing', { parts: { A: { allOrNothing: true } } }, 1],
    ['another part needs its part', { parts: { B: { needs: ['A'] } } }, 1],
  ])('with an override of half a point waits only if it matters: %s', (_, rubric, waiting) => {
    const { students } = book({
      handIns: [handIn('ada')],
      verdicts: verdicts('hash-of-ada', ['A2'], { status: 'error', why: 'machine' }),
      decisions: [
        decision(1, { kind: 'override', student: 'ada', test: 'A2', data: { points: 0.5 } }),
      ],
      rubric,
    });
    expect(students[0]?.waiting).toBe(waiting);
  });

  it('does not make the score of a refused hand-in open', () => {
    const refused = round.tests.map(({ id }) => verdict('', id));
    const { students } = book({
      handIns: [handIn('ada', { submission: '', problem: 'The submission is empty.' })],
      verdicts: refused,
    });
    expect(students[0]).toMatchObject({ points: 0, waiting: 0 });
    expect(students[0]?.lines[0]?.text).toBe('The submission is empty.');
  });

  it('is replaced by a later verdict of the same test', () => {
    const again = verdict('hash-of-ada', 'B2');
    const { students } = book({
      handIns: [handIn('ada')],
      verdicts: [...verdicts('hash-of-ada', ['B2']), again],
    });
    expect(students[0]?.points).toBe(6);
  });
});
