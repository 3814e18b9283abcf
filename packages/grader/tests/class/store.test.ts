import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { labHash } from '@netsplit/harness';
import {
  bundleHidden,
  checkAudit,
  ClassStore,
  commitmentOf,
  commitTo,
  type Database,
  drawSeeds,
  expectSameLab,
  expectWholeIntake,
  forgetStudent,
  gradeClass,
  GradingQueue,
  type KeptRound,
  openEmbedded,
  termsOf,
} from '@netsplit/grader';
import { book } from '../gradebook/a-class.ts';
import { aRound, aSubmission, aVerdict } from './a-class.ts';

let folder: string;
let database: Database;
let store: ClassStore;
const synced: string[] = [];

/** Shared by all tests, because creating a database takes seconds. Each test has a round of its own. */
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-class-'));
  database = await openEmbedded(join(folder, 'database'), { onSync: (path) => synced.push(path) });
  store = await ClassStore.open(database);
});

afterAll(async () => {
  await database.close();
  rmSync(folder, { recursive: true, force: true });
});

const begin = (name: string): Promise<KeptRound> =>
  store.beginRound(aRound(name), { host: 'jail' }, commitTo([7, 8]));

/** Adds a hand-in. @returns the hash of its submission */
async function handIn(round: KeptRound, student: string, text: string): Promise<string> {
  const submission = aSubmission(text);
  await store.addHandIn(round, {
    student,
    path: `class/${student}.zip`,
    submission,
    digest: submission.hash,
  });
  return submission.hash;
}

const both = (submission: string, more: object = {}) =>
  ['A1', 'A2'].map((id) => aVerdict(submission, id, more));

describe('the store of a class', () => {
  test('a round begins once, and its seeds cannot be exchanged', async () => {
    const first = await begin('once');
    const again = await store.beginRound(
      { ...aRound('once'), seeds: [1] },
      { host: 'direct' },
      commitTo([1]),
    );
    expect(again).toEqual(first);
    expect(commitmentOf(first.salt, first.round.seeds)).toBe(first.commitment);
    expect(commitmentOf(first.salt, [7, 9])).not.toBe(first.commitment);
  });

  test('a name can hand in again after forget has deleted only its first hand-in', async () => {
    const round = await begin('partly-forgotten');
    await handIn(round, 'ada', 'with a partner');
    await handIn(round, 'ada', 'alone');
    const handIns = (await store.handIns(round)).slice(0, 1);
    await forgetStudent(store, round, { handIns, submissions: [], decisions: [] }, 'ta');
    await handIn(round, 'ada', 'with a partner');
    expect((await store.handIns(round)).map(({ attempt }) => attempt)).toEqual([2, 3]);
  });

  test('drawn seeds are as many as asked for, all different', () => {
    const { seeds, salt, commitment } = commitTo(drawSeeds(5));
    expect(new Set(seeds).size).toBe(5);
    expect(commitmentOf(salt, seeds)).toBe(commitment);
  });

  test('equal files are one hand-in, and others the next attempt', async () => {
    const round = await begin('attempts');
    const one = aSubmission('one');
    const found = { student: 'alice', path: 'a.zip', submission: one, digest: one.hash };
    const first = await store.addHandIn(round, found);
    expect(await store.addHandIn(round, found)).toEqual(first);
    const two = aSubmission('two');
    const second = await store.addHandIn(round, { ...found, submission: two, digest: two.hash });
    const refused = { ...found, submission: undefined, digest: 'x', problem: 'It is empty.' };
    const third = await store.addHandIn(round, refused);
    expect([first.attempt, second.attempt, third.attempt]).toEqual([1, 2, 3]);
    expect(third).toMatchObject({ submission: '', problem: 'It is empty.' });
    expect(await store.handIns(round)).toEqual([first, second, third]);
    expect(await store.submission(round, one.hash)).toEqual(one);
    expect((await store.addHandIn(round, { ...refused, student: 'Alice' })).attempt).toBe(4);
  });

  test('decisions are numbered, kept and never changed', async () => {
    const round = await begin('decisions');
    const said = { kind: 'override', student: 'alice', by: 'ta', why: 'a typo' } as const;
    await store.decide(round, { ...said, data: { points: 3 } });
    await store.decide(round, { kind: 'void', test: 'A2', by: 'ta', why: 'unclear' });
    expect(await store.decisions(round)).toMatchObject([
      { id: 1, kind: 'override', data: { points: 3 } },
      { id: 2, kind: 'void', test: 'A2' },
    ]);
    await expect(database.query(`update netsplit.decision set id = 9`)).rejects.toThrow(
      /only added to/,
    );
  });

  test('each commit is synced to the disk', async () => {
    const round = await begin('synced');
    synced.length = 0;
    await store.decide(round, { kind: 'comment', by: 'ta', why: 'so that something is written' });
    expect(synced.filter((path) => path.includes('pg_wal'))).not.toEqual([]);
    synced.length = 0;
    await database.script('checkpoint');
    expect(synced.filter((path) => /base\/\d+\/\d+$/.test(path))).not.toEqual([]);
    expect(synced.some((path) => path.endsWith('pg_control'))).toBe(true);
  });
});

