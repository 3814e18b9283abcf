import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { openDownload } from '../../src/intake/download.ts';
import { INTAKE_LIMITS } from '../../src/intake/limits.ts';
import { IntakeRefused, type RefusalCode, takeIn } from '../../src/index.ts';
import { StudentsDesk } from './handing-in.ts';

let desk: StudentsDesk;
beforeEach(() => {
  desk = new StudentsDesk();
});
afterEach(() => desk.clear());

const SOLUTION = {
  'index.ts': "export { Server } from './server.ts';\n",
  'server.ts': 'export {}\n',
};

function within(folder: string, files: Readonly<Record<string, string>> = SOLUTION) {
  return Object.fromEntries(
    Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]),
  );
}

async function pathsOf(handedIn: string): Promise<readonly string[]> {
  return (await takeIn(handedIn, 'raft')).files.map(({ path }) => path);
}

async function refusal(
  handedIn: string,
  limits = INTAKE_LIMITS,
): Promise<{ code: RefusalCode; message: string }> {
  try {
    await takeIn(handedIn, 'raft', limits);
  } catch (error) {
    if (error instanceof IntakeRefused) return error;
    throw error;
  }
  throw new Error('it was taken in');
}

describe('what students hand in', () => {
  test.for([
    ['the files themselves', SOLUTION, ['index.ts', 'server.ts']],
    ['src/', within('src'), ['index.ts', 'server.ts']],
    ['a folder around them', within('alice'), ['index.ts', 'server.ts']],
    ['the lab’s folder', within('raft/src'), ['index.ts', 'server.ts']],
    [
      'a subfolder with an index of its own',
      { ...SOLUTION, 'log/index.ts': '' },
      ['index.ts', 'log/index.ts', 'server.ts'],
    ],
    [
      'a clone of the course, as GitHub packs it',
      {
        ...within('netsplit-main/labs/raft/src'),
        ...within('netsplit-main/labs/raft/starter'),
        ...within('netsplit-main/labs/raft/solution'),
        ...within('netsplit-main/labs/swim/src'),
        'netsplit-main/simulator/src/index.ts': '',
      },
      ['index.ts', 'server.ts'],
    ],
  ] as const)('%s: as a folder, a zip, a tar and a tar.gz', async ([, files, expected]) => {
    const folder = desk.write(files);
    expect(await pathsOf(folder)).toEqual(expected);
    expect(await pathsOf(desk.zip(folder))).toEqual(expected);
    expect(await pathsOf(desk.tar(folder, '.'))).toEqual(expected);
    expect(await pathsOf(desk.tarGz(folder, '.'))).toEqual(expected);
  });

  test('the hash depends on the code and not on the archive', async () => {
    const folder = desk.write(within('src'));
    const plain = await takeIn(desk.write(SOLUTION, 'plain'), 'raft');
    const zipped = await takeIn(desk.zip(folder), 'raft');
    const other = await takeIn(
      desk.write({ ...SOLUTION, 'server.ts': 'export { }' }, 'other'),
      'raft',
    );
    expect(zipped.hash).toBe(plain.hash);
    expect(other.hash).not.toBe(plain.hash);
  });

  test('only TypeScript is read: no manifests, settings or git hooks', async () => {
    const folder = desk.write({
      ...within('src'),
      'package.json': '{"scripts":{"preinstall":"touch /tmp/never"}}',
      '.npmrc': 'registry=http://elsewhere',
      '.git/hooks/post-checkout': '#!/bin/sh',
      '.git/index.ts': 'not mine',
      'src/tsconfig.json': '{}',
      'src/not-imported.js': '',
      'node_modules/evil/index.ts': 'not mine',
    });
    for (const handedIn of [folder, desk.zip(folder), desk.tarGz(folder, '.')]) {
      const { files, ignored } = await takeIn(handedIn, 'raft');
      expect(files.map(({ path }) => path)).toEqual(['index.ts', 'server.ts']);
      expect(ignored).toContain('package.json');
    }
  });

  test('odd names have no effect', async () => {
    const odd = '$(touch owned) ; rm -rf `.` & é.ts';
    const folder = desk.write({ ...SOLUTION, [odd]: '' });
    for (const handedIn of [folder, desk.zip(folder), desk.tar(folder, '.')]) {
      expect(await pathsOf(handedIn)).toContain(odd);
    }
  });

  test('nothing is written to the disk', async () => {
    const folder = desk.write(within('src'));
    const zip = desk.zip(folder);
    const before = readdirSync(desk.folder);
    await takeIn(zip, 'raft');
    expect(readdirSync(desk.folder)).toEqual(before);
  });
});

