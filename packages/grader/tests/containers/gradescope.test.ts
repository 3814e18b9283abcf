import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { bundleHidden } from '../../src/index.ts';

const PACK = resolve(import.meta.dirname, '../../containers/gradescope/pack.sh');
const CAN_PACK =
  process.platform !== 'win32' &&
  ['zip', 'unzip'].every((tool) => spawnSync(tool, ['-v']).status === 0);

const COPY = 'the copy';
const ZIP = 'autograder.zip';
const LAB_FILE = 'labs/paxos/lab.json';
const OF_COPY = ['--course', COPY, 'paxos', ZIP];

let dir: string;

/** As much of a handout as packing looks at. */
function handOut({ staff }: { readonly staff: boolean }): void {
  const cwd = join(dir, COPY);
  mkdirSync(join(cwd, 'labs/paxos'), { recursive: true });
  writeFileSync(join(cwd, LAB_FILE), 'of the term');
  const marker = { netsplitHandout: 1, labs: ['paxos'], staff, variant: '2027-spring' };
  writeFileSync(join(cwd, 'netsplit-handout.json'), JSON.stringify(marker, undefined, 2));
  const author = ['-c', 'user.name=Ada', '-c', 'user.email=ada@uni.example'];
  for (const command of ['init', 'add .', 'commit --no-gpg-sign -m Begin']) {
    execFileSync('git', [...author, ...command.split(' ')], { cwd, stdio: 'pipe' });
  }
}

function pack(args: readonly string[], settings: Readonly<Record<string, string>> = {}) {
  const env = { ...process.env, ...settings };
  return spawnSync('bash', [PACK, ...args], { cwd: dir, env, encoding: 'utf8' });
}

function write(path: string, text: string): void {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), text);
}

const inZip = (path: string): Buffer => execFileSync('unzip', ['-p', ZIP, path], { cwd: dir });

const inCourse = (path: string): string =>
  execFileSync('tar', ['-xzOf', '-', path], { input: inZip('course.tar.gz'), encoding: 'utf8' });

/** Runs pack.sh, expects exit code 2 and no zip, and returns its error message. */
function refusal(...call: Parameters<typeof pack>): string {
  const { status, stderr } = pack(...call);
  expect(status).toBe(2);
  expect(existsSync(join(dir, ZIP))).toBe(false);
  return stderr;
}

