import * as z from 'zod';
import type { Decision } from '../class/records.ts';
import { keyOf } from './student-index.ts';

/** Points set by hand. */
export interface Override {
  readonly decision: number;
  readonly student: string;
  /** Undefined for the whole score. */
  readonly test: string | undefined;
  readonly points: number;
  readonly by: string;
  readonly why: string;
  readonly at?: string;
}

/** A comment for a student. */
export interface Comment {
  readonly decision: number;
  readonly student: string;
  readonly test: string | undefined;
  readonly by: string;
  readonly text: string;
  readonly at: string;
}

/** A test that counts as passed for everybody. */
export interface Voided {
  readonly decision: number;
  readonly test: string;
  readonly by: string;
  readonly why: string;
}

/** The valid decisions of a class, by kind. */
export interface Rulings {
  readonly voided: ReadonlyMap<string, Voided>;
  readonly overrides: readonly Override[];
  readonly comments: readonly Comment[];
}

/** `data` of an `override`. */
export const overrideDataSchema = z.strictObject({ points: z.number() });
/** `data` of a `comment`. */
export const commentDataSchema = z.strictObject({ text: z.string() });
/** `data` of a `withdraw`: the number of the decision that it takes back. */
export const withdrawDataSchema = z.strictObject({ decision: z.int() });

/** The numbers of the decisions that are taken back. */
export function withdrawnIn(decisions: readonly Decision[]): ReadonlySet<number> {
  return new Set(
    decisions.flatMap(({ kind, data }) =>
      kind === 'withdraw' ? (withdrawDataSchema.safeParse(data).data?.decision ?? []) : [],
    ),
  );
}

/**
 * Finds the valid decisions. Decisions are never removed: a later `withdraw` takes one back, and of two overrides of the same
 * points the later one holds.
 */
export function rulingsOf(decisions: readonly Decision[]): Rulings {
  const withdrawn = withdrawnIn(decisions);
  const voided = new Map<string, Voided>();
  const overrides = new Map<string, Override>();
  const comments: Comment[] = [];
  for (const { id, kind, student, test, by, why, data, at } of decisions) {
    if (withdrawn.has(id)) continue;
    if (kind === 'void' && test !== undefined) voided.set(test, { decision: id, test, by, why });
    if (student === undefined) continue;
    if (kind === 'override') {
      const { points } = overrideDataSchema.safeParse(data).data ?? {};
      if (points === undefined) continue;
      overrides.set(`${keyOf(student)} ${test ?? ''}`, {
        decision: id,
        student,
        test,
        points,
        by,
        why,
        at,
      });
    }
    if (kind === 'comment') {
      const text = commentDataSchema.safeParse(data).data?.text ?? why;
      comments.push({ decision: id, student, test, by, text, at });
    }
  }
  return { voided, overrides: [...overrides.values()], comments };
}
