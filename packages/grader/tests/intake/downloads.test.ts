import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { findClass, takeInHandIn } from '../../src/index.ts';
import { StudentsDesk } from './handing-in.ts';

let desk: StudentsDesk;
beforeEach(() => {
  desk = new StudentsDesk();
});
afterEach(() => desk.clear());

const LAB = 'raft';
const MANIFEST = JSON.stringify({ netsplitSubmission: 1, lab: LAB, files: [] });

/** An archive of `netsplit submit`, as a file of a download. */
function submitted(code: string, lab = LAB): Buffer {
  const manifest = MANIFEST.replace(LAB, lab);
  const from = desk.write({ 'submission.json': manifest, 'src/index.ts': code }, `by ${code}`);
  return desk.read(desk.tarGz(from, 'submission.json', 'src'));
}

/** The result of each received file: its student, and its code or problem. */
async function takenIn(...paths: readonly string[]) {
  const found = await findClass(paths, LAB);
  const handIns = [];
  for (const one of found.submissions) handIns.push(await takeInHandIn(one, LAB));
  found.close();
  return {
    handIns: handIns.map(({ student, submission, problem }) => [
      student,
      submission?.files.map(({ text }) => text).join('+') ?? problem,
    ]),
    leftOut: found.leftOut.map(({ path, why }) => [path.split('/').at(-1), why]),
    who: handIns.map(({ who }) => who),
    late: handIns.filter(({ isLate }) => isLate).map(({ student }) => student),
  };
}

/** Takes in the unpacked folder and the downloaded archive, which must give the same. */
async function takenInBoth(folder: string) {
  const fromFolder = await takenIn(folder);
  const zip = desk.zip(folder);
  expect(await takenIn(zip)).toEqual(fromFolder);
  rmSync(zip);
  return fromFolder;
}

test('a download of Canvas: files by student, with lateness and original names', async () => {
  const folder = desk.write({
    'noetheremmy_4711_1_raft.tar.gz': submitted('emmy'),
    'bornmax_LATE_4712_2_raft-1.tar.gz': submitted('max'),
    'curie_4713_3_index-2.ts': 'import "./log.ts"',
    'curie_4713_4_log.ts': 'log',
    'hopper_4714_text.html': '<p>Here it is</p>',
    'bohr_4715_5_raft.rar': 'Rar!\u001a\u0007\u0000…',
  });
  const { handIns, who, late, leftOut } = await takenInBoth(folder);
  expect(handIns).toEqual([
    ['bohr_4715', expect.stringContaining("'raft.rar' is a RAR archive") as string],
    ['bornmax_4712', 'max'],
    ['curie_4713', 'import "./log.ts"+log'],
    ['hopper_4714', expect.stringContaining('a text or a link') as string],
    ['noetheremmy_4711', 'emmy'],
  ]);
  expect(who[1]).toEqual({ canvasId: '4712', name: 'bornmax' });
  expect(late).toEqual(['bornmax_4712']);
  expect(leftOut).toEqual([]);
});

test('a download of Moodle, with folders and without', async () => {
  const folders = desk.write({
    // Newer versions of Moodle end a folder's name without `_`.
    'Emmy Noether_88_assignsubmission_file/raft.tar.gz': submitted('emmy'),
    'Max Born_89_assignsubmission_file_/sent/raft.zip': submitted('max'),
    'Max Born_89_assignsubmission_onlinetext_/onlinetext.html': 'See the file.',
  });
  const expected = [
    ['Emmy Noether_88', 'emmy'],
    ['Max Born_89', 'max'],
  ];
  const { handIns, who } = await takenInBoth(folders);
  expect(handIns).toEqual(expected);
  expect(who[0]).toEqual({ moodleParticipant: '88', name: 'Emmy Noether' });
  const flat = desk.write(
    {
      'Emmy Noether_88_assignsubmission_file_raft.tar.gz': submitted('emmy'),
      'Max Born_89_assignsubmission_file_index.ts': 'max',
    },
    'flat',
  );
  expect((await takenInBoth(flat)).handIns).toEqual(expected);
});

test.each(['/', '_'])('a name on Moodle may begin with a dot (%j)', async (between) => {
  const folder = desk.write({
    [`. Sukarno_88_assignsubmission_file${between}index.ts`]: 'one name',
    [`.NET fans_89_assignsubmission_file${between}index.ts`]: 'group',
    '._Max Born_90_assignsubmission_file': 'macOS made this file',
  });
  expect((await takenInBoth(folder)).handIns).toEqual([
    ['. Sukarno_88', 'one name'],
    ['.NET fans_89', 'group'],
  ]);
});

