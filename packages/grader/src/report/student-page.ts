import type { Gradebook } from '../gradebook/gradebook.ts';
import { dueFor } from '../gradebook/lateness.ts';
import type { StudentGrade } from '../gradebook/student-grade.ts';
import { pointsText, sumOf } from '../gradebook/points.ts';
import type { Rubric } from '../gradebook/rubric.ts';
import type { Line } from '../gradebook/score.ts';
import { commentedTest } from './comments.ts';
import { showsScore } from './imported-score.ts';
import { signed } from './score-steps.ts';
import { html, type Markup, named } from './page/markup.ts';
import {
  bar,
  columnHead,
  mark,
  type Mark,
  masthead,
  moment,
  scrollingTable,
  section,
  type Titles,
} from './page/parts.ts';
import { pageOf } from './page/page.ts';
import { type ReportedTest, reportedTests } from './reported-test.ts';
import { nextStep, stepForOtherVariant, whyUnrun } from './unrun.ts';

export interface StudentPageOptions {
  readonly titles?: Titles;
  /** Whether the round accepts programs in other languages. */
  readonly acceptsPrograms?: boolean;
  /** By the test's id: files beside this page with the story of its failure, and with its trace. */
  readonly stories?: ReadonlyMap<string, StoryLinks>;
}

export interface StoryLinks {
  /** The failure in words. */
  readonly text?: string;
  readonly story?: string;
  readonly trace?: string;
}

/**
 * The report for one student, as a page: the score and every step to it, failures with their place in the code, and comments. It shows
 * that a hidden test exists and nothing else of it, has no diagnosis in an exam, and never has the output of code.
 */
export function studentPage(
  grade: StudentGrade,
  {
    round,
    rubric,
    isAnonymous,
  }: Pick<Gradebook, 'round' | 'isAnonymous'> & Partial<Pick<Gradebook, 'rubric'>>,
  options: StudentPageOptions = {},
): string {
  const { titles } = options;
  const tests = reportedTests(grade, 'student');
  const unrun = whyUnrun(grade);
  const hasScore = showsScore(grade, rubric ?? {});
  const timeZone = rubric?.timeZone;
  const body = html`${masthead(round, titles)}
    <main class="narrow">
      ${hero(grade, rubric, hasScore)} ${warnings(grade, unrun, round)}
      ${hasScore ? partsOf(tests, titles, rubric, unrun === undefined) : undefined}
      ${commentsOf(grade, timeZone)}
      ${hasScore ? section('How the score came about', stepsOf(grade)) : undefined}
      ${hasScore && unrun === undefined ? failuresOf(tests, round, options) : undefined}
      ${round.isExam ? undefined : mistakesOf(grade)} ${passedOf(tests)}
      ${attemptsOf(grade, timeZone)} ${proofOf(grade, isAnonymous)}
    </main>`;
  return pageOf({ title: `${grade.student.name} · ${round.name}`, body });
}

function hero(grade: StudentGrade, rubric: Rubric | undefined, hasScore: boolean): Markup {
  const { student, partners, points, worth, waiting } = grade;
  const others = partners.map((partner) => html`, ${named(partner.name)}`);
  const share = worth === 0 ? 0 : points / worth;
  const percent = worth === 0 ? undefined : html`<span>${Math.round(share * 100)}%</span>`;
  const isExpected = grade.isOpen === true || grade.attempts.length > 0;
  const score = hasScore
    ? html`<b>${pointsText(points)}</b> of ${pointsText(worth)} points
        ${percent}${waiting > 0 ? html`<em>not final</em>` : undefined}`
    : html`No score${isExpected ? ' yet' : ''}`;
  return html`<div class="hero">
    <div>
      <h1>${named(student.name)}${others}</h1>
      <p class="quiet">${handedIn(grade, rubric)}</p>
    </div>
    <p class="score">${score}</p>
    ${bar(share, 'good')}
  </div>`;
}

/** The time of the hand-in, and the deadline of this student. */
function handedIn(
  { attempt, student, partners, isOpen }: StudentGrade,
  rubric: Rubric | undefined,
): Markup {
  const due = rubric === undefined ? undefined : dueFor([student, ...partners], rubric);
  const deadline =
    due === undefined
      ? undefined
      : html` The deadline was ${moment(new Date(due.atMs).toISOString(), rubric?.timeZone)}.`;
  if (isOpen === true) return html`No hand-in has been matched with you yet.${deadline}`;
  if (attempt === undefined) return html`Nothing was handed in that counts.${deadline}`;
  const { handIn, lateness } = attempt;
  const late =
    lateness.days === 0
      ? undefined
      : html`, <strong>${lateness.days} ${lateness.days === 1 ? 'day' : 'days'} late</strong>`;
  return html`Handed in ${moment(handIn.handedInAt, rubric?.timeZone)}${late}.${deadline}`;
}

