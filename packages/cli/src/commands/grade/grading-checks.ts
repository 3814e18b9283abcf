// The checks of its options that a class's grading shares with its dry run.

import type { KeptRound } from '@netsplit/grader';
import { UsageError } from '../../errors.ts';
import { type PlaceOptions, roundNamed } from './chosen-class.ts';

export interface GradingOptions extends PlaceOptions {
  readonly jobs?: number;
  readonly resume?: boolean;
  /** The round whose class a new one begins with. */
  readonly from?: string;
}

/** @throws {UsageError} if the options do not fit the place of the class */
export function expectFittingPlace({ database, round, jobs }: GradingOptions): void {
  if (database !== undefined && round === undefined) {
    throw new UsageError(
      'A database may hold many rounds: name this one.',
      'For one: --round raft-2026-autumn',
    );
  }
  if (database === undefined && jobs === 0) {
    throw new UsageError('--jobs 0 needs --database.', 'To grade here: --jobs 1 or more');
  }
}

/**
 * A round under a mistyped name would give 0 to every student who is not in the download. A class without rounds was stopped
 * before its first one began.
 *
 * @throws {InputError} if `--resume` would begin a round
 */
export function expectRoundToResume(
  name: string,
  rounds: readonly KeptRound[],
  paths: readonly string[],
  { resume, from }: GradingOptions,
): void {
  if (resume !== true || from !== undefined) return;
  if (rounds.length > 0 || paths.length === 0) roundNamed(name, rounds);
}