test.for<[string, (packed: Buffer) => Buffer]>([
  ['compressed twice', (packed) => gzipSync(packed)],
  ['padded with zeros', (packed) => Buffer.concat([packed, Buffer.alloc(100_000)])],
])('a tar that is %s opens as a hand-in and as a download', async ([, changed]) => {
  const tar = desk.tarGz(desk.write(SOLUTION), '.');
  writeFileSync(tar, changed(readFileSync(tar)));
  expect(await pathsOf(tar)).toEqual(['index.ts', 'server.ts']);
  await expect(openDownload(tar)).resolves.toBeDefined();
});

test('a download that is an empty tar is refused', async () => {
  const tar = desk.tarGz(desk.write(SOLUTION), '.');
  writeFileSync(tar, gzipSync(Buffer.alloc(10_240)));
  await expect(openDownload(tar)).rejects.toMatchObject({ code: 'damaged' });
});

describe('a hand-in is refused with a reason:', () => {
  test('a zip bomb and a gzip bomb', async () => {
    const folder = desk.write({ ...SOLUTION, 'zeros.ts': Buffer.alloc(200 * 1024 * 1024) });
    expect(await refusal(desk.zip(folder))).toMatchObject({
      code: 'bomb',
      message: expect.stringContaining("'zeros.ts' would unpack to") as string,
    });
    expect((await refusal(desk.tarGz(folder, '.'))).code).toBe('bomb');
  });

  test('a bomb in an ignored file of a tar that is compressed twice', async () => {
    const tar = desk.tarGz(desk.write({ ...SOLUTION, 'out.log': Buffer.alloc(200_000) }), '.');
    writeFileSync(tar, gzipSync(readFileSync(tar)));
    const taken = takeIn(tar, 'raft', { ...INTAKE_LIMITS, unpackedBytes: 100_000 });
    await expect(taken).rejects.toMatchObject({ code: 'bomb' });
  });

  test('a zip with a wrong size', async () => {
    const folder = desk.write({ ...SOLUTION, 'zeros.ts': Buffer.alloc(400_000, 'a') });
    const zip = desk.zip(folder);
    const bytes = readFileSync(zip);
    for (
      let at = bytes.indexOf('PK\x01\x02');
      at !== -1;
      at = bytes.indexOf('PK\x01\x02', at + 4)
    ) {
      if (bytes.readUInt32LE(at + 24) === 400_000) bytes.writeUInt32LE(10, at + 24);
    }
    writeFileSync(zip, bytes);
    expect((await refusal(zip)).code).toBe('damaged');
  });

  test('zip slip and tar slip', async () => {
    desk.write({ 'evil.ts': '' }, '.');
    const folder = desk.write(SOLUTION);
    execFileSync('zip', ['-q', join(desk.folder, 'slip.zip'), 'index.ts', '../evil.ts'], {
      cwd: folder,
    });
    expect(await refusal(join(desk.folder, 'slip.zip'))).toMatchObject({
      code: 'escapes',
      message: "'../evil.ts' leads out of the submission.",
    });
    expect((await refusal(desk.tar(folder, '-P', 'index.ts', '../evil.ts'))).code).toBe('escapes');
  });

  test('absolute paths', async () => {
    const folder = desk.write(SOLUTION);
    expect((await refusal(desk.tar(folder, '-P', join(folder, 'index.ts')))).code).toBe('escapes');
  });

  test('links, hard and symbolic', async () => {
    const folder = desk.write(SOLUTION);
    symlinkSync('/etc/passwd', join(folder, 'secret.ts'));
    expect((await refusal(folder)).code).toBe('link');
    expect((await refusal(desk.zip(folder, '-y'))).code).toBe('link');
    expect((await refusal(desk.tar(folder, '.'))).code).toBe('link');
    const hard = desk.write(SOLUTION, 'hard');
    execFileSync('ln', ['index.ts', 'again.ts'], { cwd: hard });
    expect((await refusal(desk.tar(hard, '.'))).code).toBe('link');
  });

  test('devices and pipes', async () => {
    const folder = desk.write(SOLUTION);
    execFileSync('mkfifo', [join(folder, 'pipe.ts')]);
    expect((await refusal(folder)).code).toBe('device');
    expect((await refusal(desk.tar(folder, '.'))).code).toBe('device');
    if (process.getuid?.() === 0) {
      const other = desk.write(SOLUTION, 'device');
      try {
        execFileSync('mknod', [join(other, 'null.ts'), 'c', '1', '3'], { stdio: 'pipe' });
      } catch {
        return; // A container may forbid it.
      }
      expect((await refusal(desk.tar(other, '.'))).code).toBe('device');
    }
  });

  test('too many files', async () => {
    const folder = desk.write(SOLUTION);
    mkdirSync(join(folder, 'many'));
    for (let at = 0; at < 100; at++) writeFileSync(join(folder, 'many', `f${at}.txt`), '');
    for (const handedIn of [folder, desk.zip(folder), desk.tarGz(folder, '.')]) {
      expect(await refusal(handedIn, { ...INTAKE_LIMITS, entries: 50 })).toMatchObject({
        code: 'too-many',
        message: expect.stringContaining('npx netsplit submit'),
      });
    }
  });

  test.for([
    ['a line break', 'two\nlines.ts'],
    ['a control code', 'bell\u0007.ts'],
    ['an escape sequence', '\u001b[2Jgone.ts'],
  ] as const)('%s in a name, which the message shows harmlessly', async ([, name]) => {
    const folder = desk.write({ ...SOLUTION, [name]: '' });
    for (const handedIn of [folder, desk.zip(folder), desk.tar(folder, '.')]) {
      const { code, message } = await refusal(handedIn);
      expect(code).toBe('odd-name');
      expect(message).not.toMatch(/\p{Cc}/u);
    }
  });

  test('a folder that holds two students', async () => {
    const folder = desk.write({ ...within('alice'), ...within('bob') });
    expect(await refusal(folder)).toMatchObject({
      code: 'several',
      message: expect.stringContaining("'alice', 'bob'") as string,
    });
    const other = desk.write({ ...within('alice/src'), ...within('bob/src') }, 'other');
    expect((await refusal(other)).code).toBe('several');
  });

  test('an empty folder, archive and file', async () => {
    const folder = desk.write({});
    expect((await refusal(folder)).code).toBe('empty');
    expect((await refusal(desk.tar(folder, '.'))).code).toBe('empty');
    writeFileSync(join(desk.folder, 'empty.zip'), '');
    expect((await refusal(join(desk.folder, 'empty.zip'))).code).toBe('empty');
  });

  test('a missing file, and a clone of the course without src/', async () => {
    expect(await refusal(desk.write({ 'server.ts': '' }))).toMatchObject({
      code: 'missing-file',
      message: expect.stringContaining('no index.ts') as string,
    });
    expect((await refusal(desk.write({ 'report.pdf': '' }, 'other'))).code).toBe('missing-file');
    expect(await refusal(desk.write(within('labs/raft/starter'), 'clone'))).toMatchObject({
      code: 'missing-file',
      message: expect.stringContaining('netsplit submit raft') as string,
    });
  });

  test('other files, and damaged archives', async () => {
    writeFileSync(join(desk.folder, 'essay.zip'), 'Dear grader');
    expect((await refusal(join(desk.folder, 'essay.zip'))).code).toBe('not-an-archive');
    const folder = desk.write({ ...SOLUTION, 'big.ts': 'let x = 1;\n'.repeat(20_000) });
    for (const archive of [desk.zip(folder), desk.tarGz(folder, '.'), desk.tar(folder, '.')]) {
      truncateSync(archive, Math.floor(statSync(archive).size / 2));
      expect((await refusal(archive)).code, archive).toBe('damaged');
    }
    expect((await refusal(join(desk.folder, 'none.zip'))).code).toBe('not-found');
  });

  test('a file in UTF-16, and a file that is too large', async () => {
    const folder = desk.write({ ...SOLUTION, 'binary.ts': Buffer.from([0xff, 0xfe, 0]) });
    expect((await refusal(folder)).code).toBe('no-text');
    const large = desk.write({ ...SOLUTION, 'large.ts': Buffer.alloc(600_000, 'a') }, 'large');
    expect((await refusal(large)).code).toBe('too-large');
  });

  test('two entries of one name', async () => {
    const folder = desk.write(SOLUTION);
    const tar = desk.tar(folder, '.');
    execFileSync('tar', ['-rf', tar, './index.ts'], { cwd: folder });
    expect((await refusal(tar)).code).toBe('twice');
  });
});