function warnings(
  grade: StudentGrade,
  unrun: string | undefined,
  { lab }: Gradebook['round'],
): Markup {
  const next = stepForOtherVariant(grade) ?? nextStep(lab);
  return html`${
    unrun === undefined
      ? undefined
      : html`<div class="notice" role="note">
          <h2>Your code could not be run</h2>
          <pre tabindex="0">${unrun}</pre>
          <p>${next}</p>
        </div>`
  }${
    grade.isUnsafe
      ? html`<div class="notice" role="note">
          <p>Graded without the jail: this result proves nothing.</p>
        </div>`
      : undefined
  }`;
}

function markOf({ status }: ReportedTest): Mark {
  return status;
}

/** @param isLinked whether the page has a card for each test that did not pass */
function partsOf(
  tests: readonly ReportedTest[],
  titles: Titles | undefined,
  rubric: Rubric | undefined,
  isLinked: boolean,
): Markup {
  const parts = [...new Set(tests.map(({ part }) => part))];
  const cards = parts.map((part) => {
    const own = tests.filter((test) => test.part === part);
    const cap = rubric?.parts[part]?.cap ?? Infinity;
    const earned = Math.min(cap, sumOf(own.map((test) => test.earned)));
    const title = titles?.parts[part];
    return html`<li>
      <h3>Part ${part}</h3>
      <p><b>${pointsText(earned)}</b> of ${worthOfPart(own)}</p>
      ${title === undefined ? undefined : html`<p class="title">${title}</p>`}
      <ul class="marks" aria-label="Tests of part ${part}">
        ${own.map((test) => html`<li>${chip(test, isLinked)}</li>`)}
      </ul>
    </li>`;
  });
  return html`<ul class="parts" aria-label="Parts">
    ${cards}
  </ul>`;
}

function chip(test: ReportedTest, isLinked: boolean): Markup {
  const name = test.isHidden ? test.name.replace('Hidden test', 'hidden') : test.id;
  const inside = html`${mark(markOf(test), true)} ${name}`;
  return test.status === 'passed' || !isLinked
    ? html`<span class="chip">${inside}</span>`
    : html`<a class="chip" href="#test-${test.id}">${inside}</a>`;
}

function commentsOf(grade: StudentGrade, timeZone: string | undefined): Markup | undefined {
  if (grade.comments.length === 0) return undefined;
  const comments = grade.comments.map((one) => ({ ...one, test: commentedTest(one, grade) }));
  const figures = comments.map(
    ({ by, text, at, test }) =>
      html`<figure class="comment">
        <blockquote>${paragraphs(text)}</blockquote>
        <figcaption>
          ${named(by)},
          ${moment(at, timeZone)}${test === undefined ? undefined : html`, on ${test}`}
        </figcaption>
      </figure>`,
  );
  return section('Comments', figures);
}

function paragraphs(text: string): readonly Markup[] {
  return text
    .split(/\n{2,}/)
    .filter((paragraph) => paragraph.trim() !== '')
    .map((paragraph) => html`<p>${paragraph}</p>`);
}

function stepsOf({ lines, points, worth }: StudentGrade): Markup {
  const row = ({ kind, text, points: change }: Line): Markup =>
    html`<tr class="${kind}">
      <td class="number">${signed(change)}</td>
      <td>${text}</td>
    </tr>`;
  return html`<table class="steps">
    <thead class="unseen">
      <tr>
        <th scope="col">Points</th>
        <th scope="col">Why</th>
      </tr>
    </thead>
    <tbody>
      ${lines.map(row)}
    </tbody>
    <tfoot>
      <tr>
        <td class="number">${pointsText(points)}</td>
        <td>of ${pointsText(worth)} points</td>
      </tr>
    </tfoot>
  </table>`;
}

function failuresOf(
  tests: readonly ReportedTest[],
  { lab, isExam }: Gradebook['round'],
  { stories, acceptsPrograms = false }: StudentPageOptions,
): Markup | undefined {
  const detailsOf = (test: ReportedTest): Markup | undefined => {
    if (test.isHidden) return undefined;
    const links = stories?.get(test.id);
    if (links !== undefined) return storyOf(links);
    return isExam || test.status !== 'failed'
      ? undefined
      : repeatCommand(lab, test, acceptsPrograms);
  };
  const missed = tests.filter(({ status }) => status !== 'passed');
  if (missed.length === 0) return undefined;
  const isBlank = missed.every(({ status }) => status === 'not-run');
  return section(
    isBlank ? 'Tests that were not run' : 'What did not pass',
    missed.map((test) => failureCard(test, detailsOf(test))),
  );
}

function worthOfPart(tests: readonly ReportedTest[]): string {
  const regular = sumOf(tests.map((test) => (test.isExtra ? 0 : test.points)));
  const extra = sumOf(tests.map((test) => (test.isExtra ? test.points : 0)));
  if (extra === 0) return pointsText(regular);
  return regular === 0
    ? `${pointsText(extra)}, as extra credit`
    : `${pointsText(regular)}, and up to ${pointsText(extra)} as extra credit`;
}

