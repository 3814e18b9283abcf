// An export of Gradescope has the active submission of each student. A student can activate an older one, or leave a group.

import { basename } from 'node:path';
import type { Handed } from '../intake/class-files.ts';
import type { HandIn } from './records.ts';
import type { KeptHandIn } from './store.ts';

type Listed = Pick<HandIn, 'path' | 'who' | 'handedInAt'>;

const isOfGradescope = ({ path, who }: Listed): boolean =>
  who !== undefined && /^submission_\d+$/.test(basename(path));

/** The kept hand-ins that these submissions take back or restore, each with its new mark. Hand-ins that they do not mention keep theirs. */
export function changedByExport(
  submissions: readonly Handed[],
  kept: readonly KeptHandIn[],
): readonly (readonly [KeptHandIn, HandIn['takenBack']])[] {
  const listed = submissions.filter(isOfGradescope);
  const folders = new Set(listed.map(({ path }) => basename(path)));
  const active = new Map(listed.map((one) => [one.name, one]));
  const markOf = ({ student, path, handedInAt = '', takenBack }: HandIn): HandIn['takenBack'] => {
    const own = active.get(student);
    if (own !== undefined && basename(own.path) === basename(path)) return undefined;
    if (folders.has(basename(path))) return 'not-theirs';
    return Date.parse(own?.handedInAt ?? '') < Date.parse(handedInAt) ? 'for-older' : takenBack;
  };
  return kept
    .filter(isOfGradescope)
    .map((handIn) => [handIn, markOf(handIn)] as const)
    .filter(([{ takenBack }, mark]) => mark !== takenBack);
}
