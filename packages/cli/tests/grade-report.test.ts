import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FIRST, writeGradedRound } from './graded-class.ts';
import { asked, typed } from './in-process.ts';

let dir: string;

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'netsplit-report-'));
  await writeGradedRound(join(dir, 'results'));
}, 120_000);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const OUT = ['--out', 'results'];
const text = (path: string): string => readFileSync(join(dir, 'results', path), 'utf8');
const points = (): Record<string, number> =>
  Object.fromEntries(
    text('reports/grades.jsonl')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { student: { id: string }; points: number })
      .map(({ student: { id }, points: own }) => [id, own]),
  );

const ALIKE = '<bdi>The lab’s own solution</bdi>';

describe('a class that is graded', () => {
  test('is reported with the lab’s own points', async () => {
    const said = await typed({ dir }, 'grade', 'report', ...OUT);
    expect(said.exitCode).toBe(0);
    expect(said.stdout).toContain('2 of 2 students have a hand-in');
    expect(Object.keys(points())).toEqual(['alice', 'bob']);
    const { A1 = 0, A2 = 0 } = labPoints();
    expect(points()).toEqual({ alice: A1 + 1, bob: A1 + A2 + 1 });
    expect(text('reports/students/alice/report.html')).not.toContain('SECRET');
    expect(text('reports/class.html')).toContain('the second');
    // Bob handed in what everybody can read.
    expect(text('reports/class.html')).toContain(ALIKE);
    await typed({ dir }, 'grade', 'report', ...OUT, '--no-similar');
    expect(text('reports/class.html')).not.toContain(ALIKE);
  });

  test('gets new points from a rubric and decisions, without running code', async () => {
    writeFileSync(
      join(dir, 'results/rubric.json'),
      JSON.stringify({
        netsplitRubric: 1,
        parts: { B: { needs: ['A'] } },
        tests: { A1: { points: 10 }, A2: { points: 30 } },
        hiddenPoints: 5,
      }),
    );
    await typed({ dir }, 'grade', 'report', ...OUT);
    expect(points()).toEqual({ alice: 10, bob: 45 });

    const isVoid = await asked(
      { dir },
      'grade',
      'void',
      'a2',
      ...OUT,
      '--why',
      'unclear',
      '--by',
      'ta',
    );
    expect(isVoid).toMatchObject({ kind: 'void', test: 'A2', by: 'ta', why: 'unclear', id: 1 });
    await typed({ dir }, 'grade', 'report', ...OUT);
    expect(points()).toEqual({ alice: 45, bob: 45 });

    await typed({ dir }, 'grade', 'withdraw', '1', ...OUT);
    await typed(
      { dir },
      'grade',
      'override',
      'alice',
      '12,5',
      '--test',
      'A2',
      ...OUT,
      '--why',
      'a slip',
    );
    const said = await typed({ dir }, 'grade', 'comment', 'Alice', 'Look at <A2>.', ...OUT);
    expect(said.stdout).toContain('npx netsplit grade report --out results\n');
    expect(said.stdout).toContain('alice will read this. (decision 4 of round autumn)');
    await typed({ dir }, 'grade', 'report', ...OUT);
    expect(points()).toEqual({ alice: 22.5, bob: 45 });
    expect(text('reports/students/alice/report.html')).toContain('Look at &lt;A2&gt;.');
  });

  test('is compared with a roster: missing students, and hand-ins without a student', async () => {
    writeFileSync(join(dir, 'roster.csv'), 'student,name\nbob,Bob B.\ncarl,Carl\n');
    const answer = await asked(
      { dir },
      'grade',
      'report',
      ...OUT,
      '--roster',
      'roster.csv',
      '--to',
      'elsewhere',
    );
    expect(answer).toMatchObject({
      students: 2,
      handedIn: 1,
      unclaimed: [{ student: 'alice', why: 'the roster has no student of this name' }],
    });
    expect(existsSync(join(dir, 'elsewhere/students/carl/report.html'))).toBe(true);
    const { stdout } = await typed(
      { dir },
      'grade',
      'report',
      ...OUT,
      '--roster',
      'roster.csv',
      '--to',
      'elsewhere',
    );
    expect(stdout).toContain('Decision 3 has no effect: the class has no student alice.');
  });

  test('warns that a cap keeps a right solution below the total', async () => {
    const report = async (rules: object) => {
      const parts = { A: { points: 6, ...rules }, B: { points: 4 } };
      writeFileSync(join(dir, 'cap.json'), JSON.stringify({ netsplitRubric: 1, parts }));
      const options = [...OUT, '--to', 'elsewhere', '--rubric', 'cap.json'];
      return (await typed({ dir }, 'grade', 'report', ...options)).stdout;
    };
    expect(await report({ cap: 3 })).toContain('earns only 7 of 10 points');
    expect(await report({ cap: 6 })).not.toContain('earns only');
  });

  test.each([
    [
      { parts: { B: { points: 20 } }, tests: { Z1: { extraCredit: true } } },
      'The 20 points of part B',
    ],
    [{ parts: { B: { points: 50 } }, hiddenPoints: 0 }, 'The 50 points of part B'],
    [{ parts: { B: { points: 5, extraCredit: true } }, outOf: 100, cap: 105 }, 'before "outOf"'],
  ])('warns of a rubric whose numbers have no effect: %j', async (rules, warning) => {
    writeFileSync(join(dir, 'odd.json'), JSON.stringify({ netsplitRubric: 1, ...rules }));
    const options = [...OUT, '--to', 'elsewhere', '--rubric', 'odd.json', '--no-similar'];
    expect((await typed({ dir }, 'grade', 'report', ...options)).stdout).toContain(warning);
  });

  test('warns that a due date has no effect on hand-ins without a time', async () => {
    const warning = 'Hand-ins that count as in time, because their time is unknown: 1.';
    const report = async (...more: string[]) =>
      (await typed({ dir }, 'grade', 'report', ...OUT, '--to', 'elsewhere', ...more)).stdout;
    expect(await report()).not.toContain('time is unknown');
    writeFileSync(join(dir, 'due.json'), '{ "netsplitRubric": 1, "dueAt": "2026-10-05T00:00Z" }');
    writeFileSync(join(dir, 'times.csv'), 'student,handed in\nbob,2026-10-04T00:00Z\n');
    expect(await report('--rubric', 'due.json', '--times', 'times.csv')).toContain(warning);
  });

  test.each([
    ['Liddell', 'Did you mean s1 (Alice Liddell)?'],
    ['Bob Marsh', 'Did you mean s2 (Bob Marsh) or s3 (Bob Marsh)?'],
  ])('offers students for the name %s', async (name, hint) => {
    const roster = 'student,name\ns1,Alice Liddell\ns2,Bob Marsh\ns3,Bob Marsh\n';
    writeFileSync(join(dir, 'names.csv'), roster);
    const args = ['comment', name, 'Well done.', '--roster', 'names.csv'];
    expect((await typed({ dir }, 'grade', ...args, ...OUT)).trouble?.hint).toBe(hint);
  });

  test('is reported without names, with a kept secret', async () => {
    await typed({ dir }, 'grade', 'report', ...OUT, '--anonymous');
    expect(text('anonymous/class.html')).not.toMatch(/alice|bob/i);
    expect(text('anonymous/class.html')).not.toContain(ALIKE);
    if (process.platform !== 'win32') {
      expect(statSync(join(dir, 'results/pseudonyms.secret')).mode & 0o077).toBe(0);
    }
  });

  test('deletes all data of a student, and none of the others', async () => {
    cpSync(join(dir, 'results'), join(dir, 'kept'), { recursive: true });
    await typed({ dir }, 'grade', 'report', '--out', 'kept');
    const page = (student: string): string =>
      join(dir, `kept/reports/students/${student}/report.html`);
    expect(readFileSync(page('alice'), 'utf8')).toContain('A STORY OF ALICE.');
    expect(holding('kept', 'A STORY OF ALICE.')).not.toEqual([]);
    expect(holding('kept', 'class/alice')).not.toEqual([]);
    expect(holding('kept/anonymous', 'THE RULE')).not.toEqual([]);
    const roster = join(dir, 'kept/roster.csv');
    writeFileSync(
      roster,
      'student,name,email,github\ns1,A. Liddell,al@uni.example,alice\nbob,Bob,,\n',
    );
    const asked = await typed({ dir }, 'grade', 'forget', 'al@uni.example', '--out', 'kept');
    expect(asked.stdout).toContain('Would delete 1 hand-in of s1');
    const said = await typed(
      { dir },
      'grade',
      'forget',
      'AL@uni.example',
      '--out',
      'kept',
      '--yes',
    );
    expect(said.exitCode, said.stderr).toBe(0);
    expect(said.stdout).toContain('The roster still has s1');
    expect(holding('kept/anonymous', 'THE RULE')).toEqual([]);
    rmSync(roster);
    await typed({ dir }, 'grade', 'report', '--out', 'kept');
    expect(holding('kept', 'A STORY OF ALICE.')).toEqual([]);
    expect(holding('kept', 'class/alice')).toEqual([]);
    expect(existsSync(page('alice'))).toBe(false);
    expect(existsSync(page('bob'))).toBe(true);
  });

  test('keeps the rubric and the assignment of the reports when it deletes a student', async () => {
    cpSync(join(dir, 'results'), join(dir, 'ruled'), { recursive: true });
    writeFileSync(join(dir, 'mine.json'), '{"netsplitRubric":1,"outOf":777}');
    const grade = (...words: string[]) => typed({ dir }, 'grade', ...words, '--out', 'ruled');
    await grade('report', '--rubric', 'mine.json', '--assignment', 'FC (31)');
    await grade('forget', 'alice', '--yes');
    expect(readFileSync(join(dir, 'ruled/reports/canvas.csv'), 'utf8')).toMatch(/FC \(31\)[^]*777/);
    expect((await grade('report')).stderr).toContain('written with --rubric mine.json');
    expect((await grade('report')).stderr).not.toContain('earlier reports');
  });

  test('prints commands for the next reports that keep the rubric', async () => {
    cpSync(join(dir, 'results'), join(dir, 'again'), { recursive: true });
    writeFileSync(join(dir, 'ours.json'), '{"netsplitRubric":1}');
    const grade = (...words: string[]) => typed({ dir }, 'grade', ...words, '--out', 'again');
    const command = 'npx netsplit grade report --out again --rubric ours.json';
    const { stderr } = await grade('report', '--rubric', 'ours.json');
    expect(stderr).toContain(`not written again. To do that: ${command} --anonymous`);
    rmSync(join(dir, 'again/pseudonyms.secret'));
    expect((await grade('report', '--rubric', 'ours.json')).stderr).toContain('their --secret');
    expect((await grade('void', 'A1', '--why', 'unclear')).stdout).toContain(`${command}\n`);
  });

  test('tells students of a void hidden test without its id', async () => {
    cpSync(join(dir, 'results'), join(dir, 'voided'), { recursive: true });
    const grade = (...words: string[]) => typed({ dir }, 'grade', ...words, '--out', 'voided');
    await grade('void', 'Z1', '--why', 'unclear');
    await grade('comment', 'bob', 'Well argued.', '--test', 'Z1');
    await grade('report');
    expect(holding('voided/reports/students', 'Z1')).toEqual([]);
    const page = readFileSync(join(dir, 'voided/reports/students/bob/report.html'), 'utf8');
    expect(page).toContain('Hidden test 1: The test is void');
    expect(page).toContain('on hidden test 1');
    expect(
      holding('voided/reports/students', 'Well argued.').map((path) => basename(path)),
    ).toEqual(['classroom.json', 'report.html', 'results.json']);
  });

  test('deletes no student while the rubric of the last reports is gone or does not fit', async () => {
    cpSync(join(dir, 'results'), join(dir, 'moved'), { recursive: true });
    const grade = (...words: string[]) => typed({ dir }, 'grade', ...words, '--out', 'moved');
    const rubric = (file: string, more: object) =>
      writeFileSync(join(dir, file), JSON.stringify({ netsplitRubric: 1, ...more }));
    rubric('next.json', {});
    await grade('report', '--rubric', 'next.json');
    rubric('next.json', { parts: { G: { points: 1 } } });
    expect((await grade('forget', 'alice', '--yes')).trouble?.message).toContain('parts.G');
    rmSync(join(dir, 'next.json'));
    expect((await grade('forget', 'alice', '--yes')).trouble?.message).toContain('is gone');
    rubric('moved/rubric.json', { outOf: 555 });
    const { stdout, stderr } = await grade('forget', 'alice', '--yes');
    expect(stdout).toContain('1 hand-in, 1 solution that');
    expect(stderr).toContain('so it replaces --rubric next.json');
    expect(readFileSync(join(dir, 'moved/reports/canvas.csv'), 'utf8')).toContain('555');
  });

  test('puts nothing of a hidden test into the folders of students', async () => {
    await typed({ dir }, 'grade', 'report', '--out', 'results', '--to', 'sent');
    expect(holding('sent/students', 'THE SECRET')).toEqual([]);
  });

  test('keeps the pseudonyms of another secret when it deletes a student', async () => {
    cpSync(join(dir, 'results'), join(dir, 'hidden'), { recursive: true });
    const options = ['--out', 'hidden', '--secret', 'term.secret'];
    const pseudonyms = () => readdirSync(join(dir, 'hidden/anonymous/students'));
    await typed({ dir }, 'grade', 'report', '--anonymous', ...options);
    const before = pseudonyms();
    expect((await typed({ dir }, 'grade', 'forget', 'alice', '--yes', ...options)).exitCode).toBe(
      0,
    );
    expect(pseudonyms()).toHaveLength(1);
    expect(before).toContain(pseudonyms()[0]);
  });

  test('says which override holds again after one is withdrawn', async () => {
    const override = (score: string) =>
      asked({ dir }, 'grade', 'override', 'bob', score, '--out', 'kept', '--why', 'x');
    const [first, second] = [await override('2'), await override('1')];
    const { stdout } = await typed(
      { dir },
      'grade',
      'withdraw',
      `${second['id']}`,
      '--out',
      'kept',
    );
    expect(stdout).toContain(`Decision ${first['id']} (2 points) holds again.`);
    const again = await typed({ dir }, 'grade', 'withdraw', `${second['id']}`, '--out', 'kept');
    expect(again.trouble?.message).toBe(`Decision ${second['id']} is taken back already.`);
  });

  test('offers both namesakes, whatever the order of first and last name', async () => {
    writeFileSync(join(dir, 'wang.csv'), 'student,name\nw1,"Wang, Wei"\nw2,"Wang, Wei"\n');
    const options = [...OUT, '--roster', 'wang.csv', '--why', 'x'];
    const { trouble } = await typed({ dir }, 'grade', 'override', 'Wei Wang', '1', ...options);
    expect(trouble?.hint).toBe('Did you mean w1 (Wang, Wei) or w2 (Wang, Wei)?');
  });

  test('says that regrade takes no other hidden tests', async () => {
    const { stderr } = await typed({ dir }, 'grade', 'regrade', ...OUT, '--hidden', 'mended');
    expect(stderr).toContain('Without effect: --hidden.');
  });

  test.each([
    [['--one', 'x', '--dry-run'], '--dry-run is for a class'],
    [['void', 'A9', '--why', 'x'], 'Round autumn has no test A9.'],
    [['void', 'A2'], 'Say why: it is kept beside the score.'],
    [['override', 'alise', '3', '--why', 'x'], 'Round autumn has no hand-in of alise.'],
    [['override', 'alice', 'many', '--why', 'x'], 'Points are a number'],
    [['override', 'alice', '50', '--test', 'A2', '--why', 'x'], '50 is more than the 30 points'],
    [['withdraw', '99'], 'Round autumn has no decision 99.'],
    [['report', '--rubric', 'none.json'], 'there is no such file'],
    [['report', '--lab', 'raft'], 'Round autumn is on the lab first-contact, and not on raft.'],
    [['regrade', 'alice'], 'the lab or the hidden tests have changed since'],
  ])('says what is wrong with %j', async (args, message) => {
    const { trouble } = await typed({ dir }, 'grade', ...args, ...OUT);
    expect(trouble?.message).toContain(message);
    expect(trouble?.exitCode).not.toBe(0);
    if (message.includes('have changed')) expect(trouble?.hint).toContain('--lab ../earlier');
  });
});

