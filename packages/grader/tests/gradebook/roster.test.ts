import { describe, expect, it } from 'vitest';
import { attribute } from '../../src/gradebook/attribution.ts';
import { parseRoster, readRoster, type Student } from '../../src/gradebook/roster.ts';
import { handIn } from './a-class.ts';

const parse = (...lines: readonly string[]): readonly Student[] =>
  parseRoster('roster.csv', lines.join('\n'));

describe('a roster', () => {
  it('is no worksheet of Moodle only because its first column has a word and a number', () => {
    expect(parse('team,student', 'Group 1,ada')).toMatchObject([{ id: 'ada', group: 'Group 1' }]);
    expect(parse('student', 'student01')).toEqual([{ id: 'student01', name: 'student01' }]);
  });

  it('of Canvas needs no columns of the university', () => {
    expect(parse('Student,ID,Section', '"King, Ada",101,A')).toMatchObject([
      { name: 'King, Ada', canvasId: '101' },
    ]);
  });

  it('of Gradescope names a student without an SID by the email address', () => {
    const students = parse('Name,SID,Email,Role', 'Ann,1,a@x.edu,Student', 'Bob,,b@x.edu,Student');
    expect(students.map(({ id }) => id)).toEqual(['1', 'b@x.edu']);
  });

  it('of Moodle names a student without an email address by the participant number', () => {
    const lines = ['Identifier,Email address', 'Participant 1,a@x.edu', 'Participant 2,'];
    expect(parse(...lines).map(({ id }) => id)).toEqual(['a@x.edu', '2']);
  });

  it.each([
    ['a row of sums', 'Identifier,Email address,Grade', 'Participant 1,a@x.edu,', 'Total,,100'],
    ['a row of units', 'Identifier,Email address,Grade', ',,-', 'Participant 1,a@x.edu,'],
    ['its columns in another order', 'Grade,Email address,Identifier', ',a@x.edu,Participant 1'],
  ])('of Moodle may have %s', (_, ...lines) => {
    expect(parse(...lines)).toEqual([
      { id: 'a@x.edu', name: 'a@x.edu', email: 'a@x.edu', moodleParticipant: '1' },
    ]);
  });

  it("of Moodle needs no note on the worksheet's own columns", () => {
    const notes: string[] = [];
    parseRoster('roster.csv', 'Identifier,Grade\nParticipant 1,', {
      onNote: (note) => notes.push(note),
    });
    expect(notes).toEqual([]);
  });

  it.each(['none', 'N/A', 'No group', 'solo', '?', '#N/A', 'Default group', 'Standard-Gruppe'])(
    'makes no group of "%s"',
    (cell) => {
      expect(parse('student,group', `ada,${cell}`)).toEqual([{ id: 'ada', name: 'ada' }]);
    },
  );

  it('names a misspelt column that was added to an export', () => {
    const notes: string[] = [];
    const text = 'Student,ID,SIS Login ID,Lab 1 (7),extention\nAda,1,ada,5,48';
    parseRoster('roster.csv', text, { onNote: (note) => notes.push(note) });
    expect(notes).toEqual(['roster.csv: not used: "extention"']);
  });

  it.each(['Extension (hours)', 'Extension until', 'Extended due date'])(
    'says how to use the column "%s" in an export',
    (title) => {
      const notes: string[] = [];
      const text = `Student,ID,SIS Login ID,Browser extension (7),${title}\nAda,1,ada,5,48`;
      parseRoster('roster.csv', text, { onNote: (note) => notes.push(note) });
      expect(notes).toEqual([
        `roster.csv: "${title}" is not used; to use it, call it "extension". A number there means hours: write days as "2 d"`,
      ]);
    },
  );

  it('refuses an extension that is a spreadsheet’s number for a date', () => {
    expect(() => parse('student,extension', 'ada,46377.9993055556')).toThrow(
      'a spreadsheet may have turned a date into this number',
    );
    expect(parse('student,extension', 'ada,46377 h', 'bob,99999')).toHaveLength(2);
  });

  it('names two students with one account on Canvas', () => {
    const notes: string[] = [];
    parseRoster('roster.csv', 'student,canvas\nada,7\nbob,7', {
      onNote: (note) => notes.push(note),
    });
    expect(notes).toEqual([expect.stringContaining('"ada" and "bob" have the same Canvas ID 7')]);
  });

  it('is read with all columns', () => {
    const [ada, bob] = parse(
      'student,name,email,section,group,extension,time multiplier,late days used,canvas,SIS User ID,SIS Login ID,moodle,gradescope,github,#note',
      's1,"Lovelace, Ada",ada@example.edu,001,one,48h,1.5,2,101,sis-1,ada1,m1,g1,ada-gh,shy',
      's2,Bob,,,,2026-10-07T12:00+02:00',
    );
    expect(ada).toEqual({
      id: 's1',
      name: 'Lovelace, Ada',
      email: 'ada@example.edu',
      section: '001',
      group: 'one',
      extension: { kind: 'longer', ms: 48 * 3_600_000 },
      timeMultiplier: 1.5,
      lateDaysUsed: 2,
      canvasId: '101',
      sisId: 'sis-1',
      login: 'ada1',
      moodleId: 'm1',
      gradescopeId: 'g1',
      github: 'ada-gh',
    });
    expect(bob?.extension).toEqual({ kind: 'until', at: '2026-10-07T10:00:00.000Z' });
  });

  it('is read from spreadsheets of other countries', () => {
    expect(
      parse('\ufeffStudent;Time_Multiplier', 's1;1,5', '', ';').map(({ id, timeMultiplier }) => [
        id,
        timeMultiplier,
      ]),
    ).toEqual([['s1', 1.5]]);
    expect(parse('id\tname', 's1\tAda')[0]?.name).toBe('Ada');
  });

  it.each([
    [['student,extention', 's1,3'], '"extention" is an unknown column (did you mean "extension"?)'],
    [['name', 'Ada'], 'there is no column "student"'],
    [['student,name', 's1,Ada', 'S1,Eve'], 'line 3, student: "S1" is on line 2 already'],
    [['student,extension', 's1,2026-10-07'], 'line 2, extension: the date has no time of day'],
    [
      ['student,time multiplier', 's1,0.5'],
      'line 2, time multiplier: expected a factor of 1 or more',
    ],
    [['student,name', ',Ada'], 'line 2, student: is empty'],
    [['student,id', 's1,s1'], '"id" means the same as another column'],
    [['student', 's1,more'], 'line 2: has 2 cells, and the head on line 1 names 1'],
    [[''], 'is empty'],
  ])('says what is wrong in %j', (lines, complaint) => {
    expect(() => parse(...lines)).toThrow(complaint);
  });

  it('is reported as missing', () => {
    expect(() => readRoster('/nowhere/roster.csv')).toThrow(
      '/nowhere/roster.csv: cannot be read (there is no such file)',
    );
  });
});