describe('the queue', () => {
  test('the same code of two students is graded once', async () => {
    const queue = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('twice');
    const hash = await handIn(round, 'alice', 'same');
    expect(await handIn(round, 'bob', 'same')).toBe(hash);
    expect(await queue.askFirst(round, hash)).toBe(true);
    expect(await queue.askFirst(round, hash)).toBe(false);
    const job = await queue.take(round);
    expect(job).toMatchObject({ submission: hash, number: 0 });
    expect(await queue.take(round)).toBeUndefined();
    expect(await queue.progress(round)).toEqual({ gradings: 1, finished: 0, underWay: 1 });
    if (job !== undefined) await queue.finish(job, both(hash));
    expect(await queue.progress(round)).toEqual({ gradings: 1, finished: 1, underWay: 0 });
    expect(await store.verdicts(round)).toEqual(both(hash));
    await queue.close();
  });

  test('if two workers grade the same submission, only the first writes verdicts', async () => {
    const slow = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('raced');
    const hash = await handIn(round, 'alice', 'raced');
    await slow.askFirst(round, hash);
    const lost = await slow.take(round);
    const quick = await GradingQueue.open(store, { retryDelayS: 0 });
    expect(await quick.takeFromLost(1000)).toBe(1);
    const job = await quick.take(round);
    expect(job).toMatchObject({ grading: lost?.grading, number: 0 });
    if (job === undefined || lost === undefined) throw new Error('nothing was taken');
    // The worker that was taken for lost finishes first.
    expect(await slow.finish(lost, both(hash, { message: 'slow' }))).toBe(true);
    expect(await quick.finish(job, both(hash, { message: 'quick' }))).toBe(false);
    expect((await store.verdicts(round)).map(({ message }) => message)).toEqual(['slow', 'slow']);
    expect(await quick.take(round)).toBeUndefined();
    await slow.close();
    await quick.close();
  });

  test('a worker that was taken for lost cannot blame the student for a lack of time', async () => {
    const paused = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('paused');
    const hash = await handIn(round, 'alice', 'paused');
    await paused.askFirst(round, hash);
    const job = await paused.take(round);
    const other = await GradingQueue.open(store, { retryDelayS: 0 });
    await other.takeFromLost(1000);
    if (job === undefined) throw new Error('nothing was taken');
    expect(await paused.finish(job, both(hash, { status: 'failed', why: 'time' }))).toBe(false);
    expect(await other.take(round)).toMatchObject({ grading: job.grading });
    await paused.close();
    await other.close();
  });

  test('a regrade that the grader gives up leaves the earlier verdicts', async () => {
    const queue = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('appeal');
    const hash = await handIn(round, 'alice', 'appeal');
    await queue.askFirst(round, hash);
    const first = await queue.take(round);
    if (first !== undefined) await queue.finish(first, both(hash));
    await queue.askAgain(round, hash);
    for (let job = await queue.take(round); job !== undefined; job = await queue.take(round))
      await queue.giveBack(job, 'trouble', 'no jail');
    expect((await store.verdicts(round)).map(({ status }) => status)).toEqual(['passed', 'passed']);
    await queue.close();
  });

  test('a submission whose grading keeps crashing gets verdicts that say so', async () => {
    const queue = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('crashing');
    const hash = await handIn(round, 'mallory', 'crash');
    await queue.askFirst(round, hash);
    const outcomes: string[] = [];
    for (let job = await queue.take(round); job !== undefined; job = await queue.take(round)) {
      outcomes.push(await queue.giveBack(job, 'crashed', 'signal SIGKILL'));
    }
    expect(outcomes).toEqual(['waits', 'waits', 'given-up']);
    expect(await store.verdicts(round)).toMatchObject([
      { test: 'A1', status: 'error', why: 'machine', detail: 'signal SIGKILL' },
      { test: 'A2', status: 'error' },
    ]);
    await queue.close();
  });

  test('a job that is stopped by hand waits again, however often', async () => {
    const queue = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('stopped');
    await queue.askFirst(round, await handIn(round, 'alice', 'stopped'));
    for (let times = 0; times < 6; times++) {
      const job = await queue.take(round);
      if (job === undefined) throw new Error('nothing waits');
      expect(await queue.giveBack(job, 'stopped')).toBe('waits');
    }
    await queue.close();
  });

  test('one test can be graded again, and the other verdicts stay', async () => {
    const queue = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('again');
    const hash = await handIn(round, 'alice', 'again');
    await queue.askFirst(round, hash);
    const first = await queue.take(round);
    if (first !== undefined) await queue.finish(first, both(hash));
    await queue.askAgain(round, hash, ['A2']);
    const second = await queue.take(round);
    expect(second).toMatchObject({ number: 1, tests: ['A2'] });
    if (second !== undefined)
      await queue.finish(second, [aVerdict(hash, 'A2', { message: 'anew' })]);
    expect((await store.verdicts(round)).map(({ message }) => message)).toEqual([
      'Passed.',
      'anew',
    ]);
    const all = await store.allVerdicts(round, hash);
    expect(all.map(({ grading, verdict }) => [grading, verdict.test])).toEqual([
      [0, 'A1'],
      [0, 'A2'],
      [1, 'A2'],
    ]);
    await queue.close();
  });
});

