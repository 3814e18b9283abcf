import * as z from 'zod';

/** The reason why a test did not pass, as a code. */
export const whySchema = z.enum([
  // The code is wrong.
  'broken-rule',
  'stalled',
  'threw',
  'hang',
  'runaway',
  'never-met',
  'not-repeatable',
  // The code was stopped.
  'time',
  'budget',
  'memory',
  'exit',
  'flood',
  'protocol',
  'shared-memory',
  // The code did not run.
  'refused',
  'not-loaded',
  'cancelled',
  // The grader failed.
  'test-error',
  'machine',
]);

/** The message of a test that passed without a reservation. */
export const PASSED = 'Passed.';

export const seedVerdictSchema = z.object({
  seed: z.int(),
  status: z.enum(['passed', 'failed', 'error', 'not-run']),
  /** Hash of the run, 16 hexadecimal digits: the same seed gives the same hash. Empty if nothing ran. */
  fingerprint: z.string(),
  /** Number of cases. */
  runs: z.int(),
  events: z.int(),
});

/** The result of one test of one submission. Plain data that never changes. */
export const verdictSchema = z.object({
  netsplitVerdict: z.literal(1),
  /** SHA-256 of the submission's files; empty if it was refused. */
  submission: z.string(),
  lab: z.string(),
  test: z.string(),
  part: z.string(),
  /** `passed` with every seed; `failed` by the code's fault; `error` by the grader's, to be graded again. */
  status: z.enum(['passed', 'failed', 'error', 'not-run']),
  why: whySchema.optional(),
  /** For the student. Contains no hidden input and no output of the code. */
  message: z.string(),
  /** For the staff. May contain hidden inputs and output. */
  detail: z.string().optional(),
  /** The kind of failure without values of the run, to recognize classic mistakes. For the staff. */
  manner: z.string().optional(),
  /** The line in the student's own code, `src/server.ts:12:5`. */
  place: z.string().optional(),
  seeds: z.array(seedVerdictSchema),
  /** Hash of the fingerprints of all seeds. */
  fingerprint: z.string(),
  cost: z.object({
    /** Wall-clock time. Tests that ran together share it. */
    ms: z.number(),
    /** Processor time of the student's process. */
    cpuMs: z.number(),
    events: z.int(),
  }),
  host: z.enum(['jail', 'direct']),
  /** Graded without the jail: do not trust it. */
  unsafe: z.boolean(),
  versions: z.object({ grader: z.string(), node: z.string() }),
});

export type Why = z.infer<typeof whySchema>;
export type SeedVerdict = z.infer<typeof seedVerdictSchema>;
export type Verdict = z.infer<typeof verdictSchema>;
