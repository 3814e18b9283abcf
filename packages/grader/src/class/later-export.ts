// An export of Gradescope has the active submission of each student. A student can activate an older one or leave a group, and the
// staff can correct a student's number or name.

import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Handed } from '../intake/class-files.ts';
import type { HandIn } from './records.ts';

/** The fields of a hand-in that a later export may change. */
export type ExportChange = Pick<HandIn, 'who' | 'takenBack'>;

/** The name of a hand-in's folder in an export of Gradescope, which partners share; undefined for any other hand-in. */
export function gradescopeFolder({ path, who }: Pick<HandIn, 'path' | 'who'>): string | undefined {
  return who === undefined ? undefined : /^submission_\d+$/.exec(basename(path))?.[0];
}

/** The kept hand-ins that these submissions change. Hand-ins that they do not mention stay as they are. */
export function changedByExport<Kept extends HandIn>(
  submissions: readonly Handed[],
  kept: readonly Kept[],
): readonly (readonly [Kept, ExportChange])[] {
  const listed = submissions.filter((one) => gradescopeFolder(one) !== undefined);
  const folders = new Set(listed.map(gradescopeFolder));
  const active = new Map(listed.map((one) => [one.name, one]));
  const markOf = (handIn: HandIn, own: Handed | undefined): HandIn['takenBack'] => {
    const folder = gradescopeFolder(handIn);
    if (own !== undefined && gradescopeFolder(own) === folder) return undefined;
    // The mark stays when the submission's owners replace it: only an export that lists the student on it takes the mark off.
    if (folders.has(folder) || handIn.takenBack === 'not-theirs') return 'not-theirs';
    const isOlder = Date.parse(own?.handedInAt ?? '') < Date.parse(handIn.handedInAt ?? '');
    return isOlder ? 'for-older' : handIn.takenBack;
  };
  return kept.flatMap((handIn) => {
    if (gradescopeFolder(handIn) === undefined) return [];
    const own = active.get(handIn.student);
    const change = { who: own?.who ?? handIn.who, takenBack: markOf(handIn, own) };
    const isSame = isDeepStrictEqual(change, { who: handIn.who, takenBack: handIn.takenBack });
    return isSame ? [] : [[handIn, change] as const];
  });
}
