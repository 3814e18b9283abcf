import { check, readJson } from '@netsplit/course';
import * as z from 'zod';
import { isoOf } from '../intake/written-time.ts';
import type { Student } from './roster.ts';

/** The fields of Gradescope's metadata that scores depend on. */
const metadataSchema = z.object({
  created_at: z.string(),
  assignment: z
    .object({
      due_date: z.string().nullish(),
      release_date: z.string().nullish(),
      title: z.string().nullish(),
    })
    .nullish(),
  users: z.array(
    z.object({
      email: z.string().nullish(),
      id: z.union([z.string(), z.number()]).nullish(),
      name: z.string().nullish(),
      /** The university's number; may be empty. */
      sid: z.string().nullish(),
      /** The student's own dates: an extension. */
      assignment: z.object({ due_date: z.string().nullish() }).nullish(),
    }),
  ),
});

/** Students, time and dates of a submission on Gradescope. */
export interface GradescopeMetadata {
  /** Several if students handed in together. May be empty. */
  readonly students: readonly Student[];
  readonly handedInAt: string;
  readonly opensAt: string | undefined;
  readonly dueAt: string | undefined;
}

/**
 * Reads the `submission_metadata.json` of a Gradescope autograder.
 *
 * @throws {CourseFileError}
 * @see https://gradescope-autograders.readthedocs.io/en/latest/submission_metadata/
 */
export function readGradescopeMetadata(file: string): GradescopeMetadata {
  const { created_at, assignment, users } = check(metadataSchema, file, readJson(file));
  return {
    students: users.map(({ email, id, name, sid, assignment: personal }, at): Student => {
      const own = email ?? (id === null || id === undefined ? `student ${at + 1}` : String(id));
      return {
        id: own,
        name: name ?? own,
        // Students who hand in together share a verdict.
        ...(users.length > 1 ? { group: 'together' } : {}),
        ...(email ? { email } : {}),
        ...(sid ? { sisId: sid } : {}),
        ...extensionOf(personal?.due_date, assignment?.due_date),
        ...(id === null || id === undefined ? {} : { gradescopeId: String(id) }),
      };
    }),
    handedInAt: created_at,
    opensAt: assignment?.release_date ?? undefined,
    dueAt: assignment?.due_date ?? undefined,
  };
}

/** Empty for a student with the common due date. An earlier one may still be later than the rubric's. */
function extensionOf(
  own: string | null | undefined,
  usual: string | null | undefined,
): Pick<Student, 'extension'> {
  const at = isoOf(own ?? '');
  const common = isoOf(usual ?? '');
  const isOwn = at !== undefined && common !== undefined && Date.parse(at) !== Date.parse(common);
  return isOwn ? { extension: { kind: 'until', at } } : {};
}