describe('a handout’s repository with a program in another language', () => {
  const SRC = 'labs/raft/src';
  const HANDOUT = {
    ...within(SRC),
    ...within('labs/raft/starter'),
    ...within('labs/swim/src'),
    ...within('labs/swim/starter'),
    'packages/languages/python/netsplit.py': '',
  };
  const PROGRAM = { 'raft-python/node.py': '' };
  const PACKAGES = Object.fromEntries(
    Array.from({ length: 11 }, (_, at) => [`offline/${at}.tgz`, '']),
  );

  test.for([
    ['src is untouched', PROGRAM, 'raft-python'],
    ['only line ends differ', { ...PROGRAM, [`${SRC}/server.ts`]: 'export {}\r\n' }, 'raft-python'],
    ['it has packages for use offline', { ...PROGRAM, ...PACKAGES }, 'raft-python'],
    ['the program has another name', { 'mine/node.go': '', 'swim-go/node.go': '' }, 'mine'],
    ['a file of src is changed', { ...PROGRAM, [`${SRC}/server.ts`]: '// mine' }, SRC],
    ['src has a new file', { ...PROGRAM, [`${SRC}/log.ts`]: '' }, SRC],
    ['src lacks a file', { ...PROGRAM, 'labs/raft/starter/log.ts': '' }, SRC],
    [
      'the programs are of another lab',
      { 'swim-go/node.go': '', 'labs/swim/mine/node.rs': '' },
      SRC,
    ],
  ] as const)('where %s', async ([, files, folder]) => {
    const repository = desk.write({ ...HANDOUT, ...files }, 'work/alice-main');
    expect((await takeIn(repository, 'raft')).folder).toBe(folder);
    const archive = desk.zip(join(repository, '..'));
    expect((await takeIn(archive, 'raft')).folder).toBe(`alice-main/${folder}`);
  });

  test('names the program beside a changed src', async () => {
    const changed = { ...HANDOUT, ...PROGRAM, 'swim-go/node.go': '', [`${SRC}/log.ts`]: '' };
    expect((await takeIn(desk.write(changed), 'raft')).passedOver).toEqual(['raft-python/node.py']);
  });

  test('is graded on src if there is no starter to compare it with', async () => {
    expect(await pathsOf(desk.write({ ...within(SRC), ...PROGRAM }))).toContain('index.ts');
  });

  test('is refused if it has two programs for the lab', async () => {
    const repository = desk.write({ ...HANDOUT, ...PROGRAM, 'raft-go/node.go': '' });
    expect((await refusal(repository)).code).toBe('several');
  });
});

