import { describe, expect, test } from 'vitest';
import { parseHandInFacts } from '../../src/gradebook/hand-in-facts.ts';
import type { Gradebook } from '../../src/index.ts';
import { followUps } from '../../src/report/follow-up.ts';
import { jsonLines } from '../../src/report/json-lines.ts';
import { book, decision, handIn, verdicts } from './a-class.ts';

const VERDICTS = [...verdicts('right'), ...verdicts('wrong', ['A1', 'A2'])];
const rubric = {
  dueAt: '2026-10-31T23:59:00Z',
  timeZone: 'UTC',
  late: { kind: 'percent', percentADay: 10 },
} as const;
const IN_TIME = '2026-10-30T10:00:00.000Z';
const LATE = '2026-11-01T10:00:00.000Z';
const ANN = { id: '901', name: 'Ann Lee', login: 'alee7', email: 'al@uni.example' };
const BO = { id: 'bo', name: 'Bo Diaz', email: 'bo@uni.example' };

const graded = (input: Parameters<typeof book>[0]): Gradebook =>
  book({ roster: [ANN], verdicts: VERDICTS, rubric, ...input });
const whyOf = (one: Gradebook): string => followUps(one)[0]?.why ?? '';
const pointsOf = (one: Gradebook): number | undefined => one.students[0]?.points;

describe('the hand-in that counts', () => {
  test.each(['ann.lee', 'al'])('is not that of the user %s of Blackboard', (other) => {
    const handIns = [
      handIn('alee7', { submission: 'right', who: {}, localTime: '2026-10-29T10:00:00' }),
      handIn(other, { submission: 'wrong', who: {}, localTime: '2026-10-30T10:00:00' }),
    ];
    const one = graded({ handIns });
    expect(pointsOf(one)).toBe(6);
    expect(one.unclaimed[0]?.why).toBe(
      `its username on Blackboard is ${other}, and that of 901 is alee7`,
    );
  });

  test('is found by its email on Blackboard, if most logins are those of another system', () => {
    const roster = [
      ANN,
      ...['bo', 'cy'].map((id) => ({ id, name: id, login: id.replace('y', 'x') })),
    ];
    const handIns = ['al', 'bo', 'cy'].map((name) =>
      handIn(name, { submission: 'right', who: {}, localTime: '2026-10-29T10:00:00' }),
    );
    expect(graded({ roster, handIns }).unclaimed).toEqual([]);
  });

  test('is the one after a change of name on Moodle, and it gets the time of the worksheet', () => {
    const of = (name: string, attempt: number, submission: string) =>
      handIn(`${name}_104`, { attempt, submission, who: { name, moodleParticipant: '104' } });
    const one = graded({
      roster: [{ ...ANN, name: 'Ann King', moodleParticipant: '104' }],
      handIns: [of('Ann Lee', 1, 'wrong'), of('Ann Lee', 2, 'wrong'), of('Ann King', 1, 'right')],
      facts: [{ name: ANN.email, handedInAt: IN_TIME }],
    });
    expect(one.students[0]?.attempt?.handIn).toMatchObject({
      submission: 'right',
      handedInAt: IN_TIME,
    });
  });

  test.each([1, 2])('is a mailed one that was graded after %d uploads', (uploads) => {
    const handIns = [
      ...Array.from({ length: uploads }, (_, at) =>
        handIn('alee7', { attempt: at + 1, submission: 'wrong' }),
      ),
      handIn('Ann Lee', { submission: 'right' }),
    ];
    expect(pointsOf(graded({ handIns }))).toBe(6);
  });

  test('is found by its number on Brightspace after a change of name', () => {
    const of = (name: string, submission: string, localTime: string) =>
      handIn(`${name}_18`, { submission, localTime, who: { name, brightspaceId: '18' } });
    const handIns = [
      of('Ann Lee', 'wrong', '2026-10-20T10:00:00'),
      of('Annie Lee', 'right', '2026-10-30T10:00:00'),
    ];
    expect(pointsOf(graded({ handIns }))).toBe(6);
  });
});

