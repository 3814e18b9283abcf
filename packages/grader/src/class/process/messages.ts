import type { Language } from '@netsplit/languages/language';
import type { Verdict } from '../../grade/verdict.ts';
import type { Story } from '../../grade/story.ts';
import type { Submission } from '../../intake/intake.ts';

/** The first message to a grading process: the round. */
export interface RoundOrder {
  readonly lab: string;
  readonly labDir: string;
  /** The hidden tests as one module. */
  readonly hiddenModule: string | undefined;
  /** Ids of the tests, in their order. */
  readonly tests: readonly string[];
  readonly seeds: readonly number[];
  readonly runs: number;
  readonly host: 'jail' | 'direct';
  /** Languages that are accepted besides TypeScript. */
  readonly languages?: readonly Language[] | undefined;
  /** Stories that are made for a submission; 0 for none. */
  readonly stories: number;
  /** The titles of readings by their ids. */
  readonly workTitles: Readonly<Record<string, string>>;
  /** Ids of the hidden tests, which have no stories. */
  readonly hiddenIds: readonly string[];
  /** Folder for temporary files. */
  readonly folder: string;
}

/** An order to grade one submission. */
export interface GradingOrder {
  readonly submission: Submission;
  /** Ids of the tests to run; undefined for all. */
  readonly tests: readonly string[] | undefined;
  /** Processor time in stopped tests after which the submission lets others go first. */
  readonly yieldsAfterMs?: number | undefined;
}

export type Order =
  | { readonly kind: 'round'; readonly round: RoundOrder }
  | { readonly kind: 'grade'; readonly grading: GradingOrder };

export type Report =
  | { readonly kind: 'ready' }
  | {
      readonly kind: 'graded';
      readonly verdicts: readonly Verdict[];
      readonly stories: readonly Story[];
    }
  /** The submission let others go first. Its results are dropped, and it starts again later. */
  | { readonly kind: 'yielded' }
  /** The grader or this machine failed. */
  | { readonly kind: 'trouble'; readonly message: string };