test('an export of Gradescope: aliases, several documents, and students without a folder', async () => {
  const folder = desk.write(
    {
      'submission_metadata.yml': `---
submission_1:
  :submitters:
  - &1
    :name: Emmy Noether
    :sid: '007'
    :email: emmy@uni.example
  :created_at: &2 2026-10-03 08:02:03 UTC
---
submission_2:
  :submitters:
  - *1
  - :name: Max Born
  :created_at: *2
submission_3:
  :submitters:
  - :name: Niels Bohr
`
        .replace('*1', '{ :email: emmy@uni.example }')
        .replace('*2', '2026-10-03 08:02:03 UTC'),
      'submission_1/raft.tar.gz': submitted('one'),
      'submission_2/src/index.ts': 'two',
    },
    'assignment_7_export',
  );
  const { handIns, leftOut } = await takenInBoth(folder);
  expect(handIns).toEqual([
    ['emmy@uni.example', 'one'],
    ['emmy@uni.example', 'two'],
    ['Max Born', 'two'],
  ]);
  expect(leftOut).toEqual([
    ['submission_3', 'the list has it as Niels Bohr’s, and it is not in the export'],
  ]);
});

test('clones of students’ repositories, by the common prefix of their names', async () => {
  const clone = (code: string) => ({ '.git/HEAD': '', 'labs/raft/src/index.ts': code });
  const within = (name: string) =>
    Object.fromEntries(
      Object.entries(clone(name)).map(([path, text]) => [`${name}/${path}`, text]),
    );
  const folder = desk.write({ ...within('lab-2-emmy'), ...within('lab-2-max-b') });
  const { handIns, who } = await takenIn(folder);
  expect(handIns).toEqual([
    ['emmy', 'lab-2-emmy'],
    ['max-b', 'lab-2-max-b'],
  ]);
  expect(who).toEqual([{ github: 'emmy' }, { github: 'max-b' }]);
});

test('a download stays a class if the staff add a file or keep it in git', async () => {
  const files = {
    'ada_7_1_index.ts': 'ada',
    'bob_8_2_raft.zip': '',
    'index.ts': 'whose?',
    '.git/HEAD': '',
  };
  expect((await takenInBoth(desk.write(files))).handIns).toContainEqual(['ada_7', 'ada']);
});

describe('a folder that a person filled', () => {
  test('is a class in spite of a loose file, and every file is named', async () => {
    const folder = desk.write({
      'emmy.tar.gz': submitted('first'),
      'emmy (1).tar.gz': submitted('second'),
      'index.ts': 'whose?',
      'max.7z': Buffer.from([0x37, 0x7a, 0xbc, 0xaf, 0x27, 0x1c, 0, 4]),
      'bohr.zip': '',
      'curie.ts': 'export {}',
      'notes.txt': '',
      '.DS_Store': '',
    });
    const { handIns, leftOut } = await takenInBoth(folder);
    expect(handIns).toEqual([
      ['bohr', "The submission is an empty file: 'bohr.zip'."],
      ['curie', expect.stringContaining("no index.ts (it has 'curie.ts')") as string],
      ['emmy', 'first'],
      ['index', 'whose?'],
      ['max', expect.stringContaining("'max.7z' is a 7z archive") as string],
      ['emmy', 'second'],
    ]);
    expect(leftOut).toEqual([['notes.txt', 'it is neither an archive nor a folder']]);
  });

  test('can be within another folder', async () => {
    const outer = join(desk.folder, 'outer');
    mkdirSync(outer);
    const folder = desk.write({ 'emmy/raft.tar.gz': submitted('e'), 'max/index.ts': 'm' }, 'class');
    renameSync(folder, join(outer, 'class'));
    expect((await takenInBoth(outer)).handIns).toEqual([
      ['emmy', 'e'],
      ['max', 'm'],
    ]);
  });
});

describe('an archive of one student', () => {
  test('stays one submission, however often it was packed', async () => {
    const folder = desk.write(
      { 'raft.tar.gz': submitted('code'), 'report.pdf': '%PDF' },
      'my work',
    );
    const zip = desk.zip(folder);
    expect((await takenIn(zip)).handIns).toEqual([['handed-in', 'code']]);
  });

  test.each(['index.ts', 'src/index.ts', 'labs/raft/src/index.ts'])(
    'with %s stays one submission if other files have names like those of Canvas',
    async (index) => {
      const others = { 'run_2026_10_05.log': '', 'notes_2026_10_05/plan.txt': '' };
      const folder = desk.write({ [index]: 'code', ...others }, 'handed-in');
      expect((await takenInBoth(folder)).handIns).toEqual([['handed-in', 'code']]);
    },
  );

  test('for another lab is refused with that lab’s name', async () => {
    const file = join(desk.folder, 'emmy.tar.gz');
    writeFileSync(file, submitted('code', 'swim'));
    expect((await takenIn(file)).handIns).toEqual([
      [
        'emmy',
        expect.stringContaining("a solution of the lab 'swim', and raft is graded") as string,
      ],
    ]);
  });

  test('with different code beside an archive is refused', async () => {
    const folder = desk.write({ 'index.ts': 'new', 'raft.tar.gz': submitted('old') }, 'two');
    const [[, problem] = []] = (await takenIn(desk.zip(folder))).handIns;
    expect(problem).toContain("holds 'raft.tar.gz' and different files beside it");
  });
});