describe('a hand-in', () => {
  const roster = parse(
    'student,name,email,group,github,gradescope',
    's1,Ada Lovelace,ada@example.edu,one,ada-gh,',
    's2,Bob,bob@example.edu,one,,g2',
    's3,Sam,sam@a.edu,,,',
    's4,Sam,sam@b.edu,,,',
    's5,s3,,,,',
  );
  const of = (name: string): readonly string[] => {
    const { parties } = attribute([handIn(name)], roster);
    return (
      parties.filter(({ handIns }) => handIns.length > 0)[0]?.members.map(({ id }) => id) ?? []
    );
  };

  it.each(['s1', 'ADA-gh', 'ada@example.edu', 'Ada Lovelace', 'one', 'g2', 'bob', ' S2 '])(
    'called %j is that of the whole group',
    (name) => {
      expect(of(name)).toEqual(['s1', 's2']);
    },
  );

  it('belongs to the student with this identifier rather than to one with this name', () => {
    expect(of('s3')).toEqual(['s3']);
  });

  it('is listed if it matches no student or two', () => {
    const { unclaimed } = attribute([handIn('eve'), handIn('Sam'), handIn('s4')], roster);
    expect(unclaimed.map(({ handIn: { student }, why }) => [student, why])).toEqual([
      ['eve', 'the roster has no student of this name'],
      ['Sam', '2 students or groups of the roster have this name'],
    ]);
  });

  it('can be missing, and its student stays in the class', () => {
    const { parties } = attribute([], roster);
    expect(parties.flatMap(({ members }) => members.map(({ id }) => id))).toEqual([
      's1',
      's2',
      's3',
      's4',
      's5',
    ]);
  });

  it('adds its student to the class if there is no roster', () => {
    const { parties, unclaimed } = attribute(
      [handIn('b'), handIn('a'), handIn('b', { attempt: 2 })],
      undefined,
    );
    expect(parties.map(({ members, handIns }) => [members[0]?.id, handIns.length])).toEqual([
      ['b', 2],
      ['a', 1],
    ]);
    expect(unclaimed).toEqual([]);
  });
});

it('a date without separators is no number of hours', () => {
  expect(() => parseRoster('roster.csv', 'student,extension\nada,20261022')).toThrow(
    'this number looks like a date',
  );
});
