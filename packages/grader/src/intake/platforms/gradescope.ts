import * as z from 'zod';
import type { Handed, LeftOut, ClassFiles } from '../class-files.ts';
import { isSystemFile } from '../kinds.ts';
import type { Piece } from '../piece.ts';
import { IntakeRefused } from '../refusal.ts';
import {
  GradescopeListUnreadable,
  type GradescopeSubmission,
  gradescopeSubmissionSchema,
  parseGradescopeList,
} from './gradescope-list.ts';
import { readWithoutResults } from './gradescope-results.ts';

const LIST = /^submission_metadata\.(yml|yaml|json)$/;

export function isGradescopeList(name: string): boolean {
  return LIST.test(name);
}

/**
 * Sorts an export of Gradescope: a folder for each submission, and a list with students and times. A submission of several students
 * belongs to each of them.
 */
export async function sortGradescope(pieces: readonly Piece[]): Promise<ClassFiles> {
  const leftOut: LeftOut[] = [];
  const submissions: Handed[] = [];
  const listed = await readList(pieces, leftOut);
  const waiting = new Map(listed);
  for (const piece of pieces) {
    const { name, path } = piece;
    if (isGradescopeList(name) || isSystemFile(name)) continue;
    if (!name.startsWith('submission_')) {
      leftOut.push({ path, why: 'the list of the export does not have it' });
      continue;
    }
    waiting.delete(name);
    const { students = [], submitters = [], handedInAt } = listed.get(name) ?? {};
    const when = handedInAt === undefined ? {} : { handedInAt };
    const pieces = [piece];
    if (students.length === 0) submissions.push({ name, path, ...when, pieces });
    for (const [at, who] of submitters.entries()) {
      submissions.push({ name: students[at] ?? name, who, path, ...when, pieces });
    }
  }
  for (const [name, { students }] of waiting) {
    leftOut.push({
      path: name,
      why: `the list has it as ${students.join(', ')}’s, and it is not in the export`,
    });
  }
  return { submissions, leftOut };
}

async function readList(
  pieces: readonly Piece[],
  leftOut: LeftOut[],
): Promise<ReadonlyMap<string, GradescopeSubmission>> {
  const found = new Map<string, GradescopeSubmission>();
  const file = pieces.find(({ name }) => isGradescopeList(name));
  if (file === undefined) return found;
  let list: unknown;
  try {
    list = parseGradescopeList(await readWithoutResults(file));
  } catch (error) {
    if (!(error instanceof GradescopeListUnreadable || error instanceof IntakeRefused)) throw error;
    // Without a readable list, grade the folders by their names.
    const [why] = error.message.split('\n');
    leftOut.push({
      path: file.path,
      why: `it cannot be read, so the students of the submissions are unknown: ${why}`,
    });
    return found;
  }
  const entries = z.record(z.string(), z.unknown()).safeParse(list).data ?? {};
  for (const [name, entry] of Object.entries(entries)) {
    const { success, data } = gradescopeSubmissionSchema.safeParse(entry);
    if (success) found.set(name, data);
  }
  return found;
}
