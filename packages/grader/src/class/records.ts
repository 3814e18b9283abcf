// The records of a class, shared by its store, its rules and its reports. Plain data.
import * as z from 'zod';

/** A test of a round, as rules and reports know it. */
export const roundTestSchema = z.object({
  /** `B4`. */
  id: z.string(),
  part: z.string(),
  title: z.string(),
  /** Brought by the instructor. Students must not learn its content. */
  isHidden: z.boolean(),
});

/** The tests, seeds and settings that a whole class is graded with. Fixed when the round begins. */
export const roundSchema = z.object({
  /** Name of the round in files and in the database: `raft-2026-autumn`. */
  name: z.string(),
  lab: z.string(),
  /** In the order of the lab. */
  tests: z.array(roundTestSchema),
  /** Each test must pass with every seed. */
  seeds: z.array(z.int()),
  /** Cases that a property draws. */
  runs: z.int(),
  /** SHA-256 of the lab's tests, contract and given files, in hexadecimal. A changed lab needs a new round. */
  labHash: z.string(),
  /** Reports have no hints, references or diagnosis. */
  isExam: z.boolean(),
  /** ISO 8601 in UTC. */
  startedAt: z.string(),
});

/** A platform's data about the student of a hand-in, named like the columns of the roster. */
export const platformStudentSchema = z.object({
  canvasId: z.string().optional(),
  moodleParticipant: z.string().optional(),
  /** No roster has this number; it tells namesakes apart. */
  brightspaceId: z.string().optional(),
  /** The university's student number, as on Gradescope. */
  sid: z.string().optional(),
  email: z.string().optional(),
  github: z.string().optional(),
  name: z.string().optional(),
});

/** The names of a student on a roster, without what decides points. */
export const rosterLineSchema = z.object({
  id: z.string(),
  name: z.string(),
  email: z.string().optional(),
  group: z.string().optional(),
  canvasId: z.string().optional(),
  sisId: z.string().optional(),
  login: z.string().optional(),
  moodleId: z.string().optional(),
  moodleParticipant: z.string().optional(),
  gradescopeId: z.string().optional(),
  github: z.string().optional(),
});

/** One hand-in of one student or group. */
export const handInSchema = z.object({
  /** Name of the hand-in: the student's, or that of its file. */
  student: z.string(),
  who: platformStudentSchema.optional(),
  /** The student that a person named for this hand-in, by the roster's id; or `nobody`. */
  belongsTo: z.string().optional(),
  /** A person has taken `belongsTo` back, so the answer of an earlier round does not apply. */
  isAnswerTakenBack: z.literal(true).optional(),
  /** In an earlier round, a file with this name had another number on Brightspace. One of the two may be a namesake's. */
  hadOtherNumber: z.literal(true).optional(),
  /** The instructor's path to the file, for messages to staff. */
  path: z.string(),
  /** All files, if there are several. */
  files: z.array(z.string()).optional(),
  /** Paths within it that are not graded, but may hold the student's solution. */
  passedOver: z.array(z.string()).optional(),
  /** ISO 8601; undefined if unknown. */
  handedInAt: z.string().optional(),
  /** The platform's time if it names no zone: `2026-10-05T22:10:00`. The rubric's zone applies. */
  localTime: z.string().optional(),
  /** The times that tables have given it, the newest entry last. A later table may list only a later hand-in. */
  listedTimes: z.array(z.string()).optional(),
  /** The end of an extension in the table of times, ISO 8601. Only one on the roster changes the score. */
  extendedUntil: z.string().optional(),
  /** The platform marks it as late, without a time. */
  isLate: z.boolean().optional(),
  /** A later download of Canvas had the same file with another mark. */
  hasLateMarkChanged: z.boolean().optional(),
  /** Moodle's worksheet says that it was not submitted. */
  isDraft: z.literal(true).optional(),
  /** A later export of Gradescope had an older submission of the student, or this one without the student. */
  takenBack: z.enum(['for-older', 'not-theirs']).optional(),
  /** Counts the student's hand-ins, from 1. */
  attempt: z.int(),
  /** SHA-256 of its files, as in its verdicts; empty if it was refused. */
  submission: z.string(),
  /** Why it was refused or cannot be loaded, for the student. */
  problem: z.string().optional(),
});

/**
 * A person's decision about a class. Decisions are kept in their order, and change only to lose the name of a forgotten
 * student. The rules turn them into points.
 */
export const decisionSchema = z.object({
  /** Counts the decisions of a round, from 1. */
  id: z.int(),
  kind: z.enum([
    /** A test counts as passed for everybody. */
    'void',
    /** Points set by hand. */
    'override',
    /** Takes back the earlier decision that `data` names. */
    'withdraw',
    /** A comment for a student. */
    'comment',
    /** A submission, or some of its tests, are graded again. */
    'regrade',
    /** A student's data is deleted. */
    'forget',
  ]),
  student: z.string().optional(),
  /** `student` is an id of a roster. Without this, it may be the name of a hand-in. */
  hadRoster: z.literal(true).optional(),
  /** The student's line of that roster, because a later one may give the id to another student. Earlier versions kept none. */
  line: rosterLineSchema.optional(),
  /** The id of a test. */
  test: z.string().optional(),
  /** Author of the decision. */
  by: z.string(),
  why: z.string(),
  /** Data of this kind of decision: points, text, or the number of another decision. */
  data: z.json().optional(),
  /** ISO 8601 in UTC. */
  at: z.string(),
});

export type RoundTest = z.infer<typeof roundTestSchema>;
export type Round = z.infer<typeof roundSchema>;
export type PlatformStudent = z.infer<typeof platformStudentSchema>;
export type HandIn = z.infer<typeof handInSchema>;
export type Decision = z.infer<typeof decisionSchema>;

/** Whether a person has named the student of a hand-in, or has taken that answer back. */
export const isAnswered = ({ belongsTo, isAnswerTakenBack }: HandIn): boolean =>
  belongsTo !== undefined || isAnswerTakenBack === true;
