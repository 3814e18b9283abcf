import { check, type Complaint, CourseFileError, parseJson, readText } from '@netsplit/course';
import { parse, type ParseError } from 'jsonc-parser';
import * as z from 'zod';
import type { Round } from '../class/records.ts';
import { isoOf, isTimeZone } from '../intake/written-time.ts';
import { instantMs, instantProblem } from './instant.ts';
import { plainNumber } from './table.ts';

/**
 * The rules for points, `rubric.json`. They are separate from the verdicts, so that a changed rubric gives new scores
 * without running code.
 */

/** Accepts a number in quotes, also with a decimal comma. */
const numberFromText = <Schema extends z.ZodType>(schema: Schema): z.ZodPreprocess<Schema> =>
  z.preprocess((value) => {
    if (typeof value !== 'string' || !/^-?\d+([.,]\d+)?$/.test(plainNumber(value))) return value;
    return Number(plainNumber(value).replace(',', '.'));
  }, schema);
/** Normalizes the letter case of a keyword. */
function keywordOf(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  return value.normalize('NFKC').trim().replace(/\.$/, '').toLowerCase();
}

const pointsSchema = numberFromText(
  z
    .number('expected a number of points')
    .nonnegative('expected points of 0 or more')
    .max(100_000, 'expected points of at most 100,000'),
);
const percentSchema = numberFromText(
  z
    .number('expected a percentage')
    .min(0, 'expected a percentage from 0 to 100')
    .max(100, 'expected a percentage from 0 to 100'),
);
/** A time as text. If it has no zone, the rubric's `timeZone` applies. */
const timeSchema = z.string().superRefine((text, context) => {
  const message = instantProblem(text, 'UTC');
  if (message !== undefined) context.addIssue({ code: 'custom', message, input: text });
});

const partRubricSchema = z.strictObject({
  /** Points of the part, shared by its tests in proportion to their own points. */
  points: pointsSchema.optional(),
  /** Parts that have to pass first: until then the part's points are withheld. */
  needs: z.array(z.string()).default([]),
  /** Share of its points at which the part counts as passed for parts that need it. */
  passPercent: percentSchema.default(100),
  /** The part gives points only if all of its tests pass. */
  allOrNothing: z.boolean().default(false),
  /** Adds to the score, but not to the points of the round. */
  extraCredit: z.boolean().default(false),
  /** Most points of the part. */
  cap: pointsSchema.optional(),
});

const testRubricSchema = z.strictObject({
  points: pointsSchema.optional(),
  extraCredit: z.boolean().default(false),
});

const latePolicySchema = z.discriminatedUnion(
  'kind',
  [
    z.strictObject({
      kind: z.literal('percent'),
      /** Percentage of the earned points that each started day costs. */
      percentADay: percentSchema,
      /** Highest total cost. */
      atMostPercent: percentSchema.default(100),
    }),
    z.strictObject({
      kind: z.literal('days'),
      /** Late days that each student has over the term. */
      allowance: numberFromText(
        z.int('expected a whole number of days').nonnegative('expected 0 days or more'),
      ),
      /** Percentage of the earned points that each further day costs. */
      percentADayBeyond: percentSchema.default(100),
    }),
  ],
  { error: 'expected the kind "percent" or "days"' },
);

const lateSchema = z.preprocess(
  (value) =>
    typeof value === 'object' && value !== null && 'kind' in value
      ? { ...value, kind: keywordOf(value.kind) }
      : value,
  latePolicySchema,
);

export const rubricSchema = z
  .strictObject({
    $schema: z.string().optional(),
    netsplitRubric: numberFromText(z.literal(1)),
    parts: z.record(z.string(), partRubricSchema).default({}),
    tests: z.record(z.string(), testRubricSchema).default({}),
    /** Points of each hidden test without an entry in `tests`. */
    hiddenPoints: pointsSchema.default(1),
    /** Highest score, extra credit included. */
    cap: pointsSchema.optional(),
    /** Scales scores to this total. */
    outOf: pointsSchema.optional(),
    /** The class's time zone, `Europe/Berlin`: for times without one, here and in tables, and for times in reports. */
    timeZone: z
      .string()
      .refine(isTimeZone, 'expected the name of a time zone, as "Europe/Berlin"')
      .optional(),
    opensAt: timeSchema.optional(),
    dueAt: timeSchema.optional(),
    /** Minutes after the due date that do not count as late. */
    graceMinutes: numberFromText(z.number().nonnegative('expected 0 minutes or more')).default(0),
    /** Days after the due date from which a hand-in does not count. */
    closesAfterDays: numberFromText(z.number().nonnegative('expected 0 days or more')).optional(),
    late: lateSchema.optional(),
    /** Which of several hand-ins counts. */
    counts: z.preprocess(keywordOf, z.enum(['best', 'last'])).default('last'),
    /** Score that platforms get for a student who handed in nothing: 0, or none. */
    nothingHandedIn: z.preprocess(keywordOf, z.enum(['zero', 'blank'])).default('zero'),
  })
  .readonly();

type ParsedRubric = z.output<typeof rubricSchema>;
/** A program that writes its own rubric may leave out `nothingHandedIn`: that means `zero`. */
export type Rubric = Omit<ParsedRubric, 'nothingHandedIn'> &
  Partial<Pick<ParsedRubric, 'nothingHandedIn'>>;
export type RubricInput = z.input<typeof rubricSchema>;
export type LatePolicy = z.output<typeof lateSchema>;

