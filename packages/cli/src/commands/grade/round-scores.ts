// `reports/` has one round at a time. Each round keeps the scores of its last reports, to compare its next reports with.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { writeWhole } from '@netsplit/course/durable';
import type { ForgetPlan, KeptRound } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import type { RulesOptions } from './gradebook.ts';
import { copiesOf, SCORES } from './round-rules.ts';

/** The file of a round's kept scores. */
export async function scoresFileOf(
  round: KeptRound,
  { out }: RulesOptions,
  { desk }: Context,
): Promise<string | undefined> {
  if (out === undefined) return undefined;
  return join(await copiesOf(round, resolve(desk.cwd, out)), SCORES);
}

/** Deletes a student's line from a round's kept scores. */
export async function forgetScore(
  { names, handIns }: ForgetPlan,
  round: KeptRound,
  options: RulesOptions,
  context: Context,
): Promise<void> {
  const file = await scoresFileOf(round, options, context);
  if (file === undefined || !existsSync(file)) return;
  const { keptScoresWithout } = await import('@netsplit/grader');
  // Without a roster, the name of a hand-in was the student's id.
  writeWhole(file, keptScoresWithout(file, [...names, ...handIns.map(({ student }) => student)]));
}
