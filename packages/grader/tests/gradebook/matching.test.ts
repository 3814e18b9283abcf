import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { PlatformStudent } from '../../src/class/records.ts';
import { attribute } from '../../src/gradebook/attribution.ts';
import { groupFileWarnings } from '../../src/gradebook/group-files.ts';
import { earlierNameWarnings } from '../../src/gradebook/earlier-names.ts';
import type { Student } from '../../src/gradebook/roster.ts';
import { readWhose, writeWhose } from '../../src/gradebook/whose.ts';
import { book, handIn, verdicts } from './a-class.ts';

const ROSTER: readonly Student[] = [
  { id: '12345', name: 'Müller, Chloé', email: 'chloe@uni.example', canvasId: '4713' },
  { id: '0077', name: 'Emmy Noether', canvasId: '4711', moodleParticipant: '880001' },
  { id: 'max', name: 'Max Born', sisId: '4711', group: 'Team_3' },
  { id: 'kim1', name: 'Kim Lee' },
  { id: 'kim2', name: 'Lee Kim' },
];

const ownerOf = (name: string, who?: PlatformStudent): string | undefined =>
  attribute([handIn(name, who && { who })], ROSTER).parties.find(
    ({ handIns }) => handIns.length > 0,
  )?.members[0]?.id;

describe('a hand-in is matched', () => {
  it.each<[string, PlatformStudent | undefined, string | undefined]>([
    ['x', { canvasId: '4711' }, '0077'],
    ['x', { moodleParticipant: '880001' }, '0077'],
    ['Team 3_880001', { moodleParticipant: '880001', name: 'Team 3' }, 'max'],
    ['x', { email: 'Chloe@uni.example' }, '12345'],
    ['x', { sid: '0012345' }, '12345'],
    ['77', undefined, '0077'],
    ['mullerchloe_9', { canvasId: '9', name: 'mullerchloe' }, '12345'],
    ['müllerchloé_9', { name: 'müllerchloé' }, '12345'],
    ['x', { name: 'Chloe Mueller' }, '12345'],
    ['x', { name: 'Chloé Müller'.normalize('NFD') }, '12345'],
    ['Kim Lee', undefined, 'kim1'],
    ['x', { name: 'leekim' }, undefined],
    ['x', { name: 'somebody' }, undefined],
  ])('%s %j', (name, who, owner) => {
    expect(ownerOf(name, who)).toBe(owner);
  });
});

describe('a name with a hyphen on Moodle', () => {
  const roster = [
    { id: 'lena', name: 'Lena Meyer', section: 'Tuesday, Red_Ones' },
    { id: 'wei', name: 'Wei Wang', email: 'wang@uni.example' },
  ];

  it.each([
    ['Team 3-Lena Meyer', 'lena'],
    ['Red Ones-Lena Meyer', 'lena'],
    ['Default group-Wei Wang', 'wei'],
    ['Marie-Lena Meyer', undefined],
    ['Team 3-Marie-Lena Meyer', undefined],
    ['Ada Smith-Wang', undefined],
    ['Team 3-Ada Smith-Wang', undefined],
  ])('%s is that of %s', (name, owner) => {
    const one = handIn(`${name}_509`, { who: { name, moodleParticipant: '509' } });
    const party = attribute([one], roster).parties.find(({ handIns }) => handIns.length > 0);
    expect(party?.members[0]?.id).toBe(owner);
  });
});

describe('the hand-in of a student who has left goes to no namesake', () => {
  const ofMoodle = (name: string, moodleParticipant: string) =>
    handIn(`${name}_${moodleParticipant}`, { who: { name, moodleParticipant } });
  const li = { id: 'li', name: 'Li Wei', moodleParticipant: '12' };
  const bob = { id: 'bob', name: 'Bob Ray', moodleParticipant: '14' };

  it.each([
    [
      'both have handed in',
      [li],
      [ofMoodle('Li Wei', '12'), ofMoodle('Li Wei', '13')],
      ['Li Wei_13'],
    ],
    [
      'the numbers of others fit',
      [li, bob],
      [ofMoodle('Bob Ray', '14'), ofMoodle('Li Wei', '13')],
      ['Li Wei_13'],
    ],
    [
      'the roster has no numbers',
      [{ id: 'li', name: 'Li Wei' }],
      [ofMoodle('Li Wei', '12'), ofMoodle('Li Wei', '13')],
      ['Li Wei_12', 'Li Wei_13'],
    ],
    [
      'their ids differ in zeros',
      [{ id: '007', name: 'James' }],
      [handIn('7'), handIn('007')],
      ['7'],
    ],
    [
      'but all numbers may be of another assignment',
      [li, bob],
      [ofMoodle('Bob Ray', '24'), ofMoodle('Li Wei', '22')],
      [],
    ],
  ])('%s', (_, roster, handIns, waiting) => {
    expect(attribute(handIns, roster).unclaimed.map((one) => one.handIn.student)).toEqual(waiting);
  });
});

