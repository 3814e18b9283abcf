import type { PlatformStudent } from '../class/records.ts';
import type { Piece } from './piece.ts';
import type { IntakeRefused } from './refusal.ts';

/** One submission of a class, before it is read. */
export interface Handed {
  /** Name of the file or folder, without the platform's additions. */
  readonly name: string;
  /** The platform's data about the student. */
  readonly who?: PlatformStudent;
  readonly path: string;
  /** ISO 8601 in UTC, from the platform. Dates in the student's own files prove nothing. */
  readonly handedInAt?: string;
  /** The platform's time if it names no zone: `2026-10-05T22:10:00`. The rubric's zone applies. */
  readonly localTime?: string;
  /** The platform marks it as late, without a time. */
  readonly isLate?: boolean;
  /** The files, if there are several or they are in an archive; else the file is at `path`. */
  readonly pieces?: readonly Piece[];
  /** Set for an archive that is too large for one hand-in, and cannot be read as a class. */
  readonly refusal?: IntakeRefused;
}

/** An ignored file, with the reason. */
export interface LeftOut {
  readonly path: string;
  readonly why: string;
  /** Every hand-in comes with such a file, so only the table of all files names it. */
  readonly isUsual?: boolean;
}

/** The files of a class: submissions, and ignored ones. */
export interface ClassFiles {
  readonly submissions: readonly Handed[];
  readonly leftOut: readonly LeftOut[];
}
