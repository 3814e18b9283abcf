import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { makeEmptyDesk } from './a-class.ts';
import { CLASS, Course, LAB, type Platform, POINTS } from './a-course.ts';
import { type Ended, run, runHere } from './command.ts';
import { scoresOn } from './imported.ts';

/** A student's grade in `--json`. */
interface Grade {
  readonly student: { readonly id: string };
  readonly points: number;
  readonly waiting: number;
}

const ROUND = `--lab ${LAB} --tests ${Object.keys(POINTS).join()} --seeds 11, --runs 2 --no-trial --stories 0`;

describe.each<Platform>(['canvas', 'moodle', 'moodle-flat', 'gradescope', 'github'])(
  'a class from %s',
  (platform) => {
    let desk: string;
    let graded: Ended;
    // One platform shows that the command does it, in a process and a jail of its own; the others show what is read and written.
    const isWhole = platform === 'canvas';
    const type = (line: string): Promise<Ended> => (isWhole ? run : runHere)(line.split(' '), desk);
    const how = isWhole ? ROUND : `${ROUND} --unsafe-no-jail`;

    beforeAll(async () => {
      desk = makeEmptyDesk();
      const course = Course.in(desk);
      mkdirSync(join(desk, 'out'));
      writeFileSync(join(desk, 'out/roster.csv'), course.roster(platform));
      graded = await type(`grade ${course.download(platform)} ${how} --out out --jobs 1`);
    });

    afterAll(() => rmSync(desk, { recursive: true, force: true }));

    /** In the order of the class. */
    const grades = (): readonly Grade[] =>
      readFileSync(join(desk, 'out/reports/grades.jsonl'), 'utf8')
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line) as Grade);
    const received = (): string => readFileSync(join(desk, 'out/received.csv'), 'utf8');
    const missing = CLASS.findIndex(({ handedIn }) => handedIn.packed === 'nothing');

    test('gives each student one score, and none where a file may be theirs', () => {
      expect(graded, graded.output).toMatchObject({ code: 0 });
      expect(graded.output).not.toContain('other tests');
      const found = grades().map(({ points, waiting }) => (waiting > 0 ? 'open' : points));
      const expected = CLASS.map(({ points = 0 }, at) => (at === missing ? 'open' : points));
      expect(found, graded.output).toEqual(expected);
    });

    test('names each file that is in no score, and the reason', () => {
      expect(received()).toMatch(/,not read,.*is a RAR archive/);
      expect(received()).toMatch(/,not read,.*is an empty file/);
      expect(received().match(/,waits,/g)).toHaveLength(1);
      expect(graded.output).toContain('Write their students into out/whose.csv');
    });

    test('brings every score back to the platform, once the last file has its student', async () => {
      const file = join(desk, 'out/whose.csv');
      const [head = '', line = ''] = readFileSync(file, 'utf8').split('\r\n');
      const [name = '', path = ''] = line.split(',');
      const ids = grades().map(({ student }) => student.id);
      writeFileSync(file, `${head}\r\n${name},${path},${ids[missing]},\r\n`);
      const report = await type('grade report --out out');
      expect(report, report.output).toMatchObject({ code: 0 });
      expect(received()).not.toContain(',waits,');
      const expected = CLASS.map(({ points = 0 }, at) =>
        at === missing ? POINTS.A1 + POINTS.A2 : points,
      );
      expect(scoresOn(platform, join(desk, 'out/reports'), ids)).toEqual(expected);
    });
  },
);