describe('a hand-in without a student', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'netsplit-whose-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const handIns = [handIn('final version', { submission: 'h' }), handIn('max')];
  const made = (belongsTo?: string) =>
    book({
      roster: ROSTER,
      handIns: handIns.map((one, at) => (at === 0 && belongsTo ? { ...one, belongsTo } : one)),
      verdicts: verdicts('h'),
    });

  it('keeps open the scores of students to whom it may belong', () => {
    const { students } = made();
    expect(students.map(({ student, isOpen }) => [student.id, isOpen])).toEqual([
      ['12345', true],
      ['0077', true],
      ['max', false],
      ['kim1', true],
      ['kim2', true],
    ]);
  });

  it('is listed in a table that a person fills in with a spreadsheet', () => {
    const file = join(folder, 'whose.csv');
    expect(writeWhose(file, made(), [])).toBe(1);
    const asked = readFileSync(file, 'utf8');
    expect(asked).toContain('name,file,student,perhaps,round\r\nfinal version,final version.zip,,');
    writeFileSync(file, 'name;file;student;perhaps\r\nfinal version;;Emmy Noether;\r\n');
    const filled = readWhose(file, ROSTER);
    expect(filled).toEqual([{ name: 'final version', file: '', student: '0077' }]);

    const decided = made(filled[0]?.student);
    expect(decided.students.find(({ student }) => student.id === '0077')?.points).toBe(6);
    expect(decided.students.some(({ isOpen }) => isOpen)).toBe(false);
    expect(writeWhose(file, decided, filled)).toBe(0);
    expect(readWhose(file, ROSTER)).toEqual(filled);
  });

  it('may be that of either namesake', () => {
    const file = join(folder, 'whose.csv');
    const roster = ['u1', 'u2'].map((id) => ({ id, name: 'Bob Roe' }));
    writeWhose(file, book({ roster, handIns: [handIn('Bob Roe')] }), []);
    expect(readFileSync(file, 'utf8')).toContain(',u1 or u2');
  });

  it('is listed with all files of its name', () => {
    const file = join(folder, 'whose.csv');
    const both = [handIn('Bob Roe'), handIn('Bob Roe', { attempt: 2, path: 'Bob Roe (1).zip' })];
    writeWhose(file, book({ roster: ROSTER, handIns: both }), []);
    expect(readFileSync(file, 'utf8')).toContain('Bob Roe,Bob Roe.zip | Bob Roe (1).zip,,');
  });

  it.each(['kim2', 'nobody', ''])(
    'cannot be given to kim1, and in another line to "%s"',
    (other) => {
      const file = join(folder, 'whose.csv');
      writeFileSync(file, `name,file,student\r\nKim,Kim.zip,kim1\r\nkim,Kim (1).zip,${other}\r\n`);
      expect(() => readWhose(file, ROSTER)).toThrow(
        /line 3, name: "kim" is on line 2 already.*rename/s,
      );
    },
  );

  it('is removed from the table when it is deleted', () => {
    const file = join(folder, 'whose.csv');
    const filled = [{ name: 'final version', file: '', student: '0077' }];
    writeWhose(file, book({ roster: ROSTER, handIns: [handIn('max')] }), filled);
    expect(readFileSync(file, 'utf8')).not.toContain('final version');
  });

  it('can be marked as belonging to nobody, and then no score waits for it', () => {
    const { students, unclaimed } = made('nobody');
    expect(unclaimed).toMatchObject([{ isDecided: true }]);
    expect(students.some(({ isOpen }) => isOpen)).toBe(false);
  });

  it('cannot be given to an unknown student', () => {
    const file = join(folder, 'whose.csv');
    writeFileSync(file, 'name,file,student\r\nfinal version,,Emmi Noether\r\n');
    expect(() => readWhose(file, ROSTER)).toThrow('line 2, student: the roster has no student');
  });
});

