// Puts the hand-ins of a student or a group into the order in which they were handed in.

import { basename } from 'node:path';
import type { HandIn } from '../class/records.ts';
import { canvasUpload } from '../intake/platforms/canvas.ts';
import { keyOf } from './student-index.ts';

const CLOCKS: readonly ((handIn: HandIn) => number)[] = [
  ({ handedInAt }) => Date.parse(handedInAt ?? ''),
  ({ localTime }) => Date.parse(localTime === undefined ? '' : `${localTime}Z`),
];

/** Sorts hand-ins by time if all have a time. Otherwise they stay in the order in which they were taken in. */
export function inOrder(handIns: readonly HandIn[]): readonly HandIn[] {
  const clock = CLOCKS.find((timeOf) => handIns.every((handIn) => !Number.isNaN(timeOf(handIn))));
  const ordered = withRenamedUploadsTogether(byAttemptWithinNames(handIns));
  return clock === undefined
    ? ordered
    : ordered.toSorted((one, other) => clock(one) - clock(other));
}

/** Each name counts its attempts from 1, so their numbers order only the hand-ins of one name. */
function byAttemptWithinNames(handIns: readonly HandIn[]): readonly HandIn[] {
  const byName = Map.groupBy(
    handIns.toSorted((one, other) => one.attempt - other.attempt),
    ({ student }) => keyOf(student),
  );
  return handIns.flatMap(({ student }) => byName.get(keyOf(student))?.shift() ?? []);
}

/** After a change of name, Canvas renames a student's files. An upload that is there under both names keeps its first place. */
function withRenamedUploadsTogether(handIns: readonly HandIn[]): readonly HandIn[] {
  const uploadOf = ({ who, path, submission }: HandIn): string | undefined =>
    who?.canvasId && `${who.canvasId} ${canvasUpload(basename(path))} ${submission}`;
  const firstOf = (handIn: HandIn): HandIn => {
    const upload = uploadOf(handIn);
    const first = handIns.find((other) => upload !== undefined && uploadOf(other) === upload);
    return first === undefined || first.student === handIn.student ? handIn : first;
  };
  return [...Map.groupBy(handIns, firstOf).values()].flat();
}