function failureCard(test: ReportedTest, details: Markup | undefined): Markup {
  const message =
    test.message === '' && test.isHidden
      ? 'It did not pass. The content of hidden tests is secret.'
      : test.message;
  return html`<article class="failure" id="test-${test.id}">
    <h3>
      <span>${mark(markOf(test), true)}</span><span>${test.name}</span
      ><span class="worth">${pointsText(test.earned)} of ${pointsText(test.points)}</span>
    </h3>
    <p>${message}</p>
    ${test.place === undefined ? undefined : html`<p class="place">In your code: <code>${test.place}</code></p>`}
    ${details}
  </article>`;
}

/** For a test without a story here: the command that repeats it. */
function repeatCommand(lab: string, { id }: ReportedTest, acceptsPrograms: boolean): Markup {
  const forPrograms = acceptsPrograms
    ? html`For a program in another language, add <code>--bin</code> and its folder.`
    : undefined;
  return html`<p class="place">
    On your machine: <code>npx netsplit test ${lab} ${id}</code>. ${forPrograms} The grader used
    other seeds: if the test passes there, add <code>--repeat 100</code>. A rare failure needs a
    larger number.
  </p>`;
}

function storyOf({ text, story, trace }: StoryLinks): Markup {
  const words =
    text === undefined
      ? undefined
      : html`<details class="told">
          <summary>What happened</summary>
          <p class="quiet">This is another run of the test, so it may fail in another way.</p>
          <pre tabindex="0">${text}</pre>
        </details>`;
  const page =
    story === undefined
      ? undefined
      : html`<a class="button" href="${story}">Step through what happened</a>`;
  const file =
    trace === undefined
      ? undefined
      : html` <a href="${trace}" download>The trace, for <code>netsplit view</code></a>`;
  const links =
    page === undefined && file === undefined
      ? undefined
      : html`<p class="links">${page}${file}</p>`;
  return html`${words}${links}`;
}

function mistakesOf({ mistakes }: StudentGrade): Markup | undefined {
  if (mistakes.length === 0) return undefined;
  const items = mistakes.map(
    ({ mistake, reading }) => html`<li>${mistake} <small>Read ${reading}.</small></li>`,
  );
  return section(
    mistakes.length === 1 ? 'This looks like a classic mistake' : 'This looks like one of these',
    html`<ul class="plain">
      ${items}
    </ul>`,
  );
}

function passedOf(tests: readonly ReportedTest[]): Markup | undefined {
  const passed = tests.filter(({ status }) => status === 'passed');
  if (passed.length === 0) return undefined;
  const items = passed.map(
    (test) =>
      html`<li>
        ${mark('passed')}
        <span
          >${test.name}${
            test.message === '' ? undefined : html`<small>${test.message}</small>`
          }</span
        >
        <span class="worth">${pointsText(test.earned)} of ${pointsText(test.points)}</span>
      </li>`,
  );
  return html`<details class="passed">
    <summary>${passed.length} ${passed.length === 1 ? 'test passes' : 'tests pass'}</summary>
    <ul>
      ${items}
    </ul>
  </details>`;
}

function attemptsOf({ attempts }: StudentGrade, timeZone: string | undefined): Markup | undefined {
  if (attempts.length < 2) return undefined;
  const hasOverride = attempts.some(({ pointsByRules }) => pointsByRules !== undefined);
  const rows = attempts.map(
    ({ handIn, points, pointsByRules = points, isCounted, lateness }, at) =>
      html`<tr${isCounted ? html` class="counted"` : undefined}>
      <th scope="row">${at + 1}</th>
      <td>${moment(handIn.handedInAt, timeZone)}</td>
      <td class="number">${pointsText(pointsByRules)}</td>
      <td>${isCounted ? 'counts' : lateness.isClosed ? 'too late to count' : ''}</td>
    </tr>`,
  );
  return section(
    'Hand-ins',
    scrollingTable(
      'All hand-ins',
      [
        columnHead('No.'),
        columnHead('Handed in'),
        columnHead(hasOverride ? 'Points without overrides' : 'Points', true),
        columnHead(html`<span class="unseen">Counts</span>`),
      ],
      rows,
      'page',
    ),
  );
}

/** Data for an appeal: the same code and grader give the same verdicts. */
function proofOf({ attempt, tests }: StudentGrade, isAnonymous: boolean): Markup {
  const hash = attempt?.handIn.submission ?? '';
  const versions = tests.find(({ verdict }) => verdict !== undefined)?.verdict?.versions;
  return html`<footer class="proof">
    ${
      hash === '' || isAnonymous
        ? undefined
        : html`<p>SHA-256 of the files that were graded: <code>${hash}</code></p>`
    }
    ${
      versions === undefined
        ? undefined
        : html`<p>
            Grader ${versions.grader}, Node.js ${versions.node}. The same files with the round’s
            seeds give the same verdicts again, unless the code depends on chance outside the
            simulation, such as the order of a map in Go.
          </p>`
    }
  </footer>`;
}