describe('the audit log', () => {
  test('has all actions in a valid chain', async () => {
    const round = await begin('audited');
    await handIn(round, 'alice', 'audited');
    const { entries, head, problems } = await checkAudit(database);
    expect(problems).toEqual([]);
    const own = entries.filter(({ entry }) => entry.round === 'audited');
    expect(own.map(({ entry }) => entry.what)).toEqual(['round-began', 'handed-in']);
    expect(JSON.stringify(own)).not.toContain('alice');
    expect(entries.at(-1)?.hash).toBe(head);
    expect((await checkAudit(database, head)).problems).toEqual([]);
    expect((await checkAudit(database, 'beef')).problems).toHaveLength(1);
  });

  test.for([
    'update netsplit.audit set entry = entry',
    'delete from netsplit.audit',
    'truncate netsplit.audit',
  ])('refuses: %s', async (statement) => {
    await expect(database.query(statement)).rejects.toThrow(/only added to/);
  });

  // The last test, because it leaves a broken log behind.
  test('reveals a changed verdict, a changed entry and a missing entry', async () => {
    const queue = await GradingQueue.open(store, { retryDelayS: 0 });
    const round = await begin('tampered');
    const hash = await handIn(round, 'eve', 'tampered');
    await queue.askFirst(round, hash);
    const job = await queue.take(round);
    if (job !== undefined) await queue.finish(job, both(hash, { status: 'failed' }));
    await queue.close();
    const past = async (statement: string): Promise<readonly string[]> => {
      await database.script(`set session_replication_role = replica; ${statement};
        set session_replication_role = origin`);
      return (await checkAudit(database)).problems;
    };
    expect(
      await past(
        `update netsplit.verdict set record = replace(record::text, 'failed', 'passed')::json
         where submission = '${hash}'`,
      ),
    ).toEqual([expect.stringMatching(/verdicts of submission .* tampered/)]);
    const { length } = (await checkAudit(database)).entries;
    const changed = await past(
      `update netsplit.audit set entry = replace(entry, 'tampered', 'tempered') where number = ${length}`,
    );
    expect(changed[0]).toBe(`Entry ${length} was changed.`);
    const missing = await past('delete from netsplit.audit where number = 2');
    expect(missing[0]).toBe('Entry 2 is missing: entry 3 follows.');
  });
});

