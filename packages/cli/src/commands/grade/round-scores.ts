// `reports/` has one round at a time. Each round keeps the scores of its last reports, so that a score that falls is always named.

import { join, resolve } from 'node:path';
import type { KeptRound } from '@netsplit/grader';
import type { Context } from '../../command.ts';
import type { RulesOptions } from './gradebook.ts';
import { copiesOf } from './round-rules.ts';

/** The file of a round's kept scores. */
export async function scoresFileOf(
  round: KeptRound,
  { out }: RulesOptions,
  { desk }: Context,
): Promise<string | undefined> {
  if (out === undefined) return undefined;
  return join(await copiesOf(round, resolve(desk.cwd, out)), 'scores.jsonl');
}
