import { expect, onTestFinished, test } from 'vitest';
import { findClass, takeInHandIn } from '../../src/index.ts';
import { StudentsDesk } from './handing-in.ts';

async function takenIn(files: Readonly<Record<string, string>>) {
  const desk = new StudentsDesk();
  onTestFinished(() => desk.clear());
  const { submissions } = await findClass([desk.write(files)], 'paxos');
  return Promise.all(submissions.map((handed) => takeInHandIn(handed, 'paxos')));
}

/** The names that one student's uploads have in the submission. */
async function namesOf(uploads: Readonly<Record<string, string>>) {
  const files = Object.entries(uploads).map(([name, text], at) => [`ada_7_${at}_${name}`, text]);
  const [handIn] = await takenIn(Object.fromEntries(files));
  return handIn?.problem ?? handIn?.submission?.files.map(({ path }) => path);
}

const INDEX = "import './phase-1.ts'; import './phase-2.ts';";

test.each(['', '-1', '-0b9c2f6e-51d4-4c7a-9e03-7a1f5d2c8b64'])(
  'files get the names that their student gave them, if Canvas adds "%s"',
  async (added) => {
    const uploads = { [`index${added}.ts`]: INDEX, [`phase-1${added}.ts`]: '', 'phase-2.ts': '' };
    expect(await namesOf(uploads)).toEqual(['index.ts', 'phase-1.ts', 'phase-2.ts']);
    const program = { [`node${added}.py`]: '', [`netsplit${added}.py`]: '' };
    expect(await namesOf(program)).toEqual(['netsplit.py', 'node.py']);
  },
);

test('a file keeps its number if an import names it without .ts', async () => {
  const index = "import './phase-1'; import './step-2.js';";
  const uploads = { 'index-1.ts': index, 'phase-1.ts': '', 'step-2.ts': '' };
  expect(await namesOf(uploads)).toEqual(['index.ts', 'phase-1.ts', 'step-2.ts']);
});

test('two files never get one name', async () => {
  const uploads = { 'index.ts': '', 'draft-1.ts': '', 'draft-2.ts': '' };
  expect(await namesOf(uploads)).toEqual(['draft-1.ts', 'draft-2.ts', 'index.ts']);
});

test.each([
  ['ada_7_text.html', 'No file was attached'],
  ['Paxos_ada_attempt_2026-10-05-22-10-00.txt', 'No file was attached'],
  ['Ada_7_assignsubmission_onlinetext_onlinetext.html', 'No file was attached'],
  ['ada_7_1_paxos.receipt.json', 'Only the receipt was handed in'],
])('%s is not taken for a damaged archive', async (name, problem) => {
  expect((await takenIn({ [name]: 'words' }))[0]?.problem).toContain(problem);
});

test('a program of one file is not taken for an archive', async () => {
  expect(await namesOf({ 'node.py': 'pass' })).toEqual(['node.py']);
});

test('an anonymous download has one hand-in for each student, and no number of a student', async () => {
  const handIns = await takenIn({
    'LATE_anon_aB3xZ_1_index.ts': '',
    'LATE_anon_aB3xZ_2_log.ts': '',
    'anon_47112_3_index.ts': '',
  });
  expect(
    handIns.map(({ student, who, isLate, submission }) => [
      student,
      who,
      isLate,
      submission?.files.length,
    ]),
  ).toEqual([
    ['anon_aB3xZ', undefined, true, 2],
    ['anon_47112', undefined, undefined, 1],
  ]);
});

test.each([
  [['ada_2026_12_paxos.zip', 'bob_2026_12_paxos.zip']],
  [['paxos_2026_12_ada.zip', 'paxos_2026_12_bob.zip']],
  [['lab_1_4711_ada.zip', 'lab_1_4712_bob.zip', 'lab_1_4713_eve.zip']],
])('students stay apart if their files only look like those of Canvas: %j', async (names) => {
  const handIns = await takenIn(Object.fromEntries(names.map((name) => [name, ''])));
  expect(new Set(handIns.map(({ student }) => student)).size).toBe(names.length);
});