describe.skipIf(!CAN_PACK)('packing an autograder for Gradescope', () => {
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'netsplit-pack-'));
  });
  afterEach(() => rmSync(dir, { recursive: true, force: true }));

  it('packs a staff copy, and names its variant', () => {
    handOut({ staff: true });
    const { status, stdout, stderr } = pack(OF_COPY);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toContain('lab paxos (variant 2027-spring)');
    expect(inCourse(LAB_FILE)).toBe('of the term');
  });

  it('takes --course after the hidden tests', () => {
    handOut({ staff: true });
    mkdirSync(join(dir, 'ours'));
    writeFileSync(join(dir, 'ours/index.ts'), 'hidden');
    expect(pack(['paxos', ZIP, 'ours', '--course', COPY]).status).toBe(0);
    expect(inCourse(LAB_FILE)).toBe('of the term');
    expect(String(inZip('hidden/index.ts'))).toContain('hidden');
  });

  it('packs hidden tests that a link leads to', () => {
    handOut({ staff: true });
    mkdirSync(join(dir, 'ours'));
    writeFileSync(join(dir, 'ours/index.ts'), 'hidden');
    symlinkSync('ours', join(dir, 'link'));
    expect(pack([...OF_COPY, 'link']).status).toBe(0);
    expect(String(inZip('hidden/index.ts'))).toContain('hidden');
  });

  it('packs the files that hidden tests import from other folders', async () => {
    handOut({ staff: true });
    write(`${COPY}/labs/paxos/tests/scenes.ts`, "export const tests = ['a scene of the lab'];");
    write('ours/index.ts', `export * from '../${COPY}/labs/paxos/tests/scenes.ts';`);
    expect(pack([...OF_COPY, 'ours']).status).toBe(0);
    execFileSync('unzip', ['-q', ZIP, '-d', 'source'], { cwd: dir });
    expect(await bundleHidden(join(dir, 'source/hidden'))).toContain('a scene of the lab');
  });

  it('refuses hidden tests that import a missing file, or the lab without the variant', () => {
    handOut({ staff: true });
    write('ours/index.ts', "export * from '../clone/labs/paxos/tests/scenes.ts';");
    expect(refusal([...OF_COPY, 'ours'])).toMatch(/scenes\.ts[^]*cannot be read/);
    write('clone/labs/paxos/tests/scenes.ts', 'export const tests = [];');
    expect(refusal([...OF_COPY, 'ours'])).toContain('another copy of lab paxos');
  });

  it('needs an installed clone only for imports from other folders', () => {
    handOut({ staff: true });
    const scripts = 'clone/packages/grader/containers/gradescope';
    cpSync(dirname(PACK), join(dir, scripts), { recursive: true });
    const args = [`${scripts}/pack.sh`, ...OF_COPY, 'ours'];
    write('ours/index.ts', "export * from './a/tests.ts';");
    write('ours/a/tests.ts', "export * from '../scenes.ts';");
    expect(spawnSync('bash', args, { cwd: dir }).status).toBe(0);
    write('ours/scenes.ts', "export * from '../shared.ts';");
    expect(String(spawnSync('bash', args, { cwd: dir }).stderr)).toMatch(/scenes\.ts[^]*npm ci/);
  });

  it('says that the lab’s own hidden tests count only if they are named', () => {
    handOut({ staff: true });
    write(`${COPY}/labs/paxos/hidden/index.ts`, 'export const tests = [];');
    expect(pack(OF_COPY).stderr).toContain('labs/paxos/hidden are not graded');
  });

  it('keeps nothing of an earlier zip whose name is given without .zip', () => {
    handOut({ staff: true });
    write('ours/index.ts', 'export const tests = [];');
    pack([...OF_COPY, 'ours']);
    pack(['--course', COPY, 'paxos', 'autograder']);
    expect(String(execFileSync('unzip', ['-l', ZIP], { cwd: dir }))).not.toContain('hidden');
  });

  it('says that it leaves out what is not committed', () => {
    handOut({ staff: true });
    writeFileSync(join(dir, COPY, LAB_FILE), 'changed');
    expect(pack(OF_COPY).stderr).toContain('not committed');
    expect(inCourse(LAB_FILE)).toBe('of the term');
  });

  it('passes the languages on, and says that they have to be installed', () => {
    handOut({ staff: true });
    const { stderr } = pack(OF_COPY, { NETSPLIT_LANGUAGES: 'python,go' });
    const input = `${String(inZip('netsplit.env'))}echo "$NETSPLIT_LANGUAGES"`;
    expect(execFileSync('bash', { input, encoding: 'utf8' })).toBe('python,go\n');
    expect(stderr).toContain('setup.sh has to install python,go');
  });

  it('refuses other languages without the jail', () => {
    handOut({ staff: true });
    const settings = { NETSPLIT_LANGUAGES: 'python', NETSPLIT_UNSAFE_NO_JAIL: 'yes' };
    expect(refusal(OF_COPY, settings)).toContain('only in the jail');
  });

  it('refuses a handout for students', () => {
    handOut({ staff: false });
    expect(refusal(OF_COPY)).toMatch(/handout for students[^]*--with-solutions/);
  });

  it('refuses a copy without a history', () => {
    handOut({ staff: true });
    rmSync(join(dir, COPY, '.git'), { recursive: true });
    expect(refusal(OF_COPY)).toContain('is not committed');
  });

  it.each([
    [['--course', COPY, 'raft', ZIP], 'There is no lab raft'],
    [['--course', 'nowhere', 'paxos', ZIP], 'There is no folder nowhere'],
    [['paxos', ZIP, '--course'], '--course needs a folder'],
    [['paxos', ZIP, '--variant'], 'There is no option --variant'],
    [[...OF_COPY, `${COPY}/labs`], 'has no index.ts'],
    [['paxos', ZIP, COPY], 'Name it with --course'],
  ])('refuses %j', (args, reason) => {
    handOut({ staff: true });
    expect(refusal(args)).toContain(reason);
  });
});
