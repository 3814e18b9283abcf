// Warns of gradings that were stopped, and names the command that finishes them.

import type { ClassStore, KeptRound } from '@netsplit/grader';
import { shellWord } from '@netsplit/harness/shell-word';
import type { Context } from '../../command.ts';
import { count } from '../../terminal/count.ts';
import type { PlaceOptions } from './chosen-class.ts';
import { classCommand } from './class-command.ts';

export function resumeCommand(
  { round, settings }: KeptRound,
  options: PlaceOptions,
  context: Context,
): string {
  const lab = shellWord(options.lab ?? settings.labDir ?? round.lab);
  const jail = settings.host === 'direct' ? ' --unsafe-no-jail' : '';
  return classCommand(`--resume --lab ${lab}${jail}`, { ...options, round: round.name }, context);
}

export async function warnOfUnfinishedRegrade(
  store: ClassStore,
  round: KeptRound,
  options: PlaceOptions,
  context: Context,
): Promise<void> {
  const { unfinishedGradings } = await import('@netsplit/grader');
  const { again } = await unfinishedGradings(store, round);
  if (again === 0) return;
  warn(
    `A regrade is not finished, so earlier verdicts count for ${count(again, 'submission')}. To finish it: ${resumeCommand(round, options, context)}`,
    context,
  );
}

/** `--resume` continues one round, and may not have been given the one that was stopped. */
export async function warnOfUnfinishedRounds(
  store: ClassStore,
  own: KeptRound,
  { out }: PlaceOptions,
  context: Context,
): Promise<void> {
  // A server also has the rounds of other classes.
  if (store.database.kind === 'server') return;
  const { unfinishedGradings } = await import('@netsplit/grader');
  for (const other of await store.rounds()) {
    if (other.id === own.id || (await unfinishedGradings(store, other)).all === 0) continue;
    warn(
      `Round ${other.round.name} is not finished. To finish it: ${resumeCommand(other, { out }, context)}`,
      context,
    );
  }
}

function warn(text: string, { terminal }: Context): void {
  terminal.aside(terminal.asideColours.yellow(text));
}
