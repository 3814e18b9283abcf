// The records of a class as its store returns them.

import type { Story } from '../grade/story.ts';
import type { Verdict } from '../grade/verdict.ts';
import type { Submission } from '../intake/intake.ts';
import type { HandIn, Round } from './records.ts';
import type { RoundSettings } from './round-settings.ts';

export interface KeptRound {
  /** Id in the database. */
  readonly id: number;
  readonly round: Round;
  readonly settings: RoundSettings;
  readonly salt: string;
  readonly commitment: string;
}

/** A verdict of a class. `grading` counts the gradings of its submission, from 0. */
export interface KeptVerdict {
  readonly grading: number;
  readonly verdict: Verdict;
}

/** The story of a submission's failure. */
export interface KeptStory extends Story {
  readonly submission: string;
}

export interface KeptHandIn extends HandIn {
  /** Id in the database and in the audit log. */
  readonly id: number;
}

/** A hand-in before it is kept. */
export type FoundHandIn = Omit<HandIn, 'attempt' | 'submission'> & {
  readonly submission: Submission | undefined;
  /** SHA-256 that identifies a refused hand-in, too. */
  readonly digest: string;
};

/** This machine's time, for records only: clocks of machines differ. */
export function now(): string {
  return new Date().toISOString();
}
