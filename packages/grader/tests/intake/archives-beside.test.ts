// A student may hand in an archive beside the code that is graded. The work may be in there.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { takeIn } from '../../src/index.ts';
import { StudentsDesk } from './handing-in.ts';

let desk: StudentsDesk;
beforeEach(() => {
  desk = new StudentsDesk();
});
afterEach(() => desk.clear());

const GRADED = 'export class Server {}\n';
const OTHER = 'export class Server { term = 1; }\n';
const RAR = 'Rar!';

let archives = 0;
function packed(code: string, lab?: string): Buffer {
  archives += 1;
  const manifest = { netsplitSubmission: 1, lab, labHash: 'ab'.repeat(32), files: [] };
  const files = {
    'src/index.ts': code,
    ...(lab !== undefined && { 'submission.json': JSON.stringify(manifest) }),
  };
  return desk.read(desk.tarGz(desk.write(files, `packed-${archives}`), '.'));
}

/** Checks which code is graded, and returns the files that are named beside it. */
async function namedIn(files: Readonly<Record<string, string | Buffer>>) {
  const submission = await takeIn(desk.write(files), 'raft');
  expect(submission.files).toEqual([{ path: 'index.ts', text: GRADED }]);
  return submission.passedOver ?? [];
}

test.each([
  ['raft/src', 'final.rar'],
  ['raft/src', 'raft/src.7z'],
  ['course/labs/raft/src', 'final.rar'],
  ['course/labs/raft/src', 'course/labs/raft/src/final.rar'],
])('beside %s, %s is named', async (folder, archive) => {
  expect(await namedIn({ [`${folder}/index.ts`]: GRADED, [archive]: RAR })).toEqual([archive]);
});

test('beside a lab’s folder, an archive is named only if it has other code for that lab', async () => {
  const files = {
    'labs/raft/src/index.ts': GRADED,
    'raft.tar.gz': packed(OTHER, 'raft'),
    'same.tar.gz': packed(GRADED, 'raft'),
    'swim.tar.gz': packed(OTHER, 'swim'),
    'labs/swim/src.rar': RAR,
    'offline/package.tgz': packed(OTHER),
  };
  expect(await namedIn(files)).toEqual(['raft.tar.gz']);
});

test('many archives in a repository do not refuse it', async () => {
  const many = Array.from({ length: 12 }, (_, at) => [`${at}.rar`, RAR]);
  const files = { 'labs/raft/src/index.ts': GRADED, ...Object.fromEntries(many) };
  expect(await namedIn(files)).toHaveLength(3);
});

test.each([
  ['final.rar', () => RAR],
  ['raft (1).tar.gz', () => packed(OTHER, 'raft').subarray(0, 60)],
  ['fixed.tar.gz', () => packed(OTHER)],
])('beside the archive that is graded, %s is named', async (name, content) => {
  const files = { 'raft.tar.gz': packed(GRADED, 'raft'), [name]: content() };
  expect(await namedIn(files)).toEqual([name]);
});

test('an earlier copy of the archive is not named', async () => {
  const files = { 'raft.tar.gz': packed(OTHER), 'raft (1).tar.gz': packed(GRADED) };
  expect(await namedIn(files)).toEqual([]);
});

test.each([
  ['index (1).ts', '// Mended.'],
  ['mended.ts', OTHER],
  ['src/server.ts', OTHER],
  ['node.py', '# Mended.'],
])('beside the archive that is graded, a loose %s is named', async (name, code) => {
  expect(await namedIn({ 'raft.tar.gz': packed(GRADED, 'raft'), [name]: code })).toEqual([name]);
});

test.each([
  ['index.ts', 'log.ts'],
  ['node.py', 'log.py'],
])('a loose file is named if the archive with %s has another %s', async (main, name) => {
  const archive = desk.read(desk.tarGz(desk.write({ [main]: '', [name]: 'old' }, 'packed'), '.'));
  const folder = desk.write({ 'raft.tar.gz': archive, [name]: 'mended' });
  expect(await takeIn(folder, 'raft')).toMatchObject({ passedOver: [name], ignored: [name] });
});

test('copies, tests and the files of the course are not named beside the archive', async () => {
  const files = {
    'raft.tar.gz': packed(GRADED, 'raft'),
    'index (1).ts': GRADED.replace('\n', '\r\n'),
    'server.test.ts': OTHER,
    'notes.ts': '',
    'plot.py': '',
    'labs/raft/starter/index.ts': OTHER,
    'packages/cli/src/index.ts': OTHER,
  };
  expect(await namedIn(files)).toEqual([]);
});
