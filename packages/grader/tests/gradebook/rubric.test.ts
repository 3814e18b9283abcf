import { describe, expect, it } from 'vitest';
import { fitRubric, parseRubric, readRubric } from '../../src/gradebook/rubric.ts';
import { round } from './a-class.ts';

const parse = (rubric: object): ReturnType<typeof parseRubric> =>
  parseRubric('rubric.json', JSON.stringify({ netsplitRubric: 1, ...rubric }));

describe('a rubric', () => {
  it('can be empty', () => {
    expect(parse({})).toMatchObject({ counts: 'last', hiddenPoints: 1, graceMinutes: 0 });
  });

  it.each([
    [{ part: {} }, '"part" is an unknown field; is it misspelled?'],
    [{ tests: { A1: { points: -1 } } }, 'tests.A1.points: expected points of 0 or more, found -1'],
    [{ dueAt: '2026-10-05' }, 'dueAt: the date has no time of day: write "2026-10-05 23:59"'],
    [{ dueAt: 'Friday' }, 'dueAt: expected a time, as "2026-10-05T23:59+02:00"'],
    [{ late: { kind: 'days', allowance: 3 } }, 'late: needs a due date: add dueAt'],
    [
      { opensAt: '2026-10-06T00:00Z', dueAt: '2026-10-05T00:00Z' },
      'opensAt: expected a time before dueAt',
    ],
    [
      { parts: { A: { needs: ['B'] }, B: { needs: ['A'] } } },
      'parts.A.needs: the part needs itself',
    ],
    [{ parts: { A: { needs: ['A'] } } }, 'parts.A.needs: the part needs itself'],
  ])('that has %j is refused', (rubric, complaint) => {
    expect(() => parse(rubric)).toThrow(complaint);
  });

  it('uses the assignment’s dates if it has none', () => {
    const dates = { opensAt: '2026-10-01T00:00Z', dueAt: '2026-10-05T00:00Z' };
    const late = { kind: 'days', allowance: 3 };
    const read = (rubric: object) =>
      parseRubric('rubric.json', JSON.stringify({ netsplitRubric: 1, late, ...rubric }), dates);
    const opensAt = '2026-10-01T00:00:00.000Z';
    const dueAt = '2026-10-05T00:00:00.000Z';
    expect(read({})).toMatchObject({ opensAt, dueAt });
    expect(read({ opensAt: '2026-10-02T00:00Z' })).toMatchObject({
      opensAt: '2026-10-02T00:00:00.000Z',
      dueAt,
    });
    expect(read({ dueAt: '2026-10-09T00:00Z' }).dueAt).toBe('2026-10-09T00:00:00.000Z');
    expect(read({ dueAt: '2026-10-09T00:00Z' }).opensAt).toBeUndefined();
    expect(() => read({ opensAt: '2026-10-06T00:00Z' })).toThrow('expected a time before dueAt');
  });

  it('is refused with its place if it is missing or no JSON', () => {
    expect(() => parseRubric('rubric.json', '{\n  "parts": }')).toThrow('line 2');
    expect(() => readRubric('/nowhere/rubric.json')).toThrow('there is no such file');
  });

  it('is refused if it names unknown tests or parts', () => {
    const rubric = parse({
      parts: { D: { points: 3 }, B: { needs: ['a'] } },
      tests: { A9: { points: 3 } },
    });
    expect(() => fitRubric('rubric.json', rubric, round)).toThrow(
      [
        'rubric.json:',
        '  parts.D: the round has no such part (it has A, B, C)',
        '  parts.B.needs[0]: expected a part (A, B, C), found "a"',
        '  tests.A9: the round has no test of that id',
      ].join('\n'),
    );
    expect(() =>
      fitRubric('rubric.json', parse({ parts: { B: { needs: ['A'] } } }), round),
    ).not.toThrow();
  });
});