describe('a table of times', () => {
  const at = '2026-10-05T20:00:00.000Z';

  it('can name students by any name of the roster', () => {
    const { students, unusedTimes } = book({
      roster: ROSTER,
      handIns: [handIn('mullerchloe_4713', { who: { canvasId: '4713' } })],
      facts: [{ name: 'chloe@uni.example', handedInAt: at }],
    });
    expect(students[0]?.attempt?.handIn.handedInAt).toBe(at);
    expect(unusedTimes).toEqual([]);
  });

  it.each(['max', 'Max Born'])(
    'reports a line for %s that the platform’s time overrules',
    (name) => {
      const unused = (handedInAt: string) =>
        book({
          roster: ROSTER,
          handIns: [handIn('max', { handedInAt: at })],
          facts: [{ name, line: 2, handedInAt }],
        }).unusedTimes;
      expect(unused('2026-10-05T18:00:00.000Z')).toEqual([
        { name, line: 2, why: `the hand-in has the time ${at} already` },
      ]);
      // Exports leave out the seconds.
      expect(unused('2026-10-05T19:59:30.000Z')).toEqual([]);
    },
  );

  it('reports lines that match no hand-in', () => {
    const { unusedTimes } = book({
      roster: ROSTER,
      handIns: [handIn('max')],
      facts: [
        { name: 'eve', line: 2, handedInAt: at },
        { name: '0077', line: 3, handedInAt: at },
      ],
    });
    expect(unusedTimes).toEqual([
      { name: 'eve', line: 2, why: 'the roster has no student of this name' },
      { name: '0077', line: 3, why: 'no hand-in is matched with this student' },
    ]);
  });
});

it('namesakes in a class without a roster get no warning about an earlier one', () => {
  const handIns = ['1', '2'].map((brightspaceId) =>
    handIn(`Kim Lee ${brightspaceId}`, { who: { name: 'Kim Lee', brightspaceId } }),
  );
  expect(earlierNameWarnings(book({ handIns }))).toEqual([]);
});

describe('a submission of Gradescope', () => {
  const roster = [
    { id: '9001', name: 'Ada Lovelace', email: 'ada@u.example' },
    { id: '9002', name: 'Jim Gray', email: 'jim@u.example' },
    { id: '9003', name: 'Wei Li', email: 'wli@u.example' },
  ];
  const of = (name: string, sid: string | undefined, email: string) =>
    handIn(email, { who: { name, email, ...(sid && { sid }) } });
  const ada = of('Ada Lovelace', '9001', 'ada@u.example');
  const whyWaits = (...handIns: ReturnType<typeof of>[]) =>
    attribute(handIns, roster).unclaimed.map(({ why }) => why);

  it('waits if its number and its email are those of two students', () => {
    expect(whyWaits(ada, of('Jim Gray', '9001', 'jim@u.example'))).toEqual([
      'its student number is that of 9001, and its email that of 9002',
    ]);
  });

  it('waits if only its email fits, and its name is that of another student', () => {
    expect(whyWaits(of('Jim Gray', undefined, 'ada@u.example'))).toEqual([
      'its email is that of 9001, and its name that of 9002',
    ]);
  });

  it('waits if only its number fits, and its name is unlike', () => {
    expect(whyWaits(of('James Grey', '9001', 'james@home.example'))).toEqual([
      'its student number is that of 9001 (Ada Lovelace), and its name is James Grey',
    ]);
    expect(whyWaits(ada, of('Ada Byron', '9001', 'byron@home.example'))).toHaveLength(1);
    expect(whyWaits(of('Ada Byron', '9001', 'byron@home.example'))).toEqual([]);
  });

  it('is matched by its number on a roster without names', () => {
    const one = of('Wei Li', '9003', 'wei@home.example');
    expect(attribute([one], [{ id: '9003', name: '9003' }]).unclaimed).toEqual([]);
  });

  it('is matched if its number and its email are those of two partners', () => {
    const team = roster.map((student) => ({ ...student, group: 'red' }));
    expect(attribute([of('Jim Gray', '9001', 'jim@u.example')], team).unclaimed).toEqual([]);
  });

  it('is no namesake of the same account with a number', () => {
    const both = [undefined, '9003'].map((sid) => of('Wei Li', sid, 'w@home.example'));
    expect(whyWaits(...both)).toEqual([]);
  });

  it('does not wait once a later export lists it under another email', () => {
    const old = { ...of('Wei', undefined, 'typo@u.example'), takenBack: 'not-theirs' } as const;
    expect(attribute([old], roster).unclaimed).toMatchObject([{ isDecided: true }]);
  });

  it('waits if only its name fits, and the roster has the numbers of the others', () => {
    expect(whyWaits(ada, of('Wei Li', '9004', 'wli2@u.example'))).toEqual([
      'only its name fits 9003, and its student number 9004 is not on the roster',
    ]);
  });

  it('waits if only its name fits, and another account of that name has handed in', () => {
    const own = of('Wei Li', undefined, 'wli@u.example');
    expect(whyWaits(own, of('Wei Li', undefined, 'wli2@u.example'))).toEqual([
      'several students of this name have handed in',
    ]);
  });

  it.each([
    ['a private email', of('Wei Li', undefined, 'wei@home.example')],
    ['a number that nobody has', of('Wei Li', '9030', 'wli@u.example')],
    ['N/A as its number', of('Wei Li', 'N/A', 'wei@home.example')],
    ['a nickname', of('Lee', undefined, 'wli@u.example')],
    ['another’s name beside its own number and email', of('Jim Gray', '9003', 'wli@u.example')],
  ])('is matched despite %s', (_, one) => {
    expect(attribute([ada, one], roster).parties[2]?.handIns).toEqual([one]);
  });

  it('stays with a student whose number and email the roster has corrected', () => {
    const seen = [{ id: '9030', name: 'Wei Li', email: 'w@u.example', login: 'wli' }];
    const now = roster.with(2, { ...seen[0], ...roster[2] } as (typeof roster)[number]);
    const one = of('Wei Li', '9030', 'w@u.example');
    expect(attribute([ada, one], now, seen).parties[2]?.handIns).toEqual([one]);
  });
});