/** The default rubric: the lab's own points, the last hand-in counts, nothing is late. */
export const PLAIN_RUBRIC: Rubric = rubricSchema.parse({ netsplitRubric: 1 });

/** Dates for a rubric without any. */
export interface UsualDates {
  readonly opensAt?: string | undefined;
  readonly dueAt?: string | undefined;
}

/**
 * @param dates used if the rubric has no `dueAt`
 * @throws {CourseFileError} that names the file, the place in it and what is expected there
 */
export function readRubric(file: string, dates: UsualDates = {}): Rubric {
  return parseRubric(file, readText(file), dates);
}

/** Parses a rubric. `file` is its name for messages. */
export function parseRubric(file: string, text: string, dates: UsualDates = {}): Rubric {
  return checkedRubric(file, lenientJson(file, text), dates);
}

/** Accepts JSON as people type it: comments, trailing commas, or the code fence of a page that it was copied from. */
function lenientJson(file: string, text: string): unknown {
  const plain = text.replace(/^\uFEFF?\s*```\w*/, '').replace(/```\s*$/, '');
  const errors: ParseError[] = [];
  const value: unknown = parse(plain, errors, { allowTrailingComma: true });
  return errors.length === 0 && value !== undefined ? value : parseJson(file, text);
}

/** Adds the assignment's dates to a rubric without any. */
export function withDates(rubric: Rubric, { opensAt, dueAt }: UsualDates): Rubric {
  if (rubric.dueAt !== undefined || dueAt === undefined) return rubric;
  return { ...rubric, dueAt, opensAt: rubric.opensAt ?? opensAt };
}

function checkedRubric(file: string, value: unknown, dates: UsualDates): Rubric {
  const asWritten = withDates(check(rubricSchema, file, value), dates);
  const complaints: Complaint[] = [...cyclicNeeds(asWritten), ...timesWithoutZone(asWritten)];
  const rubric = complaints.length > 0 ? asWritten : inUtc(asWritten);
  complaints.push(...inconsistentTimes(rubric));
  if (complaints.length > 0) throw new CourseFileError(file, complaints);
  return rubric;
}

/**
 * Checks a rubric against its round.
 *
 * @throws {CourseFileError} for unknown tests and parts, which would have no effect
 */
export function fitRubric(file: string, rubric: Rubric, round: Pick<Round, 'tests'>): void {
  const complaints = [...unknownNames(rubric, round)];
  if (complaints.length > 0) throw new CourseFileError(file, complaints);
}

function* unknownNames(rubric: Rubric, { tests }: Pick<Round, 'tests'>): Iterable<Complaint> {
  const parts = new Set(tests.map(({ part }) => part));
  const ids = new Set(tests.map(({ id }) => id));
  const partsListed = [...parts].join(', ');
  for (const [part, { needs }] of Object.entries(rubric.parts)) {
    if (!parts.has(part)) {
      yield {
        path: `parts.${part}`,
        message: `the round has no such part (it has ${partsListed})`,
      };
    }
    for (const [index, needed] of needs.entries()) {
      if (!parts.has(needed)) {
        yield {
          path: `parts.${part}.needs[${index}]`,
          message: `expected a part (${partsListed}), found "${needed}"`,
        };
      }
    }
  }
  for (const id of Object.keys(rubric.tests)) {
    if (!ids.has(id)) yield { path: `tests.${id}`, message: 'the round has no test of that id' };
  }
}

/** Finds parts that need themselves, and so would never count. */
function* cyclicNeeds({ parts }: Rubric): Iterable<Complaint> {
  for (const part of Object.keys(parts)) {
    const seen = new Set<string>();
    const due = [...(parts[part]?.needs ?? [])];
    for (let next = due.pop(); next !== undefined; next = due.pop()) {
      if (seen.has(next)) continue;
      seen.add(next);
      due.push(...(parts[next]?.needs ?? []));
    }
    if (seen.has(part)) {
      yield {
        path: `parts.${part}.needs`,
        message: `the part needs itself (through ${[...seen].join(', ')}): remove one of them`,
      };
    }
  }
}

const TIME_FIELDS = ['opensAt', 'dueAt'] as const;

function* timesWithoutZone(rubric: Rubric): Iterable<Complaint> {
  for (const path of TIME_FIELDS) {
    const text = rubric[path];
    const why = text === undefined ? undefined : instantProblem(text, rubric.timeZone);
    if (why !== undefined) yield { path, message: `${why}, found "${text}"` };
  }
}

function inUtc(rubric: Rubric): Rubric {
  const times = TIME_FIELDS.flatMap((name) => {
    const text = rubric[name];
    return text === undefined ? [] : [[name, isoOf(text, rubric.timeZone)] as const];
  });
  return { ...rubric, ...Object.fromEntries(times) };
}

function* inconsistentTimes({
  opensAt,
  dueAt,
  late,
  closesAfterDays,
}: Rubric): Iterable<Complaint> {
  if (dueAt === undefined) {
    for (const [path, value] of Object.entries({ late, closesAfterDays })) {
      if (value !== undefined) yield { path, message: 'needs a due date: add dueAt' };
    }
  } else if (opensAt !== undefined && (instantMs(opensAt) ?? 0) >= (instantMs(dueAt) ?? 0)) {
    yield { path: 'opensAt', message: `expected a time before dueAt (${dueAt}), found ${opensAt}` };
  }
}
