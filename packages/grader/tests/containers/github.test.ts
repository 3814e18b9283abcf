import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readHandInFacts } from '../../src/gradebook/hand-in-facts.ts';
import { findSubmissions } from '../../src/intake/submissions.ts';

const SCRIPTS = resolve(import.meta.dirname, '../../containers/github');

/**
 * A `gh` that keeps repositories as folders in `$GITHUB` and logs its calls. `carl` has pushed nothing. It reads its standard input, as
 * the real one may.
 */
const GH = `#!/usr/bin/env bash
cat > /dev/null
echo "$*" >> "$GITHUB/log"
case "$1 $2" in
  'repo view') [ -d "$GITHUB/$3" ] || exit 1; echo main ;;
  'repo create') git clone --quiet "$GITHUB/your-org/raft" "$GITHUB/$3" ;;
  'repo clone') git clone --quiet "$GITHUB/$3" "$4" ;;
  'api repos/your-org/raft-carl/activity?ref=main') ;;
  'api repos/'*) echo 2026-10-26T21:10:00Z ;;
esac
`;

let dir: string;

function run(script: string, ...args: readonly string[]) {
  const env = {
    ...process.env,
    PATH: `${join(dir, 'bin')}${delimiter}${process.env['PATH']}`,
    GITHUB: join(dir, 'github'),
  };
  return spawnSync('bash', [join(SCRIPTS, script), ...args], { cwd: dir, env, encoding: 'utf8' });
}

describe.skipIf(process.platform === 'win32')('a course in plain GitHub repositories', () => {
  beforeAll(() => {
    dir = mkdtempSync(join(tmpdir(), 'netsplit-github-'));
    mkdirSync(join(dir, 'bin'));
    writeFileSync(join(dir, 'bin/gh'), GH);
    chmodSync(join(dir, 'bin/gh'), 0o755);
    const template = join(dir, 'github/your-org/raft');
    mkdirSync(template, { recursive: true });
    writeFileSync(join(template, 'README.md'), 'the course');
    const git = (...args: readonly string[]) =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b.example', ...args], {
        cwd: template,
      });
    git('init', '--quiet', '--initial-branch=main');
    git('add', '.');
    git('commit', '--quiet', '-m', 'course');
    writeFileSync(join(dir, 'students.txt'), 'alice\r\nbob\n\ncarl');
  });

  afterAll(() => rmSync(dir, { recursive: true, force: true }));

  it('gives each student a repository, and the second time only a new invitation', () => {
    const first = run('hand-out.sh', 'your-org/raft', 'students.txt');
    expect(first.status, first.stderr).toBe(0);
    for (const student of ['alice', 'bob', 'carl']) {
      expect(existsSync(join(dir, `github/your-org/raft-${student}/README.md`))).toBe(true);
    }
    const again = run('hand-out.sh', 'your-org/raft', 'students.txt');
    expect(again.stdout).toContain('your-org/raft-carl exists');
    const calls = readFileSync(join(dir, 'github/log'), 'utf8');
    expect(calls.match(/^repo create/gm)).toHaveLength(3);
    expect(calls).toContain('PUT repos/your-org/raft-bob/collaborators/bob -f permission=push');
  });

  it('collects the hand-ins with their times, in the form that is graded', async () => {
    for (const _ of [1, 2]) {
      const collected = run('collect.sh', 'your-org/raft', 'students.txt', 'raft-submissions/');
      expect(collected.status, collected.stderr).toBe(0);
      expect(collected.stdout).toContain('carl has pushed nothing');
    }
    const { submissions, leftOut } = await findSubmissions(join(dir, 'raft-submissions'));
    expect(submissions.map(({ who }) => who?.github)).toEqual(['alice', 'bob']);
    expect(leftOut).toEqual([]);
    expect(readHandInFacts(join(dir, 'raft-submissions-times.csv'))).toMatchObject([
      { name: 'alice', handedInAt: '2026-10-26T21:10:00.000Z' },
      { name: 'bob' },
    ]);
  });

  it('keeps the times of students whom a later list leaves out, or names them', () => {
    const times = join(dir, 'raft-submissions-times.csv');
    writeFileSync(join(dir, 'one.txt'), '\uFEFFalice\r\n');
    const collect = () => run('collect.sh', 'your-org/raft', 'one.txt', 'raft-submissions');
    expect(collect().status).toBe(0);
    expect(readHandInFacts(times)).toMatchObject([{ name: 'alice' }, { name: 'bob' }]);
    rmSync(times);
    expect(collect()).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/no time.*: bob\n/),
    });
  });

  it('goes on after a student without a repository, and leaves no old times if it breaks off', () => {
    writeFileSync(join(dir, 'more.txt'), 'dora\nalice\n');
    const collect = () => run('collect.sh', 'your-org/raft', 'more.txt', 'more');
    expect(collect()).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/nothing: dora\n/),
    });
    expect(readHandInFacts(join(dir, 'more-times.csv'))).toMatchObject([{ name: 'alice' }]);
    mkdirSync(join(dir, 'more/raft-dora'));
    expect(collect().status).toBe(1);
    expect(existsSync(join(dir, 'more-times.csv'))).toBe(false);
  });

  it('refuses a list that holds something else than names', () => {
    writeFileSync(join(dir, 'wrong.txt'), 'alice,alice@uni.example\n');
    const { status, stderr } = run('hand-out.sh', 'your-org/raft', 'wrong.txt');
    expect(status).toBe(2);
    expect(stderr).toContain('This is no name on GitHub: alice,alice@uni.example');
  });
});
