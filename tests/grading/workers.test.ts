import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkAudit, GradingQueue, openClass, openServer } from '@netsplit/grader';
import { essence, leftBehind, makeDesk, readVerdicts, ROUND } from './a-class.ts';
import { Command, leftRunning, run, runHere } from './command.ts';
import { canServe, PostgresServer } from './postgres.ts';

describe.skipIf(!canServe)('several workers at one PostgreSQL', () => {
  let desk: string;
  let place: string;
  let server: PostgresServer;

  beforeAll(async () => {
    desk = makeDesk({ honest: 4 });
    place = mkdtempSync(join(tmpdir(), 'netsplit-pg-'));
    server = await PostgresServer.start(place);
  });

  afterAll(async () => {
    await server.stop();
    for (const folder of [desk, place]) rmSync(folder, { recursive: true, force: true });
  });

  const args = (...more: readonly string[]): readonly string[] => [
    'grade',
    'class',
    ...ROUND,
    ...more,
  ];

  test('grade each submission once, even if one of them is killed', async () => {
    const shared = ['--database', server.url];
    const round = new Command(
      args(...shared, '--round', 'r1', '--out', 'shared', '--jobs', '0'),
      desk,
    );
    await round.said(/^Round /);
    const workers = Array.from(
      { length: 3 },
      (_, at) =>
        new Command(
          'grade worker --jobs 1 --lease-seconds 4'
            .split(' ')
            .concat(shared, at === 2 ? ['--json'] : []),
          desk,
        ),
    );
    const [victim, ...others] = workers;
    const forPrograms = others.at(-1)?.ended;
    await victim?.said(/^graded/);
    victim?.signal('SIGKILL');
    const { code, output } = await round.ended;
    expect(code, output).toBe(0);
    // Another worker on this machine removes the killed worker's files when its lease is over.
    while (leftBehind(desk).length > others.length) await pause(200);
    for (const worker of others) {
      worker.signal('SIGINT');
      expect(await worker.ended).toMatchObject({ code: 130 });
    }
    const told = await forPrograms;
    const events = told?.stderr.split('\n').filter((line) => line.includes('"event":"graded"'));
    expect(JSON.parse(told?.stdout ?? '')).toEqual({ graded: events?.length });
    for (const line of events ?? []) {
      expect(JSON.parse(line)).toMatchObject({ round: 'r1', tests: 3, of: expect.any(Number) });
    }
    expect(await leftRunning()).toEqual([]);
    expect(leftBehind(desk)).toEqual([]);

    // The same class by itself, in a database of its own: nobody can tell the two apart.
    const alone = await run(args('--out', 'alone', '--jobs', '2'), desk);
    expect(alone.code, alone.output).toBe(0);
    const verdicts = readVerdicts(join(desk, 'shared'));
    expect(essence(verdicts)).toEqual(essence(readVerdicts(join(desk, 'alone'))));

    const database = await openServer(server.url);
    try {
      const rows = await database.query(
        `select grading.submission, workers, verdicts from netsplit.grading
         join (select grading, count(*) filter (where ended = 'graded')::integer as workers
           from netsplit.attempt group by grading) as tries on tries.grading = grading.id
         join (select submission, count(*)::integer as verdicts
           from netsplit.verdict group by submission) as kept using (submission)`,
      );
      expect(rows.map(({ verdicts: count }) => count)).toEqual(rows.map(() => 3));
      expect(rows).toHaveLength(new Set(verdicts.map(({ submission }) => submission)).size - 1);
      expect((await checkAudit(database)).problems).toEqual([]);
    } finally {
      await database.close();
    }
  });

  // These go on with the class of the first test.
  test.each([
    ['--resume --out shared --round r2 --database URL', 'There is no round r2'],
    ['class --out shared', 'is kept on a server'],
    ['class --out moved --round r1 --database URL', 'a round cannot move'],
    ['--resume --out shared --round r1 --database EMPTY', 'No class is kept in'],
    ['--resume --out shared --round r1 --database NONE', 'cannot be used'],
  ])('grade %s writes no gradebook of zeros', async (line, refusal) => {
    mkdirSync(join(desk, 'moved'), { recursive: true });
    writeFileSync(join(desk, 'moved/seeds-commitment.txt'), 'r1 0123abcd\n');
    const urls: Record<string, string> = {
      URL: server.url,
      EMPTY: server.url.replace(/postgres$/, 'template1'),
      NONE: `${server.url}-none`,
    };
    const words = line.split(' ').map((word) => urls[word] ?? word);
    const { code, output } = await runHere(
      ['grade', ...words, '--lab', 'first-contact', '--unsafe-no-jail'],
      desk,
    );
    expect(output).toContain(refusal);
    expect(output).not.toContain('Netsplit itself');
    expect(code).toBeGreaterThan(1);
  });

  test('a dry run reads the class on a server, and creates none in an empty database', async () => {
    const dryRun = async (url: string) =>
      (await runHere(args('--round', 'r1', '--database', url, '--dry-run'), desk)).output;
    expect(await dryRun(server.url)).toMatch(/Round r1 has \d+ hand-ins already/);
    expect(await dryRun(`${server.url}-none`)).toContain('This list leaves out the kept class');
    const empty = server.url.replace(/postgres$/, 'template1');
    expect(await dryRun(empty)).not.toMatch(/already|leaves out/);
    await expect(openClass({ url: empty }, { mustExist: true })).rejects.toThrow('No class');
  });

  test('a report into another folder says that the rubric and the roster are not there', async () => {
    const report = async (out: string) =>
      (await runHere(['grade', 'report', '--out', out, '--database', server.url], desk)).output;
    expect(await report('mistyped')).toContain('has no roster.csv and no rubric.json');
    expect(await report('shared')).not.toContain('has no roster.csv');
  });

  test('a student can be forgotten while an intake is unfinished, and a report is refused', async () => {
    const database = await openServer(server.url);
    await database.query(
      `insert into netsplit.left_out select id, 'more', 'it is being read' from netsplit.round`,
    );
    await database.close();
    const place = ['--out', 'shared', '--database', server.url];
    expect((await runHere(['grade', 'report', ...place], desk)).output).toContain(
      'not read to its end',
    );
    const student = readVerdicts(join(desk, 'shared'))[0]?.student ?? '';
    const forgotten = await runHere(['grade', 'forget', student, '--yes', ...place], desk);
    expect(forgotten.output).toMatch(/reading of more was stopped[^]*Deleted of/);
  });

  test('a worker keeps its lease and its files beside a worker with a shorter lease', async () => {
    const store = await openClass({ url: server.url });
    const [slow, quick] = [await GradingQueue.open(store), await GradingQueue.open(store)];
    const folder = mkdtempSync(join(tmpdir(), 'netsplit-work-'));
    const isGone = async () =>
      (
        await store.database.query(
          `select is_gone from netsplit.worker where about->>'folder' = $1`,
          [folder],
        )
      )[0]?.['is_gone'];
    try {
      await slow.worksIn(folder, 3_600_000);
      await quick.takeFromLost(0);
      expect(await isGone()).toBe(false);
      // As if a process that is alive had been paused.
      const about = { host: hostname(), pid: process.ppid, folder };
      await store.database.query(
        `update netsplit.worker set about = $2 where about->>'folder' = $1`,
        [folder, JSON.stringify(about)],
      );
      await quick.takeFromLost(0);
      expect([await isGone(), existsSync(folder)]).toEqual([true, true]);
    } finally {
      rmSync(folder, { recursive: true, force: true });
      await slow.close();
      await quick.close();
      await store.close();
    }
  });
});
