import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { check, readJson } from './course-file.ts';

/** This file distinguishes a handout from a clone of the repository. */
export const MARKER = 'netsplit-handout.json';

const markerSchema = z.strictObject({
  netsplitHandout: z.literal(1),
  labs: z.array(z.string()),
  /** Whether this is the staff's copy, with solutions. */
  staff: z.boolean(),
  /** The term whose variant of the labs the handout contains. */
  variant: z.string().optional(),
  /** Tells apart the variants that different secrets give for one term. */
  variantKey: z.string().optional(),
});

/** A handout for a class: some labs of the course, usually without their solutions. */
export type HandoutMarker = z.output<typeof markerSchema>;

/**
 * Reads the marker of the handout in `dir`. Undefined if `dir` is no handout. @throws CourseFileError
 */
export function readHandoutMarker(dir: string): HandoutMarker | undefined {
  const file = join(dir, MARKER);
  return existsSync(file) ? check(markerSchema, file, readJson(file)) : undefined;
}
