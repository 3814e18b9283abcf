// Which hand-in counts if some times are missing, or if none can be graded.

import { describe, expect, test } from 'vitest';
import { canvasCsv, type Gradebook, variantProblem } from '../../src/index.ts';
import { followUps } from '../../src/report/follow-up.ts';
import { book, handIn, verdicts } from './a-class.ts';

const roster = ['ada', 'bob', 'cy'].map((id) => ({
  id,
  name: `${id} Lee`,
  github: `${id}-gh`,
  group: 'red',
}));
const rules = { dueAt: '2026-10-25T00:00:00Z', timeZone: 'UTC' };
const graded = (input: Parameters<typeof book>[0]): Gradebook =>
  book({
    roster,
    verdicts: [...verdicts('right'), ...verdicts('wrong', ['A1', 'A2'])],
    ...input,
    rubric: { ...rules, ...input?.rubric },
  });
const on = (day: number): string => `2026-10-${day}T10:00:00.000Z`;
const of = (name: string, attempt: number, submission: string, day?: number) =>
  handIn(name, { attempt, submission, ...(day && { handedInAt: on(day) }) });
const orderOf = ({ students }: Gradebook) =>
  students[0]?.attempts.map(({ handIn: { student, attempt } }) => `${student} ${attempt}`);
const whyOf = (one: Gradebook): string => followUps(one)[0]?.why ?? '';

describe('a hand-in without a time', () => {
  test('does not undo the order of those with a time', () => {
    const handIns = [of('cy', 1, 'wrong'), of('ada', 1, 'right', 24), of('bob', 1, 'wrong', 20)];
    const one = graded({ handIns });
    expect(orderOf(one)).toEqual(['cy 1', 'bob 1', 'ada 1']);
    expect(one.students[0]?.points).toBe(6);
  });

  test('comes before the next one of its name', () => {
    const handIns = [of('ada', 1, 'right', 24), of('bob', 1, 'wrong'), of('bob', 2, 'wrong', 20)];
    expect(orderOf(graded({ handIns }))).toEqual(['bob 1', 'bob 2', 'ada 1']);
  });

  test('stays the latest if it was taken in last', () => {
    const handIns = [of('ada', 1, 'wrong', 24), of('bob', 1, 'wrong', 20), of('cy', 1, 'right')];
    expect(orderOf(graded({ handIns }))).toEqual(['bob 1', 'ada 1', 'cy 1']);
  });

  test('keeps the time of an earlier table', () => {
    const listed = { ...of('cy', 1, 'wrong'), listedTimes: [on(18)] };
    const handIns = [of('ada', 1, 'right', 24), listed, of('bob', 1, 'wrong', 20)];
    expect(orderOf(graded({ handIns }))).toEqual(['cy 1', 'bob 1', 'ada 1']);
  });

  test('does not let an older download of Brightspace count', () => {
    const local = (attempt: number, submission: string, day: number) =>
      handIn('ada', { attempt, submission, localTime: on(day).slice(0, 19) });
    const handIns = [of('ada-gh', 1, 'wrong'), local(1, 'right', 24), local(2, 'wrong', 20)];
    expect(graded({ handIns }).students[0]?.points).toBe(6);
  });
});

describe('follow-up.csv', () => {
  test('names a group whose member has a better hand-in under another name', () => {
    const handIns = [of('ada', 1, 'right'), of('ada-gh', 1, 'wrong')];
    expect(whyOf(graded({ handIns }))).toContain('times are missing, and ada would earn 6');
  });

  test('asks for no times that cannot change the score', () => {
    const alone = [{ id: 'ada', name: 'Ada', github: 'ada-gh' }];
    const closed = [of('ada', 1, 'right', 28), of('ada-gh', 1, 'wrong')];
    const rubric = { closesAfterDays: 0, counts: 'best' } as const;
    expect(whyOf(graded({ roster: alone, handIns: closed, rubric }))).not.toContain('are missing');
    const timed = [of('ada', 1, 'wrong'), of('ada', 2, 'right', 20), of('ada-gh', 1, 'wrong', 24)];
    expect(whyOf(graded({ roster: alone, handIns: timed }))).toBe('');
  });
});

test('a hand-in gets the time of its sender, wherever the line of a partner stands', () => {
  const lines = [
    { name: 'bob', handedInAt: on(28) },
    { name: 'ada', handedInAt: on(20) },
  ];
  for (const facts of [lines, lines.toReversed()]) {
    const one = graded({ handIns: [of('ada-gh', 1, 'right')], facts });
    expect(one.students[0]?.attempt?.handIn.handedInAt).toBe(on(20));
    expect(one.unusedTimes).toMatchObject([{ name: 'bob' }]);
  }
});

test.each(['last', 'best'] as const)(
  'code for another variant gets no 0 because of an unreadable file, if the %s hand-in counts',
  (counts) => {
    const problems = [
      variantProblem({ handout: { variant: 'spring' } }, undefined),
      'It is a RAR.',
    ];
    for (const both of [problems, problems.toReversed()]) {
      const handIns = both.map((problem, at) =>
        handIn('ada', { attempt: at + 1, submission: '', problem }),
      );
      expect(canvasCsv(graded({ handIns, rubric: { counts } }))).not.toContain('ada');
    }
  },
);
