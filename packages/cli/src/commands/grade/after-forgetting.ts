import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ClassStore, KeptRound } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import type { RulesOptions } from './gradebook.ts';
import { writeRoundReports } from './report.ts';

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
