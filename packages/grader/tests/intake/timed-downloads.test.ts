import { describe, expect, onTestFinished, test } from 'vitest';
import { findClass, type HandIn, parseRoster, takeInHandIn } from '@netsplit/grader';
import { book } from '../gradebook/a-class.ts';
import { StudentsDesk } from './handing-in.ts';

/** Reads a zip of these files. A hand-in is shown as its files' texts and its time in UTC. */
async function classOf(files: Readonly<Record<string, string>>, roster: string) {
  const desk = new StudentsDesk();
  onTestFinished(() => desk.clear());
  const found = await findClass([desk.zip(desk.write(files))], 'raft');
  const handIns: HandIn[] = [];
  for (const handed of found.submissions) {
    const { submission, ...taken } = await takeInHandIn(handed, 'raft');
    handIns.push({
      ...taken,
      attempt: 1,
      submission: submission?.files.map(({ text }) => text).join('') ?? '',
    });
  }
  found.close();
  const { students, unclaimed } = book({
    handIns,
    roster: parseRoster('roster.csv', roster),
    rubric: { timeZone: 'America/Toronto' },
  });
  return {
    ...Object.fromEntries(
      students.map(({ student, attempts }) => [
        student.id,
        attempts.map(({ handIn }) => `${handIn.submission} ${handIn.handedInAt?.slice(5, 16)}`),
      ]),
    ),
    waiting: unclaimed.length,
  };
}

describe('a download of Blackboard', () => {
  const ROSTER =
    'Last Name,First Name,Username,Student ID,Last Access\nLee,Ada,a_lee,,\nLee,Bob,lee,,\nDoe,Eve,4711,,\n';
  const attempt = (user: string, day = 5): string =>
    `Lab_1_2_${user}_attempt_2026-10-0${day}-10-20-30`;
  const receipt = (user: string): string => `Name: A Student (${user})\r\nAssignment: Lab_1_2\r\n`;

  test('has a hand-in for each attempt, with its time', async () => {
    const files = {
      [`${attempt('a_lee')}.txt`]: receipt('a_lee'),
      [`${attempt('a_lee')}_index.ts`]: 'A',
      [`${attempt('a_lee')}_log.ts`]: 'a',
      [`${attempt('a_lee', 6)}_index.ts`]: 'B',
      [`${attempt('lee')}_index.ts`]: 'C',
      [`${attempt('4711')}.txt`]: receipt('4711'),
    };
    expect(await classOf(files, ROSTER)).toEqual({
      a_lee: ['Aa 10-05T14:20', 'B 10-06T14:20'],
      lee: ['C 10-05T14:20'],
      4711: [' 10-05T14:20'],
      waiting: 0,
    });
  });

  test('gives renamed files back, but not those of another student', async () => {
    const other = `${attempt('4711')}_index.ts`;
    const files = {
      [`${attempt('lee')}.txt`]: `${receipt('lee')}Files:\r\n\tOriginal filename: index.ts\r\n\tFilename: f3a9.ts\r\n\r\n\tOriginal filename: b.ts\r\n\tFilename: ${other}\r\n`,
      'f3a9.ts': 'A',
      [other]: 'B',
    };
    expect(await classOf(files, ROSTER)).toMatchObject({
      lee: ['A 10-05T14:20'],
      4711: ['B 10-05T14:20'],
      waiting: 0,
    });
  });

  test('waits if nothing tells where the username begins', async () => {
    expect(await classOf({ [`${attempt('a_lee')}_index.ts`]: 'A' }, ROSTER)).toMatchObject({
      lee: [],
      waiting: 1,
    });
  });
});

describe('a download of Brightspace', () => {
  const ROSTER =
    'OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#001,#ann,Lee,Ann,#\n#002,#bob,Roe-Doe,Bob,#\n';

  test.each(['/', ' - '])('has hand-ins in the order of their times (%j)', async (between) => {
    const files = {
      [`11-90 - Ann Lee - Oct 10, 2026 1205 AM${between}index.ts`]: 'B',
      [`11-90 - Ann Lee - Oct 9, 2026 105 PM${between}index.ts`]: 'A',
      [`11-90 - Ann Lee - Oct 9, 2026 105 PM${between}log - 2.ts`]: 'a',
      [`12-90 - bob Bob Roe-Doe - 9 October 2026 1305${between}index.ts`]: 'C',
      'index.html': '',
    };
    expect(await classOf(files, ROSTER)).toEqual({
      ann: ['Aa 10-09T17:05', 'B 10-10T04:05'],
      bob: ['C 10-09T17:05'],
      waiting: 0,
    });
  });

  test.each([
    [['Lee, Ann', 'Team 3 - Bob Roe-Doe'], 0],
    [['Ann Lee', 'Ann Lee'], 2],
    [['Mary-Ann Lee', 'Bob Smith'], 2],
  ])('of the students %j, %i wait', async (names, waiting) => {
    const files = Object.fromEntries(
      names.map((name, at) => [`1${at}-90 - ${name} - Oct 9, 2026 105 PM/index.ts`, name]),
    );
    expect(await classOf(files, ROSTER)).toMatchObject({ waiting });
  });
});
