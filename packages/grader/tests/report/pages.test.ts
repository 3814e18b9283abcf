import { describe, expect, it } from 'vitest';
import { variantProblem } from '../../src/intake/variant.ts';
import { classPage } from '../../src/report/class-page.ts';
import { gradescopeResults } from '../../src/report/gradescope.ts';
import { gradeRecord } from '../../src/report/json-lines.ts';
import { junitOfClass } from '../../src/report/junit.ts';
import { html } from '../../src/report/page/markup.ts';
import { studentPage } from '../../src/report/student-page.ts';
import { book, decision, handIn, round, verdict, verdicts, VISIBLE } from '../gradebook/a-class.ts';

const EVIL = '"><script>alert(1)</script>';

const aClass = (isExam = false) =>
  book({
    round: { ...round, isExam },
    roster: [{ id: 'ada', name: EVIL, section: EVIL }],
    handIns: [
      handIn('ada', { submission: 'h' }),
      handIn(`mallory${EVIL}`, { path: EVIL, submission: 'h2' }),
    ],
    verdicts: verdicts('h', [...VISIBLE, 'C1'], {
      message: `That of ${EVIL}.`,
      detail: 'what the code printed: PRINTED',
      place: `src/${EVIL}.ts:1:2`,
      manner: 'two leaders',
    }),
    decisions: [
      decision(1, { kind: 'comment', student: 'ada', data: { text: EVIL } }),
      decision(2, { kind: 'override', student: 'ada', test: 'A1', data: { points: 2 }, why: EVIL }),
    ],
    mistakes: {
      table: {
        netsplitFailures: 1,
        mutants: {
          'votes-twice': {
            of: '',
            fails: Object.fromEntries(VISIBLE.map((id) => [id, `two leaders in ${id}`])),
          },
        },
      },
      told: new Map([['votes-twice', { mistake: 'A server votes twice.', reading: '§5.2' }]]),
    },
  });

const student = (isExam = false, options = {}): string => {
  const all = aClass(isExam);
  const [ada] = all.students;
  if (ada === undefined) throw new Error('nobody was graded');
  return studentPage(ada, all, options);
};

const count = (text: string, part: string): number => text.split(part).length - 1;

it('a hand-in for another variant is no 0 in the statistics, the pages or the data', () => {
  const problem = variantProblem({ handout: { variant: 'spring' } }, 'autumn');
  const all = book({
    handIns: [handIn('ada', { submission: '', problem }), handIn('bob', { submission: 'h' })],
    verdicts: verdicts('h'),
  });
  const [ada, bob] = all.students;
  if (ada === undefined || bob === undefined) throw new Error('a student is missing');
  expect(all.statistics).toMatchObject({ handedIn: 2, scores: { least: 6 } });
  expect(classPage(all)).not.toContain('<b>0</b>');
  expect(studentPage(ada, all)).toContain('No score yet');
  expect(studentPage(ada, all)).not.toMatch(/Correct it|How the score came about|<b>0</);
  expect(gradeRecord(ada, all)).toMatchObject({ whyNoScore: problem });
  expect(gradeRecord(bob, all)).toMatchObject({ whyNoScore: null });
  expect(count(junitOfClass(all), '<property name="whyNoScore" value="This was made for')).toBe(1);
});

it.each([
  ['handed in nothing for a retake', { rubric: { nothingHandedIn: 'blank' } } as const],
  ['may own a waiting file', { handIns: [handIn('final version')] }],
])('the pages show no 0 for a student who %s', (_, given) => {
  const all = book({ roster: [{ id: 'ada', name: 'Ada' }], ...given });
  const pages = [classPage(all), ...all.students.map((ada) => studentPage(ada, all))];
  for (const page of pages) {
    expect(page).toMatch(/no score/i);
    expect(page).not.toContain('<b>0</b>');
  }
});

