import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ClassStore, ForgetPlan, KeptRound } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import { ruleFiles, type RulesOptions } from './gradebook.ts';
import { writeRoundReports } from './report.ts';
import { replacedTimes } from './round-rules.ts';

/** Writes a round's files in the results again after a deletion. The reports of another round stay. @returns whether it wrote reports */
export async function writeOwnFiles(
  store: ClassStore,
  round: KeptRound,
  options: RulesOptions & { readonly forgotten: string },
  context: Context,
): Promise<boolean> {
  if (options.out === undefined) return false;
  const out = resolve(context.desk.cwd, options.out);
  const isOwn = (name: string | undefined): boolean =>
    (name ?? round.round.name) === round.round.name;
  const { reportedRound, writeResults } = await import('@netsplit/grader');
  await writeResults(store, round, out);
  const hasReports = isOwn(reportedRound(join(out, 'reports')));
  if (hasReports) await writeRoundReports(store, round, options, context);
  const anonymous = join(out, 'anonymous');
  if (existsSync(anonymous) && isOwn(reportedRound(anonymous)))
    await writeRoundReports(store, round, { ...options, anonymous: true }, context);
  return hasReports;
}

/** The round's tables of times that have a line of the forgotten student. They are the instructor's, so they are not changed. */
export async function timesNaming(
  { lines = [], handIns }: ForgetPlan,
  options: RulesOptions,
  context: Context,
): Promise<readonly string[]> {
  const { readHandInFacts, studentsNamed } = await import('@netsplit/grader');
  const own = [...lines, ...handIns.map(({ student }) => ({ id: student, name: student }))];
  const isOwn = (name: string): boolean =>
    own.some((line) => studentsNamed(name, [], [{ ...line, group: undefined }]).length > 0);
  // Only the names matter, so any zone will do.
  const hasLine = (file: string): boolean =>
    readHandInFacts(file, { timeZone: 'UTC' }).some(({ name, students = [] }) =>
      [name, ...students].some(isOwn),
    );
  const { times } = ruleFiles(options, context.desk.cwd);
  return [...(times === undefined ? [] : [times]), ...replacedTimes(options)].filter(hasLine);
}
