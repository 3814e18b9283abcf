import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ClassStore, ForgetPlan, KeptRound } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import type { PlaceOptions } from './chosen-class.ts';
import { reportCommand } from './class-command.ts';
import { ruleFiles, type RulesOptions } from './gradebook.ts';
import { writeRoundReports } from './report.ts';
import { replacedTimes } from './round-rules.ts';

/** Writes a round's files in the results again after a deletion. The reports of another round stay. @returns a sentence for each folder of reports */
export async function writeOwnFiles(
  store: ClassStore,
  round: KeptRound,
  options: RulesOptions & {
    readonly forgotten: string;
    readonly forgottenNames: readonly string[];
  },
  context: Context,
): Promise<readonly string[]> {
  if (options.out === undefined) return ['Without --out, no reports are changed.'];
  const out = resolve(context.desk.cwd, options.out);
  const { reportedRound, writeResults } = await import('@netsplit/grader');
  await writeResults(store, round, out);
  const sentences = [];
  for (const anonymous of [false, true]) {
    const folder = join(out, anonymous ? 'anonymous' : 'reports');
    if (anonymous && !existsSync(folder)) continue;
    const reported = reportedRound(folder) ?? round.round.name;
    const isOwn = reported === round.round.name;
    if (isOwn) await writeRoundReports(store, round, { ...options, anonymous }, context);
    const state = isOwn
      ? 'are written again without the deleted data'
      : `are of round ${reported}, and are not changed`;
    sentences.push(`The reports in ${context.desk.shown(folder)} ${state}.`);
  }
  return sentences;
}

/** Says what the instructor's own files still have of a forgotten student, and what to do about it. */
export async function sayWhatIsLeft(
  plan: ForgetPlan,
  isListed: boolean,
  options: PlaceOptions & RulesOptions,
  context: Context,
): Promise<void> {
  const { terminal, desk } = context;
  const { student, heir } = plan;
  const warn = (text: string): void => terminal.say(terminal.colours.yellow(text));
  terminal.say('Copies elsewhere, and the files that students handed in, are not changed.');
  if (plan.handIns.length > 0)
    terminal.say('Take their files out of the download, or the next grading stores them again.');
  const times = await timesNaming(plan, options, context);
  for (const { file, name } of times) {
    const named = name === student ? student : `${student} as ${name}`;
    warn(`${desk.shown(file)} still has ${named}. ${adviceOnTime(plan)}`);
  }
  const how = heir === undefined ? 'as having handed in nothing' : 'with their group’s score';
  if (isListed)
    warn(
      `The roster still has ${student}, so reports and import files name them, ${how}. Remove that line.`,
    );
  if (isListed || times.length > 0) terminal.say(`Then: ${reportCommand(options, context)}`);
}

function adviceOnTime({ heir, kept }: ForgetPlan): string {
  if (heir === undefined) return 'Remove that line.';
  // A line with the partner's name gives its time to one hand-in only.
  const names = new Set(kept.map(({ handIn }) => handIn.student));
  return heir.names.length > 0 && names.size > 1
    ? `Keep that line, with the name ${heir.names.join(' or ')} in it. The group has several hand-ins, and their times decide which one counts.`
    : `Unless ${heir.id} has a line, write ${heir.answer ?? heir.id} there, or the group’s hand-in loses its time.`;
}

/** The round's tables of times that have a line of the forgotten student. They are the instructor's, so they are not changed. */
async function timesNaming(
  { lines = [], handIns }: ForgetPlan,
  options: RulesOptions,
  context: Context,
): Promise<readonly { readonly file: string; readonly name: string }[]> {
  const { readHandInFacts, studentsNamed } = await import('@netsplit/grader');
  const own = [...lines, ...handIns.map(({ student }) => ({ id: student, name: student }))];
  const isOwn = (name: string): boolean =>
    own.some((line) => studentsNamed(name, [], [{ ...line, group: undefined }]).length > 0);
  // Only the names matter, so any zone will do.
  const nameIn = (file: string): string | undefined =>
    readHandInFacts(file, { timeZone: 'UTC' })
      .flatMap(({ name, students = [] }) => [name, ...students])
      .find(isOwn);
  const { times } = ruleFiles(options, context.desk.cwd);
  return [...(times === undefined ? [] : [times]), ...replacedTimes(options)].flatMap((file) => {
    const name = nameIn(file);
    return name === undefined ? [] : { file, name };
  });
}