it('whose.csv suggests a student whom the roster lists with the last name first', () => {
  const dir = mkdtempSync(join(tmpdir(), 'netsplit-perhaps-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const made = book({
    roster: [{ id: 'll', name: 'Lamport, Leslie' }],
    handIns: [handIn('Lesly Lamport')],
  });
  writeWhose(join(dir, 'whose.csv'), made, []);
  expect(readFileSync(join(dir, 'whose.csv'), 'utf8')).toContain(',,ll,');
});

describe("a hand-in of Moodle waits if its participant's number has gone to another student", () => {
  const line = (id: string, name: string, moodleParticipant: string) => ({
    id,
    name,
    moodleParticipant,
  });
  const reasonFor = (name: string, roster: readonly Student[], seen: readonly Student[] = []) =>
    attribute([handIn(`${name}_2`, { who: { name, moodleParticipant: '2' } })], roster, seen)
      .unclaimed[0]?.why;

  it('whose classmate has the name of the hand-in', () => {
    const roster = [line('ada', 'Ada Lovelace', '2'), line('jim', 'Jim Gray', '3')];
    expect(reasonFor('Jim Gray', roster)).toBe(
      'its number on Moodle is that of ada, and its name that of jim',
    );
    expect(reasonFor('Ada King', roster)).toBeUndefined();
  });

  it.each(['Jan Meyer', 'Ada Lovelace'])('while an earlier worksheet had it for %s', (name) => {
    const seen = [line('a', name, '2'), line('b', 'Jan Meyer', '3')];
    expect(reasonFor(name, [line('b', 'Jan Meyer', '2')], seen)).toMatch(/was that of a|has left/);
  });
});

describe('a hand-in of Canvas', () => {
  const roster = [
    { id: 'ada', name: 'Lovelace, Ada', canvasId: '2' },
    { id: 'jim', name: 'Gray, Jim', canvasId: '3' },
  ];
  const reasonFor = (name: string, lines: readonly Student[], seen: readonly Student[] = []) =>
    attribute([handIn(`${name}_2`, { who: { name, canvasId: '2' } })], lines, seen).unclaimed[0]
      ?.why;

  it('waits if its number is that of one student, and its name that of another', () => {
    expect(reasonFor('grayjim', roster)).toBe(
      'its number on Canvas is that of ada, and its name that of jim',
    );
  });

  it('counts if its name is unknown, that of namesakes, or an earlier one of its student', () => {
    expect(reasonFor('kingada', roster)).toBeUndefined();
    const namesake = { id: 'ada2', name: 'Lovelace, Ada', canvasId: '1' };
    expect(reasonFor('lovelaceada', [namesake, ...roster])).toBeUndefined();
    const seen = [{ id: 'ada', name: 'Gray, Jim', canvasId: '2' }];
    expect(reasonFor('grayjim', roster, seen)).toBeUndefined();
  });
});