test('a zip names the later index.ts and the archive with other code that it has beside the solution', async () => {
  const packed = (files: Record<string, string>, at: string) =>
    desk.read(desk.zip(desk.write(files, at)));
  const files = {
    ...SOLUTION,
    'index (1).ts': '// later',
    'log/index (1).ts': '',
    'final.zip': packed({ 'index.ts': '// other' }, 'other'),
  };
  const { passedOver } = await takeIn(desk.zip(desk.write(files)), 'raft');
  expect(passedOver).toEqual(['index (1).ts', 'final.zip']);
});

const STARTED = 'export class Server {}';
const WORKED = 'export class Server { term = 0; }';

test.each([
  [{ 'index.ts': STARTED, 'index-1.ts': WORKED }, ['index-1.ts']],
  [{ 'index.ts': STARTED, 'solution.ts': WORKED }, ['solution.ts']],
  [{ 'src/index.ts': STARTED, 'mine/index.ts': WORKED }, ['mine/index.ts']],
  [{ 'index.ts': "export * from './a.ts';", 'a.ts': STARTED, 'b.ts': WORKED }, ['b.ts']],
  [{ 'index.ts': WORKED, 'backup.ts': WORKED, 'notes.ts': 'export class Note {}' }, undefined],
  [{ 'src/index.ts': WORKED, 'starter/index.ts': STARTED }, undefined],
  [{ 'index.ts': STARTED, 'new/index.ts': WORKED }, ['new/index.ts']],
  [{ 'index.ts': `import './base';\n${WORKED}`, 'base/index.ts': STARTED }, undefined],
  [{ 'index.ts': WORKED, 'dist/index.d.ts': STARTED }, undefined],
  [{ 'raft/src/index.ts': STARTED, 'raft/index.ts': WORKED }, ['raft/index.ts']],
  [{ 'raft/src/index.ts': STARTED, 'raft (2)/src/index.ts': WORKED }, ['raft (2)/src/index.ts']],
  [{ 'raft/src/index.ts': STARTED, 'src-final/index.ts': WORKED }, ['src-final/index.ts']],
  [
    { 'raft/contract.ts': '', 'raft/src/index.ts': STARTED, 'raft/Copy of src/index.ts': WORKED },
    ['raft/Copy of src/index.ts'],
  ],
  [
    { 'src/raft/contract.ts': '', 'src/raft/src/index.ts': STARTED, 'src/raft/given.ts': WORKED },
    undefined,
  ],
  [{ 'raft/src/index.ts': STARTED, 'paxos/src/index.ts': WORKED }, undefined],
  [
    {
      'labs/raft/contract.ts': '',
      'labs/raft/solution/index.ts': WORKED,
      'labs/raft/src/index.ts': STARTED,
      'labs/raft/src-final/index.ts': WORKED,
    },
    ['labs/raft/src-final/index.ts'],
  ],
  [{ 'index.ts': STARTED, 'src.rar': 'Rar!', 'cut.zip': 'PK' }, ['cut.zip', 'src.rar']],
])('an unused file with other code for the same class is named: %j', async (files, named) => {
  expect((await takeIn(desk.write(files), 'raft')).passedOver).toEqual(named);
});