describe('follow-up.csv names a student', () => {
  const own = handIn('alee7', { submission: 'right' });

  test('with a score whose name is in a waiting file', () => {
    const waiting = (name: string) => whyOf(graded({ handIns: [own, handIn(name)] }));
    expect(waiting('alee7-fixed')).toContain('alee7-fixed.zip waits in whose.csv');
    expect(waiting('lee-fixed 901')).toBe('');
  });

  test('with a score whose name on GitHub is in a waiting file', () => {
    const roster = [{ ...ANN, github: 'annie' }];
    const handIns = [own, handIn('annie-1')];
    expect(whyOf(graded({ handIns, roster }))).toContain('annie-1.zip waits in whose.csv');
  });

  test('with a score whose name a waiting submission of Gradescope has', () => {
    const of = (email: string) =>
      handIn(email, { submission: 'right', who: { email, name: ANN.name } });
    const handIns = [of(ANN.email), of('private@home.example')];
    expect(whyOf(graded({ handIns }))).toContain('waits in whose.csv, and may be theirs');
  });

  test('whose hand-in Gradescope has taken back, until the score is set by hand', () => {
    const handIns = [{ ...own, takenBack: 'not-theirs' } as const];
    expect(whyOf(graded({ handIns }))).toContain('override the score');
    const decisions = [decision(1, { kind: 'override', student: '901', data: { points: 6 } })];
    expect(whyOf(graded({ handIns, decisions }))).toBe('');
  });

  test('whose hand-in Gradescope has taken back, only if that can change the score', () => {
    const at = (handedInAt: string, submission: string, takenBack?: 'for-older' | 'not-theirs') =>
      handIn('alee7', { submission, handedInAt, path: handedInAt, takenBack });
    const [older, newer] = ['2026-10-29T10:00:00.000Z', IN_TIME];
    const replaced = [at(older, 'wrong'), at(newer, 'right', 'for-older')];
    expect(whyOf(graded({ handIns: replaced }))).toContain('has an older one');
    expect(whyOf(graded({ handIns: replaced, rubric: { counts: 'best' } }))).toBe('');
    const sameCode = [at(older, 'right'), at(newer, 'right', 'not-theirs')];
    expect(whyOf(graded({ handIns: sameCode }))).toBe('');
  });

  test('whose group has other code under more names than it has members', () => {
    const roster = [ANN, { id: 'bo', name: 'Bo' }].map((one) => ({ ...one, group: 'red' }));
    const handIns = [own, handIn('bo', { submission: 'wrong' }), handIn('red')];
    expect(whyOf(graded({ roster, handIns }))).toContain('different code under 3 names');
  });

  test('who gets a later file by an old line of whose.csv', () => {
    const first = handIn('raft', { submission: 'wrong', belongsTo: '901' });
    const why = (who?: { email: string }) => {
      const later = handIn('raft', { submission: 'right', attempt: 2 });
      return whyOf(graded({ handIns: [first, later].map((one) => ({ ...one, who })) }));
    };
    expect(why()).toContain('whose.csv gives them all 2 hand-ins named raft');
    expect(why({ email: 'ann@home.example' })).toBe('');
  });

  test.each(['Draft (not submitted) - Graded', 'Entwurf (nicht abgegeben)'])(
    'whose hand-in has the status %s in Moodle’s worksheet',
    (status) => {
      const table = `Email address,Status,Last modified (submission)\nal@uni.example,${status},${IN_TIME}`;
      const facts = parseHandInFacts('times.csv', table);
      expect(whyOf(graded({ handIns: [own], facts }))).toContain('is a draft');
    },
  );

  test('whose better hand-in has another name and no time', () => {
    const first = handIn('alee7', { submission: 'wrong' });
    const handIns = [handIn('al', { submission: 'right' }), first, { ...first, attempt: 2 }];
    expect(whyOf(graded({ handIns }))).toContain('times are missing, and al would earn 6');
  });

  test('whose older download of Canvas was graded last', () => {
    const upload = (number: number, attempt: number, submission: string) =>
      handIn('leeann_7', {
        attempt,
        submission,
        path: `in/leeann_7_${number}_raft.zip`,
        who: { canvasId: '7', name: 'leeann' },
      });
    const why = (first: number) =>
      whyOf(graded({ handIns: [upload(first, 1, 'right'), upload(20, 2, 'wrong')] }));
    expect(why(30)).toContain('hand-in 1 is a later upload on Canvas');
    expect(why(10)).toBe('');
  });

  test.each([
    [{}, 'but Canvas did not mark this upload as late'],
    [{ isLate: true }, /^$/],
    [{ who: undefined }, /^$/],
  ])('whose upload on Canvas is late only by the table: %j', (more, words) => {
    const upload = { submission: 'right', who: { canvasId: '7', name: 'leeann' }, ...more };
    const [roster, handIns] = [[{ ...ANN, canvasId: '7' }], [handIn('alee7', upload)]];
    const why = (handedInAt: string) =>
      whyOf(graded({ roster, handIns, facts: [{ name: 'alee7', handedInAt }] }));
    expect(why(LATE)).toMatch(words);
    expect(why(IN_TIME)).toBe('');
  });

  test('who is late with a submission that is in time for a partner on Gradescope', () => {
    const bo = { ...BO, extension: { kind: 'longer', ms: 9e7 } } as const;
    const why = (folderOfBo: string, group?: string) => {
      const common = { submission: 'right', handedInAt: LATE, who: {} };
      const handIns = [
        handIn('alee7', { ...common, path: 'in/submission_2' }),
        handIn('bo', { ...common, path: `in/${folderOfBo}` }),
      ];
      const roster = [ANN, bo].map((one) => ({ ...one, ...(group && { group }) }));
      return followUps(graded({ roster, handIns })).map((one) => `${one.student.id} ${one.why}`);
    };
    expect(why('submission_2')).toEqual([
      expect.stringContaining('901 counts as late, but bo handed it in with them'),
    ]);
    expect(why('submission_3')).toEqual([]);
    expect(why('submission_2', 'pair')).toEqual([]);
  });

  test('whose time has left Moodle’s worksheet', () => {
    const who = { moodleParticipant: '5', name: 'Ann Lee' };
    const roster = [ANN, BO];
    const handIns = [
      handIn('Ann Lee', { submission: 'right', who, listedTimes: [IN_TIME] }),
      handIn('bo', { submission: 'right' }),
    ];
    const why = (...names: string[]) => {
      const facts = names.map((name) => ({ name, handedInAt: IN_TIME }));
      return whyOf(graded({ roster, handIns, facts }));
    };
    expect(why('bo')).toContain('may have removed it on Moodle');
    expect(why('bo', 'alee7')).toBe('');
    expect(why()).toBe('');
  });

  test('who loses all points by being late', () => {
    const handIns = [handIn('alee7', { submission: 'right', handedInAt: '2026-11-10T10:00:00Z' })];
    expect(whyOf(graded({ handIns }))).toBe('10 days late, which takes all 6 points');
  });

  test('whose late mark has changed on Canvas', () => {
    const handIns = [{ ...own, isLate: false, hasLateMarkChanged: true }];
    expect(whyOf(graded({ handIns }))).toContain('graded last, it is in time');
  });

  test('who is late despite an extension in Moodle’s worksheet', () => {
    const table = `Email address,Status,Last modified (submission)
al@uni.example,"Submitted for grading - Extension granted until: Friday, 6 November 2026, 11:59 PM","Tuesday, 3 November 2026, 10:00 AM"`;
    const facts = parseHandInFacts('times.csv', table, { timeZone: 'UTC' });
    expect(whyOf(graded({ handIns: [own], facts }))).toContain('extension until 2026-11-06T23:59');
    const roster = [{ ...ANN, extension: { kind: 'until', at: '2026-11-06T23:59Z' } } as const];
    expect(whyOf(graded({ handIns: [own], facts, roster }))).toBe('');
  });

  test('whose late mark of Canvas a grace cancels', () => {
    const handIns = [{ ...own, isLate: true }];
    expect(whyOf(graded({ handIns }))).toBe('');
    const one = graded({ handIns, rubric: { ...rubric, graceMinutes: 5 } });
    expect(whyOf(one)).toContain('Canvas marks it as late');
  });

  test('whose new code has the time of an old table', () => {
    const old = handIn('alee7', { submission: 'wrong', listedTimes: [IN_TIME] });
    const at = (handedInAt: string, listedTimes: string[]) =>
      whyOf(
        graded({
          handIns: [old, { ...own, attempt: 2, listedTimes }],
          facts: [{ name: 'alee7', handedInAt }],
        }),
      );
    expect(at(IN_TIME, [])).toContain('may be older than the last download');
    expect(at(LATE, [IN_TIME])).toBe('');
  });

  test('who handed in the same code again, late', () => {
    const handIns = [
      { ...own, handedInAt: IN_TIME },
      { ...own, attempt: 2, handedInAt: LATE },
    ];
    expect(whyOf(graded({ handIns }))).toContain('hand-in 1 has the same code, and would earn 6');
  });
});

