import { resolve } from 'node:path';
import type { Lab } from '@netsplit/course';
import type { HandIn, RoundOptions } from '@netsplit/grader';
import { type Language, LANGUAGES } from '@netsplit/languages/language';
import type { Context } from '../../command.ts';
import { ExitCode } from '../../exit-code.ts';
import { warnOfSuccessor } from './chosen-class.ts';
import { warnOfOtherRound } from './class-messages.ts';
import { withNamedStudents } from './named-students.ts';
import { plannedRound, type PlanOptions } from './planned-round.ts';
import { otherTestsWarning } from './progress.ts';

/** At most this many students without a hand-in are named. */
const MOST_MISSING = 12;

/** `--dry-run`: reads all hand-ins and keeps nothing. */
export async function dryRun(
  paths: readonly string[],
  lab: Lab,
  wanted: RoundOptions,
  options: PlanOptions,
  context: Context,
): Promise<ExitCode> {
  const { terminal, desk } = context;
  const {
    attribute,
    changedByExport,
    examineJail,
    findClass,
    gradebookOf,
    gradescopeFolder,
    languageOfSubmission,
    lostDecisions,
    otherTestsCheck,
    passedOverWarning,
    PLAIN_RUBRIC,
    takeInHandIn,
    variantProblem,
  } = await import('@netsplit/grader');
  const planned = await plannedRound(paths, wanted, options, context);
  const { roster, tests, kept, refusal } = planned;
  const handout = desk.handoutOf(lab);
  const found = [];
  const inside = await findClass(paths, wanted.lab);
  for (const one of inside.submissions) {
    const taken = await takeInHandIn(one, wanted.lab);
    const problem = variantProblem(taken.submission, handout?.variant, handout?.variantKey);
    found.push(problem === undefined ? taken : { ...taken, submission: undefined, problem });
    terminal.status(`reading hand-ins: ${found.length}`);
  }
  inside.close();
  terminal.clearStatus();
  const handIns = found.map(({ submission, ...one }) => ({
    ...one,
    attempt: 1,
    submission: submission?.hash ?? '',
  }));
  const changes = new Map(changedByExport(inside.submissions, kept?.handIns ?? []));
  const earlier = (kept?.handIns ?? []).map((one) => ({ ...one, ...changes.get(one) }));
  const all = [...earlier, ...withNamedStudents(handIns, { round: wanted }, planned.answers)];
  const matched = attribute(all, roster, kept?.seen);
  const unclaimed = new Map(matched.unclaimed.map(({ handIn, why }) => [keyOfHandIn(handIn), why]));
  const owners = new Map(
    matched.parties.flatMap(({ members, handIns: theirs }) =>
      theirs.map((one) => [keyOfHandIn(one), members.map(({ name }) => name).join(', ')] as const),
    ),
  );
  const { dim, yellow } = terminal.colours;
  const sayUnclaimed = (one: Pick<HandIn, 'student' | 'path' | 'who'>, why: string): void => {
    const account = gradescopeFolder(one) === undefined ? '' : ` (${one.student})`;
    terminal.say(yellow(`${desk.shown(one.path)}${account} has no student: ${why}.`));
  };
  for (const one of found) {
    const { student, path, submission, problem } = one;
    const why = unclaimed.get(keyOfHandIn(one));
    const name = owners.get(keyOfHandIn(one)) ?? student;
    if (why !== undefined) sayUnclaimed(one, why);
    const language = submission && languageOfSubmission(submission);
    const doubt =
      refusedLanguage(language, planned.languages) ?? passedOverWarning(submission?.passedOver);
    if (submission === undefined) terminal.say(yellow(`${name}: ${problem}`));
    else if (doubt !== undefined) terminal.say(yellow(`${name}: ${desk.shown(path)}; ${doubt}`));
    else if (why === undefined) terminal.say(`${name}: ${desk.shown(path)}`);
  }
  const listed = new Set(found.map(keyOfHandIn));
  for (const { handIn, why, isDecided } of matched.unclaimed) {
    if (!isDecided && !listed.has(keyOfHandIn(handIn))) sayUnclaimed(handIn, why);
  }
  if (kept !== undefined) {
    const book = gradebookOf({ ...kept, handIns: all, roster, rubric: PLAIN_RUBRIC, verdicts: [] });
    for (const { warning } of lostDecisions(book)) terminal.say(yellow(warning));
  }
  for (const { path, why } of inside.leftOut.filter(({ isUsual }) => isUsual !== true)) {
    terminal.say(dim(`${desk.shown(path)} is ignored: ${why}.`));
  }
  const missing = matched.parties.filter(({ handIns: theirs }) => theirs.length === 0);
  if (missing.length > 0) {
    const names = missing.flatMap(({ members }) => members.map(({ name }) => name));
    const shown = names.slice(0, MOST_MISSING).join('; ');
    const more = names.length > MOST_MISSING ? `; and ${names.length - MOST_MISSING} more` : '';
    terminal.say(yellow(`Nothing handed in by ${shown}${more}`));
  }
  if (roster === undefined) {
    terminal.say(yellow('There is no roster: save the platform’s as roster.csv in the results.'));
  }
  const otherTests = found.filter(otherTestsCheck(wanted.labDir)).map(({ student }) => student);
  if (otherTests.length > 0) terminal.say(yellow(otherTestsWarning(otherTests)));
  const repeated = handIns.filter((one) => earlier.some((old) => isSameHandIn(old, one)));
  const codes = new Set(all.map(({ submission }) => submission).filter((hash) => hash !== '')).size;
  const failing =
    wanted.host === 'direct' ? [] : (await examineJail()).filter(({ holds }) => !holds);
  terminal.say();
  if (planned.note !== undefined) terminal.say(planned.note);
  const { own, rounds } = planned;
  if (own !== undefined) {
    warnOfSuccessor(own, rounds, context);
    const out = resolve(desk.cwd, options.out ?? 'results');
    warnOfOtherRound(own, rounds, paths.length > 0 ? earlier.length : 0, out, context);
  }
  terminal.say(
    `Hand-ins: ${all.length - repeated.length}. Different solutions: ${codes}. Tests: ${tests.length}. Nothing was run or written.`,
  );
  if (refusal !== undefined)
    terminal.say(
      yellow(`The command would refuse this. ${refusal.message}\n${refusal.hint ?? ''}`.trim()),
    );
  for (const { what, found: why } of failing) {
    terminal.say(
      yellow(`This machine cannot grade: ${what} (${why}). See npx netsplit doctor --grading`),
    );
  }
  terminal.answer({
    dryRun: true,
    tests,
    handIns: found.map(({ submission, student, path, problem }) => ({
      student,
      path,
      submission: submission?.hash,
      files: submission?.files.length,
      problem,
      unclaimed: unclaimed.get(keyOfHandIn({ student, path })),
    })),
    leftOut: inside.leftOut,
    otherTests,
    refusal: refusal?.message,
    canJail: failing.length === 0,
  });
  return ExitCode.ok;
}

/** Partners share a folder in Gradescope's export, so the path alone does not tell their hand-ins apart. */
function keyOfHandIn({ student, path }: Pick<HandIn, 'student' | 'path'>): string {
  return JSON.stringify([student, path]);
}

function isSameHandIn(one: HandIn, other: HandIn): boolean {
  return one.student === other.student && one.submission === other.submission;
}

function refusedLanguage(
  language: Language | undefined,
  languages: readonly Language[],
): string | undefined {
  if (language === undefined || languages.includes(language)) return undefined;
  return `a program in ${LANGUAGES[language].title} gets 0 points, unless its round begins with --languages ${language}`;
}
