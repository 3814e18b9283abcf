import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { gradeSubmission } from '../../src/index.ts';
import { doubtfulFile, parseInProcess } from '../../src/grade/parse-check.ts';
import { isPlainSource } from '../../src/grade/plain-source.ts';
import { labDirOf, testsOf } from '../jail/two-hosts.ts';

const nested = (open: string, close: string, times: number): string =>
  `${open.repeat(times)}1${close.repeat(times)}`;

describe('a source that is not plain', () => {
  test.each([
    ['brackets', nested('(', ')', 100_000)],
    ['half of them', '('.repeat(100_000)],
    ['generics or arrows', nested('<T>(', ')', 40)],
    ['comparisons or generics', `${'a < b < '.repeat(2000)}c`],
    ['templates', nested('`${', '}`', 50_000)],
    ['statements', 'if(a)'.repeat(10_000)],
    ['choices', `${'a ? (b) : '.repeat(40)}c`],
    ['blocks', '{'.repeat(50_000)],
  ])('%s', (_, text) => {
    expect(isPlainSource(text)).toBe(false);
  });

  test('does not exist in the course', () => {
    for (const lab of [
      'first-contact',
      'gossip',
      'swim',
      'raft',
      'byzantine-agreement',
      'paxos',
      'consistent-hashing',
      'lamport-clocks',
      'primary-backup',
    ]) {
      for (const folder of ['solution', 'starter']) {
        const from = join(labDirOf(lab), folder);
        for (const name of readdirSync(from).filter((one) => one.endsWith('.ts'))) {
          const isPlain = isPlainSource(readFileSync(join(from, name), 'utf8'));
          expect({ lab, folder, name, isPlain }).toMatchObject({ isPlain: true });
        }
      }
    }
  });
});

test('a file is doubtful if only the scanner finds it plain', () => {
  // The scanner takes the generics for a regular expression.
  const hidden = { path: 'b.ts', text: `x = a! / ${nested('<T>(', ')', 40)} / 2;` };
  expect(isPlainSource(hidden.text)).toBe(true);
  expect(doubtfulFile([{ path: 'a.ts', text: 'export {};' }, hidden])).toBe(hidden);
});

describe('code that crashes its parser', () => {
  let home: string;
  beforeAll(() => {
    home = mkdtempSync(join(tmpdir(), 'netsplit-legible-'));
    mkdirSync(join(home, 'src'));
  });
  afterAll(() => rmSync(home, { recursive: true, force: true }));

  test.each([
    ['templates in templates', `export const a = ${nested('`${', '}`', 50_000)};`],
    ['blocks without an end', '{'.repeat(60_000)],
  ])('%s: is refused, and the grader goes on', async (_, code) => {
    writeFileSync(join(home, 'src/index.ts'), code);
    const [first] = await testsOf('first-contact');
    if (first === undefined) throw new Error('the lab has no tests');
    const { verdicts, problem } = await gradeSubmission({
      submission: home,
      lab: 'first-contact',
      labDir: labDirOf('first-contact'),
      tests: [first],
      seeds: [1],
      host: 'direct',
    });
    expect(verdicts).toMatchObject([{ status: 'failed', why: 'not-loaded' }]);
    expect(problem).toContain('src/index.ts');
  });
});

describe('parsing in a separate process', () => {
  /** A parser of TypeScript tries 2^40 ways to read this, and never ends. */
  const ENDLESS = `export const a = ${nested('<T>(', ')', 40)};`;
  const LIMIT_MS = 2000;
  const PATIENCE_MS = 100_000;
  let home: string;
  beforeEach(() => {
    home = mkdtempSync(join(tmpdir(), 'netsplit-legible-'));
    mkdirSync(join(home, 'src'));
    // A lab outside of the course.
    writeFileSync(join(home, 'package.json'), '{ "type": "module" }');
    for (const name of ['contract.ts', 'given.ts']) {
      cpSync(join(labDirOf('first-contact'), name), join(home, name));
    }
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true, force: true });
  });
  const read = (code: string, limitMs: number) => {
    writeFileSync(join(home, 'src/index.ts'), code);
    return parseInProcess(home, home, limitMs);
  };

  test('ends when the parser returns, with or without errors', async () => {
    const solution = join(labDirOf('first-contact'), 'solution/index.ts');
    expect(await read(readFileSync(solution, 'utf8'), PATIENCE_MS)).toBe('read');
    // A program that uses the grader as a library has no launcher.
    vi.stubEnv('NETSPLIT_LAUNCHER', undefined);
    expect(await read('this is no TypeScript', PATIENCE_MS)).toBe('read');
  });

  test('ends when the stack of the parser overflows', async () => {
    const code = `export const a = ${nested('`${', '}`', 50_000)};`;
    expect(await read(code, PATIENCE_MS)).not.toBe('endless');
  });

  test('ends when the process crashes', async () => {
    writeFileSync(join(home, 'contract.ts'), "process.kill(process.pid, 'SIGKILL');");
    expect(await read('export {};', PATIENCE_MS)).toBe('died');
  });

  // The parser would never end by itself, so only the limit can end it.
  test('ends at the time limit, and leaves no process', async () => {
    // A mark in the environment identifies the parser's process and those that it starts.
    vi.stubEnv('PATH', [process.env['PATH'], home].join(delimiter));
    expect(await read(ENDLESS, LIMIT_MS)).toBe('endless');
    if (process.platform === 'linux') expect(await runningWith(home)).toEqual([]);
  });
});

/** Processes with a mark in their environment that still run after ten seconds. */
async function runningWith(mark: string): Promise<readonly string[]> {
  let running: readonly string[] = [];
  for (let tries = 0; tries < 100; tries++) {
    running = readdirSync('/proc').filter((pid) => /^\d+$/.test(pid) && holds(pid, mark));
    if (running.length === 0) return [];
    await pause(100);
  }
  return running;
}

function holds(pid: string, mark: string): boolean {
  try {
    return (
      Number(pid) !== process.pid && readFileSync(`/proc/${pid}/environ`, 'utf8').includes(mark)
    );
  } catch {
    return false;
  }
}