describe('a file that has only a name waits if a classmate had that name before', () => {
  const file = (name: string) => handIn(`${name}_4`, { who: { name, brightspaceId: '4' } });
  const grace = { id: 'grace', name: 'Grace Hopper', email: 'grace@u.example' };
  const other = { id: 'gh2', name: 'Grace Hopper', email: 'gh2@u.example' };
  const roster = [{ ...grace, name: 'Grace Murray' }, other];

  it.each([
    ['both were on the roster', [grace, other]],
    ['its new holder joined later', [grace]],
  ])('%s', (_, before) => {
    const { unclaimed } = attribute([file('Grace Hopper')], roster, [...before, ...roster]);
    expect(unclaimed.map(({ why }) => why)).toEqual(['grace had this name on an earlier roster']);
  });

  it('but not if it has the new name, or an email', () => {
    const byEmail = handIn('x', { who: { name: other.name, email: other.email } });
    const files = [file('Grace Murray'), byEmail];
    expect(attribute(files, roster, [grace, other, ...roster]).unclaimed).toEqual([]);
  });
});

describe('after a change of name on Canvas', () => {
  const roster = [{ id: 'ada', name: 'Ada King', canvasId: '101' }];
  const upload = (name: string, number: number, attempt: number) =>
    handIn(`${name}_101`, {
      who: { name, canvasId: '101' },
      path: `in/${name}_101_${number}_raft.zip`,
      submission: `code-${number}`,
      attempt,
    });
  const latestOf = (...handIns: ReturnType<typeof handIn>[]) =>
    attribute(handIns, roster).parties[0]?.handIns.at(-1)?.submission;

  it('a new upload is the latest hand-in', () => {
    const earlier = [upload('lovelaceada', 51, 1), upload('lovelaceada', 52, 2)];
    expect(latestOf(...earlier, upload('kingada', 53, 1))).toBe('code-53');
  });

  it('an old upload does not overtake a correction that came by mail', () => {
    const earlier = [upload('lovelaceada', 51, 1), handIn('ada')];
    expect(latestOf(...earlier, upload('kingada', 51, 1))).toBe('hash-of-ada');
  });
});

it('a report warns of Canvas files that may be those of groups', () => {
  const roster = [
    { id: 'ada', name: 'Lovelace, Ada', canvasId: '101' },
    { id: 'jim', name: 'Gray, Jim', canvasId: '102' },
  ];
  const warningsFor = (name: string, students: readonly Student[]) =>
    groupFileWarnings(
      book({ roster: students, handIns: [handIn(name, { who: { name, canvasId: '101' } })] }),
    );
  expect(warningsFor('team1', roster)).toEqual([expect.stringContaining('team1 for ada')]);
  expect(warningsFor('kingada', roster)).toEqual([]);
  const grouped = roster.map((student) => ({ ...student, group: student.id }));
  expect(warningsFor('team1', grouped)).toEqual([]);
  expect(warningsFor('team1', roster.slice(0, 1))).toEqual([]);
});

it('a report warns of Brightspace folders that name a group', () => {
  const roster = [
    { id: 'ada', name: 'Ada Lovelace' },
    { id: 'jim', name: 'Jim Gray' },
  ];
  const warningsFor = (name: string) =>
    groupFileWarnings(
      book({ roster, handIns: [handIn(name, { who: { name, brightspaceId: '7' } })] }),
    );
  expect(warningsFor('Team 1 - Ada Lovelace')).toEqual([expect.stringContaining('for ada')]);
  expect(warningsFor('Ada Lovelace')).toEqual([]);
});

it("a line of times.csv reaches a student's second hand-in that has another name", () => {
  const handedInAt = '2026-10-30T20:00:00.000Z';
  const timed = (attempt: number) =>
    book({
      roster: [{ id: 'grace', name: 'Grace Hopper' }],
      handIns: [handIn('grace'), handIn('Grace Hopper')],
      facts: [{ name: 'grace', attempt, handedInAt }],
    });
  expect(timed(2).students[0]?.attempts.map((one) => one.handIn.handedInAt)).toEqual([
    undefined,
    handedInAt,
  ]);
  expect(timed(3).unusedTimes).toEqual([{ name: 'grace', why: 'there is no hand-in 3' }]);
});
