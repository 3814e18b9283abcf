/** Limits of a submission. A solution is a few files of a few hundred lines. */
export interface IntakeLimits {
  /** Size of the archive. */
  readonly archiveBytes: number;
  /** Number of entries, ignored ones included. */
  readonly entries: number;
  /** Total size of the files that are read. A tar.gz has to be unpacked as a whole. */
  readonly unpackedBytes: number;
  /** Unpacked bytes for each packed one, for files over a megabyte. */
  readonly ratio: number;
  /** The student's own files. */
  readonly files: number;
  readonly fileBytes: number;
  readonly filesBytes: number;
  /** Characters and folders of a path within the submission. */
  readonly pathLength: number;
  readonly pathDepth: number;
}

/**
 * Far above any honest submission, and far below any harm to the grader. `tests/grading/whole-course.test.ts` checks that the
 * whole course stays well within them.
 */
export const INTAKE_LIMITS: IntakeLimits = {
  archiveBytes: 64 * 1024 * 1024,
  entries: 50_000,
  unpackedBytes: 128 * 1024 * 1024,
  ratio: 200,
  files: 200,
  fileBytes: 512 * 1024,
  filesBytes: 2 * 1024 * 1024,
  pathLength: 240,
  pathDepth: 16,
};

/** Follows the refusal of a submission that is too large. */
export const HAND_IN_LESS =
  "Leave out node_modules, or hand in the archive that 'npx netsplit submit' makes.";