describe('a round that goes on', () => {
  const labDir = resolve(import.meta.dirname, '../../../../labs/first-contact');

  function write(name: string, text: string): string {
    mkdirSync(join(folder, name), { recursive: true });
    writeFileSync(join(folder, name, 'index.ts'), text);
    return join(folder, name);
  }

  /** Takes in a folder without grading it. @returns the student's code in each hand-in */
  async function takeIn(round: KeptRound, name: string): Promise<string> {
    const stop = new AbortController();
    const { handIns } = await gradeClass({
      store,
      round,
      labDir,
      jobs: 0,
      paths: [join(folder, name)],
      signal: stop.signal,
      onEvent: ({ kind }) => {
        if (kind === 'progress') stop.abort();
      },
    });
    const codes = await Promise.all(
      handIns.map(({ submission }) => store.submission(round, submission)),
    );
    return codes.map((code) => code?.files[0]?.text).join('');
  }

  test('earlier code that replaces later code is a new hand-in, once', async () => {
    const round = await begin('back');
    write('back/ada', 'A');
    await takeIn(round, 'back');
    write('back/ada', 'B');
    await takeIn(round, 'back');
    write('back/ada', 'A');
    expect(await takeIn(round, 'back')).toBe('ABA');
    expect(await takeIn(round, 'back')).toBe('ABA');
    write('back/ada (1)', 'B');
    expect(await takeIn(round, 'back')).toBe('ABAB');
    expect(await takeIn(round, 'back')).toBe('ABAB');
  });

  test('later downloads of Canvas change a late mark, and order repeated code by its upload', async () => {
    const round = await begin('canvas');
    const download = (name: string, file: string, text: string): Promise<string> => {
      mkdirSync(join(folder, name));
      writeFileSync(join(folder, name, file), text);
      writeFileSync(join(folder, name, 'bob_8_1_notes.txt'), '');
      return takeIn(round, name);
    };
    await download('canvas-first', 'ada_LATE_7_10_index.ts', 'A');
    await download('canvas-excused', 'ada_7_10_index.ts', 'A');
    const [excused] = await store.handIns(round);
    expect(excused).toMatchObject({ isLate: false, hasLateMarkChanged: true });
    // An earlier test has damaged the log, so checkAudit would stop before this entry.
    const [last] = await database.query('select entry from netsplit.audit order by number desc');
    expect(JSON.parse(String(last?.['entry']))).toMatchObject({
      round: 'canvas',
      what: 'late-mark-changed',
      details: { handIn: excused?.id, isLate: false },
    });
    await takeIn(round, 'canvas-first');
    expect((await store.handIns(round))[0]).toMatchObject({ isLate: true });
    await download('canvas-again', 'ada_7_11_index.ts', 'A');
    expect((await store.handIns(round))[0]).toMatchObject({ isLate: false });
    await download('canvas-second', 'ada_7_20_index.ts', 'B');
    expect(await takeIn(round, 'canvas-first')).toBe('AB');
    expect(await download('canvas-third', 'ada_7_30_index.ts', 'A')).toBe('ABA');
    expect(await takeIn(round, 'canvas-second')).toBe('ABA');
  });

  test('an intake that was stopped holds the reports back, until another one has ended', async () => {
    const round = await begin('halted');
    for (const name of ['halted/ada', 'halted/bob', 'late/cy']) write(name, name);
    const stop = new AbortController();
    const paths = [join(folder, 'halted')];
    await gradeClass({
      store,
      round,
      labDir,
      jobs: 0,
      paths,
      signal: stop.signal,
      onEvent: () => stop.abort(),
    });
    await expect(expectWholeIntake(store, round)).rejects.toThrow('halted is not read to its end');
    await takeIn(round, 'late');
    await expectWholeIntake(store, round);
    expect(await store.leftOut(round)).toMatchObject([
      { why: expect.stringContaining('may be missing') },
    ]);
    await takeIn(round, 'halted');
    expect(await store.leftOut(round)).toEqual([]);
  });

  test('a submission gets no verdict if the grader’s temporary folder is deleted', async () => {
    const round = await begin('cleaned');
    write('cleaned/ada', 'export {};');
    const temporary = mkdtempSync(join(folder, 'tmp-'));
    vi.stubEnv('TMPDIR', temporary);
    onTestFinished(() => void vi.unstubAllEnvs());
    const onEvent = ({ kind }: { readonly kind: string }): void => {
      for (const name of kind === 'began' ? readdirSync(temporary) : [])
        rmSync(join(temporary, name), { recursive: true });
    };
    const grading = gradeClass({
      store,
      round,
      labDir,
      jobs: 1,
      paths: [join(folder, 'cleaned')],
      onEvent,
    });
    await expect(grading).rejects.toThrow('was deleted during the grading');
    expect(await store.verdicts(round)).toEqual([]);
  });

  test('a file such as .DS_Store makes no other lab, also for a round that counted it', () => {
    const lab = write('hashed/tests', 'the tests').replace(/tests$/, '');
    const plain = labHash(lab);
    writeFileSync(join(lab, 'tests/.DS_Store'), 'x');
    const counted = createHash('sha256')
      .update('["tests/.DS_Store","x"]["tests/index.ts","the tests"]""')
      .digest('hex');
    const check = (hash: string) => () =>
      expectSameLab({ round: { labHash: hash }, settings: {} } as KeptRound, lab);
    expect(check(plain)).not.toThrow();
    expect(check(counted)).not.toThrow();
    expect(check('other')).toThrow('have changed');
  });

  test('a hand-in keeps the name of a program beside its solution', async () => {
    const round = await begin('beside');
    writeFileSync(join(write('beside/ada', 'A'), 'node.py'), '');
    await takeIn(round, 'beside');
    expect(await store.handIns(round)).toMatchObject([{ passedOver: ['node.py'] }]);
  });

  test('a second file with the same code is accounted for', async () => {
    const round = await begin('copied');
    write('copied/ada', 'A');
    const copy = write('copied/ada (1)', 'A');
    expect(await takeIn(round, 'copied')).toBe('A');
    expect(await store.leftOut(round)).toEqual([
      { path: copy, why: 'it repeats hand-in 1 of ada' },
    ]);
  });

  test('a new download does not undo a hand-in by mail, and is reported', async () => {
    const round = await begin('mail');
    for (const [name, code] of Object.entries({ first: 'A', mail: 'B', second: 'A' })) {
      write(`${name}/ada`, code);
      await takeIn(round, name);
    }
    expect(await takeIn(round, 'first')).toBe('AB');
    expect(await store.leftOut(round)).toMatchObject([{ path: join(folder, 'second/ada') }]);
  });

  test('an earlier hand-in keeps its time when the table has only the latest', async () => {
    const round = await begin('times');
    const [early, late] = ['2026-10-03T00:00:00.000Z', '2026-10-09T00:00:00.000Z'];
    const timesWith = async (handedInAt: string): Promise<unknown> => {
      const { students } = book({
        handIns: await store.handIns(round),
        facts: [{ name: 'ada', handedInAt }],
      });
      const timed = students.flatMap(({ attempts }) => attempts.map((attempt) => attempt.handIn));
      await store.rememberTimes(round, timed);
      return timed.map((one) => one.handedInAt);
    };
    await handIn(round, 'ada', 'A');
    await timesWith(early);
    // The new table may come before the new hand-in.
    expect(await timesWith(late)).toEqual([late]);
    await handIn(round, 'ada', 'B');
    expect(await timesWith(late)).toEqual([early, late]);
  });

  test('hidden tests are the same from any working folder', async () => {
    const hidden = write('hidden', 'export const tests = [];');
    const code = await bundleHidden(hidden);
    expect(code).toMatch(/^\/\/ index\.ts\n/);
    const settings = {
      host: 'jail',
      hidden: code.replace('index.ts', '../mine/index.ts'),
    } as const;
    const kept = await store.beginRound(aRound('hidden'), settings, commitTo([7]));
    const options = { name: 'hidden', lab: 'first-contact', labDir, tests: [], hidden };
    expect((await termsOf(options, kept)).hidden).toBe(settings.hidden);
    write('hidden', 'export const tests = [].slice();');
    expect((await termsOf(options, kept)).hidden).not.toBe(settings.hidden);
  });
});