it('the class page counts a student who handed in after the last day', () => {
  const all = book({
    handIns: [handIn('ada', { handedInAt: '2026-10-09T00:00:00Z' }), handIn('bob')],
    rubric: { dueAt: '2026-10-01T00:00:00Z', closesAfterDays: 1 },
  });
  expect(classPage(all)).toMatch(/Handed in<\/dt>\s*<dd>1 <small>and 1 after the last day</);
});

it('a student with an override for another variant is not told to correct the code', () => {
  const problem = variantProblem({ handout: { variant: 'spring' } }, 'autumn');
  const all = book({
    handIns: [handIn('ada', { submission: '', problem })],
    decisions: [decision(1, { kind: 'override', student: 'ada', data: { points: 3 } })],
  });
  const [ada] = all.students;
  if (ada === undefined) throw new Error('a student is missing');
  for (const report of [studentPage(ada, all), gradescopeResults(ada)]) {
    expect(report).toContain('The staff have set your points.');
    expect(report).not.toContain('Correct it');
  }
});

describe('a page', () => {
  it('escapes every text', () => {
    expect(student()).not.toContain('<script');
    const page = classPage(aClass());
    expect(count(page, '<script')).toBe(1);
    expect(page).not.toContain('alert(1)</script>');
  });

  it('has a policy that forbids requests and other scripts', () => {
    expect(student()).toMatch(
      /content="default-src 'none'; style-src 'sha256-[^']+'; img-src data:;/,
    );
    expect(student()).not.toContain('script-src');
    expect(classPage(aClass())).toContain("script-src 'sha256-");
    for (const page of [student(), classPage(aClass())]) {
      expect(page).not.toMatch(/(src|href)="(https?:)?\/\//);
      expect(page).not.toMatch(/\sstyle="/);
    }
  });
});

describe('the report for a student', () => {
  it('says how much extra credit a part can earn', () => {
    const all = book({
      handIns: [handIn('ada', { submission: 'h' })],
      verdicts: verdicts('h', ['B1']),
      rubric: {
        parts: { B: { points: 9, extraCredit: true } },
        tests: { A1: { extraCredit: true } },
      },
    });
    const page = all.students.map((grade) => studentPage(grade, all)).join('');
    expect(page).toContain('<b>6</b> of 9, as extra credit');
    expect(page).toContain('<b>2</b> of 1, and up to 1 as extra credit');
  });

  it('shows failures with their place, points, and overrides with their author', () => {
    const page = student();
    expect(page).toContain('B2 what B2 asks');
    expect(page).toContain('In your code:');
    expect(page).toContain('2 points by ta@example.edu:');
  });

  it('has the command that repeats a failure, except for hidden tests and exams', () => {
    const again = (text: string): number => count(text, 'On your machine: ');
    expect(student()).toContain('On your machine: <code>npx netsplit test raft B2</code>');
    expect(again(student())).toBe(count(student(), 'class="failure"') - 1);
    expect(again(student(true))).toBe(0);
    expect(student()).not.toContain('--bin');
    expect(student(false, { acceptsPrograms: true })).toContain('add <code>--bin</code>');
  });

  it('shows that a hidden test exists, and nothing else of it', () => {
    const page = student();
    expect(page).toContain('Hidden test 1');
    expect(page).not.toMatch(/the secret of C1|\bC1\b/);
  });

  it('never has data for the staff', () => {
    expect(student()).not.toMatch(/PRINTED|two leaders|votes-twice/);
  });

  it('has a diagnosis, but not in an exam', () => {
    expect(student()).toContain('A server votes twice.');
    expect(student(true)).not.toContain('A server votes twice.');
  });
});

describe('the report about a hand-in in the class’s time zone', () => {
  const rubric = { timeZone: 'Europe/Berlin', dueAt: '2026-10-24T23:59+02:00' };
  const pageOf = (input: Parameters<typeof book>[0]): string => {
    const all = book({ rubric, ...input });
    const [ada] = all.students;
    return ada === undefined ? '' : studentPage(ada, all).replaceAll(/<time[^>]*>|<\/time>/g, '');
  };

  it('has the times of the hand-in and the deadline', () => {
    const page = pageOf({
      handIns: [handIn('ada', { handedInAt: '2026-10-25T10:00:00.000Z' })],
      verdicts: verdicts('hash-of-ada'),
    });
    // Clocks in Berlin were put back that night.
    expect(page).toMatch(/Handed in\s+2026-10-25 11:00 Berlin time,\s+<strong>1 day late/);
    expect(page).toContain('The deadline was 2026-10-24 23:59 Berlin time.');
  });

  it('has the seconds that make a hand-in late', () => {
    const page = pageOf({
      handIns: [handIn('ada', { handedInAt: '2026-10-24T21:59:30.000Z' })],
      verdicts: verdicts('hash-of-ada'),
    });
    expect(page).toMatch(/Handed in\s+2026-10-24 23:59:30 Berlin time,\s+<strong>1 day late/);
  });

  it('says once that code does not load, with its line and the next step', () => {
    const message = 'src/index.ts:3:9 Expected ";" but found "="';
    const page = pageOf({
      handIns: [handIn('ada')],
      verdicts: round.tests.map(({ id }) =>
        verdict('hash-of-ada', id, { status: 'failed', why: 'not-loaded', message }),
      ),
    });
    expect(count(page, 'src/index.ts:3:9')).toBe(1);
    expect(page).toContain('run &quot;npx netsplit submit raft&quot;');
  });

  it('says the next step after a refused hand-in', () => {
    const problem = 'The submission is an empty file.';
    const page = pageOf({ handIns: [handIn('ada', { submission: '', problem })] });
    expect(page).toContain(`<pre tabindex="0">${problem}</pre>`);
    expect(page).toContain('hand in the archive that it makes');
  });
});

describe('the report of a class', () => {
  it('has tests, students, and hand-ins without a student', () => {
    const page = classPage(aClass());
    expect(page).toContain('the secret of C1');
    expect(page).toContain('the roster has no student of this name');
    expect(page).toContain('A server votes twice.');
    expect(page).toMatch(/<bdi>ada<\/bdi>\s+has\s+2\s+for A1/);
  });

  it('works for an empty class', () => {
    expect(classPage(book())).toContain('Nobody has a score yet.');
  });
});

describe('markup', () => {
  it('escapes inserted values unless they are markup', () => {
    expect(
      html`<a title="${'"<'}">${html`<b>${'&'}</b>`}${undefined}${[html`1`, html`2`]}${0}</a>`.text,
    ).toBe('<a title="&quot;&lt;"><b>&amp;</b>120</a>');
  });
});

it('counts the tests of a large lab in the table of a class, instead of drawing each', () => {
  const tests = Array.from({ length: 100 }, (_, at) => ({
    id: `A${at}`,
    part: 'A',
    title: '',
    isHidden: false,
  }));
  const page = classPage(
    book({
      round: { ...round, tests },
      handIns: [handIn('ada')],
      verdicts: [verdict('hash-of-ada', 'A7')],
    }),
  );
  expect(page.includes('class="row-marks"')).toBe(false);
  expect(page).toMatch(/1\s+of\s+100/);
});

it('the table of hand-ins has the points that each earned, also after an override', () => {
  const all = book({
    handIns: [
      handIn('ada', { submission: 'old' }),
      handIn('ada', { submission: 'new', attempt: 2 }),
    ],
    verdicts: [...verdicts('old', ['A1']), ...verdicts('new', ['A1', 'A2'])],
    decisions: [decision(1, { kind: 'override', student: 'ada', data: { points: 6 } })],
  });
  const [page = ''] = all.students.map((ada) => studentPage(ada, all));
  const table = page.slice(page.indexOf('Points without overrides'));
  expect(table.match(/(?<=<td class="number">)\d+/g)).toEqual(['5', '4']);
});
