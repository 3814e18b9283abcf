import type { HandIn } from '../class/records.ts';
import type { Lateness } from './lateness.ts';
import type { LikelyMistake } from './mistakes.ts';
import type { Student } from './roster.ts';
import type { Comment } from './rulings.ts';
import type { Line, TestScore } from './score.ts';

/** One of a student's hand-ins, with its points. */
export interface Attempt {
  readonly handIn: HandIn;
  readonly lateness: Lateness;
  readonly points: number;
  /** The points that it would earn without the student's overrides. Absent if there are none. */
  readonly pointsByRules?: number;
  readonly isCounted: boolean;
}

/** A student's score, and every step to it. */
export interface StudentGrade {
  readonly student: Student;
  /** The others of the group. */
  readonly partners: readonly Student[];
  /** The hand-in that counts; undefined if there is none, or none in time. */
  readonly attempt: Attempt | undefined;
  readonly attempts: readonly Attempt[];
  readonly tests: readonly TestScore[];
  /** Their points add up to the score. */
  readonly lines: readonly Line[];
  readonly points: number;
  /** Most points without extra credit. */
  readonly worth: number;
  /** Number of tests whose missing verdict can change the score. */
  readonly waiting: number;
  /**
   * No hand-in was found for this student, and some hand-ins match nobody: one of them may be this student's. The student
   * gets no score until a person decides.
   */
  readonly isOpen?: boolean;
  readonly lateDaysUsed: number;
  readonly comments: readonly Comment[];
  readonly mistakes: readonly LikelyMistake[];
  /** Graded without the jail: do not trust it. */
  readonly isUnsafe: boolean;
}