/** The files of a folder, those of a database among them, in which a text stands. */
function holding(folder: string, words: string): readonly string[] {
  return readdirSync(join(dir, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((file) => readFileSync(file).includes(words));
}

function labPoints(): Record<string, number> {
  const manifest = JSON.parse(readFileSync(join(FIRST, 'lab.json'), 'utf8')) as {
    tests: { id: string; points: number }[];
  };
  return Object.fromEntries(manifest.tests.map(({ id, points: own }) => [id, own]));
}

describe('one submission, for an autograder', () => {
  const one = (...args: readonly string[]) => {
    const submission = join(FIRST, 'solution');
    const given = ['grade', '--one', submission, '--lab', 'first-contact', '--tests', 'A1'];
    return typed({ dir }, ...given, '--runs', '1', '--unsafe-no-jail', ...args);
  };

  test('is the only text on stdout', async () => {
    const { stdout, stderr, exitCode } = await one('--format', 'gradescope');
    expect(JSON.parse(stdout)).toMatchObject({
      score: labPoints()['A1'],
      stdout_visibility: 'hidden',
      tests: [{ status: 'passed', number: '1.1' }],
    });
    expect(stderr).toContain('Graded without the jail');
    expect(exitCode).toBe(0);
  });

  const write = (name: string, value: object): void =>
    writeFileSync(join(dir, name), JSON.stringify(value));

  test('is late by Gradescope’s dates, with points from a rubric', async () => {
    write('late.json', {
      netsplitRubric: 1,
      dueAt: '2026-10-05T00:00:00Z',
      tests: { A1: { points: 10 } },
      late: { kind: 'percent', percentADay: 10 },
    });
    write('metadata.json', {
      created_at: '2026-10-05T12:00:00.000000+00:00',
      users: [{ name: 'Ada', email: 'ada@uni.example', id: 7 }],
    });
    const said = await one(
      '--format',
      'github-classroom',
      '--to',
      'deep/result.txt',
      '--rubric',
      'late.json',
      '--metadata',
      'metadata.json',
    );
    expect(said.stdout).toBe('');
    const line = readFileSync(join(dir, 'deep/result.txt'), 'utf8');
    const result = JSON.parse(Buffer.from(line, 'base64').toString('utf8')) as {
      max_score: number;
      tests: { score: number }[];
    };
    expect(result.max_score).toBe(10);
    expect(result.tests.map(({ score }) => score)).toEqual([10, -1]);
  });

  test('has Gradescope’s due date if the rubric has none', async () => {
    write('undated.json', {
      netsplitRubric: 1,
      tests: { A1: { points: 10 } },
      late: { kind: 'percent', percentADay: 10 },
    });
    write('due.json', {
      created_at: '2026-10-05T12:00:00.000000+00:00',
      assignment: { due_date: '2026-10-04T23:00:00.000000-07:00', release_date: null },
      users: [{ name: 'Ada', email: 'ada@uni.example', id: 7 }],
    });
    const graded = ['--format', 'gradescope', '--rubric', 'undated.json'] as const;
    const { stdout, trouble } = await one(...graded, '--metadata', 'due.json');
    expect(trouble).toBeUndefined();
    expect(JSON.parse(stdout)).toMatchObject({ score: 9 });
    expect((await one(...graded)).trouble?.message).toContain('late: needs a due date: add dueAt');
  });

  test('has the latest due date of the students who hand in together', async () => {
    write('together.json', {
      created_at: '2026-10-07T00:00:00Z',
      assignment: { due_date: '2026-10-05T00:00:00Z' },
      users: [{ id: 7 }, { id: 8, assignment: { due_date: '2026-10-08T00:00:00Z' } }],
    });
    const { stdout } = await one('--format', 'gradescope', '--metadata', 'together.json');
    expect(JSON.parse(stdout)).toMatchObject({ extra_data: { late_days: 0 } });
  });

  test('is not graded with invalid rules', async () => {
    const { trouble } = await one('--format', 'junit', '--metadata', 'none.json');
    expect(trouble?.message).toContain('there is no such file');
    expect((await one('--format', 'xml')).trouble?.message).toContain('Allowed choices');
  });
});
