import { describe, expect, it } from 'vitest';
import { parseRoster } from '../../src/gradebook/roster.ts';

/** The students of an export, and the notes about it. */
function read(...lines: readonly string[]) {
  const notes: string[] = [];
  const students = parseRoster('roster.csv', lines.join('\r\n'), {
    onNote: (note) => notes.push(note),
  });
  return { students, notes };
}

describe('the roster that a platform exports', () => {
  it('Canvas: without its row of points and its test student', () => {
    const { students } = read(
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (9911),Final Score',
      ',,,,,Manual Posting,',
      '    Points Possible,,,,,22.00,(read only)',
      '"Noether, Emmy",4711,0012345,emmy,CS 1,,',
      '"Student, Test",4712,,a8f7,CS 1,,',
    );
    expect(students).toEqual([
      {
        id: 'emmy',
        name: 'Noether, Emmy',
        section: 'CS 1',
        canvasId: '4711',
        sisId: '0012345',
        login: 'emmy',
      },
    ]);
  });

  it('Blackboard: without the preview user of a teacher', () => {
    const { students, notes } = read(
      'Last Name,First Name,Username,Student ID,Last Access,Availability',
      'Noether,Emmy,emmy,,2026-10-01 10:00:00,Yes',
      'Klein_PreviewUser,Felix,felix_previewuser,,2026-10-01 10:00:00,Yes',
    );
    expect(students.map(({ id }) => id)).toEqual(['emmy']);
    expect(notes).toContain('roster.csv: line 3 is left out: it is a preview user of Blackboard');
  });

  it('Canvas, with a column for each name', () => {
    const { students } = read(
      'LastName,FirstName,ID,SIS Login ID,Section',
      'Noether,Emmy,4711,emmy,CS 1',
    );
    expect(students).toMatchObject([{ id: 'emmy', name: 'Emmy Noether', canvasId: '4711' }]);
  });

  it.each([
    ['First name,Last name,ID number,Email address', ','],
    ['Vorname;Nachname;ID-Nummer;E-Mail-Adresse', ';'],
    ['Prénom;Nom de famille;Numéro d’identification;Adresse de courriel', ';'],
    ['Nombre\tApellido(s)\tNúmero de ID\tDirección de correo', '\t'],
  ])('Moodle: %s', (head, separator) => {
    const { students } = read(
      `\uFEFF${head}`,
      ['Emmy', 'Noether', '0012345', 'emmy@uni.example'].join(separator),
    );
    expect(students).toEqual([
      { id: '0012345', name: 'Emmy Noether', moodleId: '0012345', email: 'emmy@uni.example' },
    ]);
  });

  it('Moodle’s grading worksheet: with the number from the names of downloads', () => {
    const { students } = read(
      'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)',
      'Participant 880001,Emmy Noether,emmy@uni.example,Submitted,,100,-',
      'Participant 880002,Max Born,max@uni.example,No submission,,100,-',
    );
    expect(students.map(({ id, moodleParticipant }) => [id, moodleParticipant])).toEqual([
      ['emmy@uni.example', '880001'],
      ['max@uni.example', '880002'],
    ]);
  });

  it('Gradescope: without staff, and with a note about it', () => {
    const { students, notes } = read(
      'First Name,Last Name,SID,Email,Role,Sections',
      'Emmy,Noether,0012345,emmy@uni.example,Student,001',
      'Max,Born,,max@uni.example,TA,001',
    );
    expect(students).toMatchObject([{ id: '0012345', name: 'Emmy Noether', section: '001' }]);
    expect(notes).toEqual(['roster.csv: line 3 is left out: Max Born is TA']);
  });

  it('GitHub Classroom', () => {
    const { students } = read('identifier,github_username,github_id,name', 'emmy,noether-e,99,');
    expect(students).toEqual([{ id: 'emmy', name: 'emmy', github: 'noether-e' }]);
  });

  it('of GitHub Classroom prefers the instructor’s name for a student to that of the profile', () => {
    const { students } = read(
      'identifier,github_username,github_id,name',
      '"Lovelace, Ada",ada-l,1,Alan Turing',
      's17,alan,2,Alan T.',
    );
    expect(students.map(({ name }) => name)).toEqual(['Lovelace, Ada', 'Alan T.']);
  });
});

describe('a roster made by hand', () => {
  it('may have a title above and a sum below', () => {
    const { students, notes } = read(
      '"Distributed systems, autumn",,',
      ',,',
      'student,name,late days used',
      'emmy,"Noether, Emmy",1',
      'Total,,1',
    );
    expect(students).toHaveLength(1);
    expect(notes).toEqual(['roster.csv: line 5 is left out: it is a row of sums']);
  });

  it('reads "Gruppe" as the section, and names the column for teams', () => {
    const { students, notes } = read('Matrikelnummer;Name;Gruppe', '12;Emmy;A', '13;Max;A');
    expect(students).toMatchObject([{ section: 'A' }, { section: 'A' }]);
    expect(students[0]).not.toHaveProperty('group');
    expect(notes[0]).toContain('"Gruppe" is read as the section');
  });

  it('keeps a group together if its name has two spellings', () => {
    const { students } = read('student,group', 'a,Blue', 'b,blue', 'c,ｂｌｕｅ', 'd,red');
    expect(students.map(({ group }) => group)).toEqual(['blue', 'blue', 'blue', 'red']);
  });

  it.each([
    ['1.23E+07', 'a spreadsheet has rounded this number to 1.23E+07'],
    ['#N/A', 'the spreadsheet has an error here: #N/A'],
  ])('with the id %s is refused by name', (id, why) => {
    expect(() => read('student,name', 'emmy,Emmy', `${id},Max`)).toThrow(`line 3, student: ${why}`);
  });

  it('restores ids that a spreadsheet changed to numbers', () => {
    const { students } = read('id', "'0012345", '4711.0', '"12,345"');
    expect(students.map(({ id }) => id)).toEqual(['0012345', '4711', '12345']);
  });
});