test.each(['index(1).ts', 'work/Index (2).ts', 'index-1-1.ts'])(
  'a lone %s is the index.ts',
  async (name) => {
    const { files } = await takeIn(desk.write({ [name]: WORKED, 'x.config.ts': '' }), 'raft');
    expect(files).toContainEqual({ path: 'index.ts', text: WORKED });
  },
);

test.each<Record<string, string>>([
  { 'index-2.ts': WORKED, 'main.ts': "export * from './index-2.ts';" },
  { 'server.ts': WORKED, 'old/index(1).ts': STARTED },
])('a numbered index.ts that is only a part keeps its name: %j', async (files) => {
  expect((await refusal(desk.write(files))).code).toBe('missing-file');
});

test.each([
  ['node(1).py', 'node.py'],
  ['work/node (2).go', 'node.go'],
])('a lone %s is the main file of a program', async (name, main) => {
  const { files, ignored } = await takeIn(desk.write({ [name]: '# worked' }), 'raft');
  expect(files).toEqual([{ path: main, text: '# worked' }]);
  expect(ignored).toEqual([]);
});

test('a later copy of the main file of a program is named', async () => {
  const files = { 'node.py': '# started', 'node(1).py': '# worked', 'node(2).py': '# started' };
  expect((await takeIn(desk.write(files), 'raft')).passedOver).toEqual(['node(1).py']);
});