describe('a student reads', () => {
  const textsOf = (one: Gradebook) => one.students[0]?.lines.map(({ text }) => text).join('\n');
  const late = [handIn('alee7', { submission: 'right', handedInAt: LATE })];

  test('that no hand-in counts, and not that no test passes', () => {
    const closed = graded({ handIns: late, rubric: { ...rubric, closesAfterDays: 0 } });
    expect(textsOf(closed)).toContain('Part A: no hand-in counts');
  });

  test('that no late day is left', () => {
    const days = { kind: 'days', allowance: 0, percentADayBeyond: 10 } as const;
    expect(textsOf(graded({ handIns: late, rubric: { ...rubric, late: days } }))).toContain(
      'no late day is left',
    );
  });
});

test('grades.jsonl numbers the hand-ins of a group as the reports do', () => {
  const roster = [ANN, BO].map((student) => ({ ...student, group: 'bridges' }));
  const handIns = [
    handIn('alee7', { submission: 'wrong', handedInAt: IN_TIME }),
    handIn('bo', { submission: 'right', handedInAt: LATE }),
  ];
  const [line = ''] = jsonLines(graded({ roster, handIns })).split('\n');
  expect(JSON.parse(line)).toMatchObject({
    attempts: [{ attempt: 1 }, { attempt: 2, isCounted: true }],
    lines: expect.arrayContaining([expect.objectContaining({ text: 'Hand-in 2 of 2 counts' })]),
  });
});
