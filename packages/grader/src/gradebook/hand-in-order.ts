// Puts the hand-ins of a student or a group into the order in which they were handed in.

import { basename } from 'node:path';
import type { HandIn } from '../class/records.ts';
import { canvasUpload } from '../intake/platforms/canvas.ts';
import { keyOf } from './student-index.ts';

/** The time of a hand-in in milliseconds; NaN if it is unknown. */
type Clock = (handIn: HandIn) => number;

const CLOCKS: readonly Clock[] = [
  ({ handedInAt }) => Date.parse(handedInAt ?? ''),
  ({ localTime }) => Date.parse(localTime === undefined ? '' : `${localTime}Z`),
];

/** Sorts hand-ins by time if all have a time. Otherwise they stay in the order in which they were taken in. */
export function inOrder(handIns: readonly HandIn[]): readonly HandIn[] {
  const isTimed = CLOCKS.some((clock) => handIns.every((handIn) => !Number.isNaN(clock(handIn))));
  return isTimed ? byKnownTimes(handIns) : asTakenIn(handIns);
}

/** Sorts hand-ins by time, also if some have none. Call it after all tables have given their times. */
export function byKnownTimes(handIns: readonly HandIn[]): readonly HandIn[] {
  const known = (clock: Clock): number => handIns.filter((one) => !Number.isNaN(clock(one))).length;
  const clock = CLOCKS.reduce((best, other) => (known(other) > known(best) ? other : best));
  return withSortingTimes(asTakenIn(handIns), clock)
    .toSorted((one, other) => one.atMs - other.atMs)
    .map(({ handIn }) => handIn);
}

function asTakenIn(handIns: readonly HandIn[]): readonly HandIn[] {
  return withRenamedUploadsTogether(byAttemptWithinNames(handIns));
}

/** A hand-in without a time follows all that were taken in before it, but never a later hand-in of its own name. */
function withSortingTimes(
  handIns: readonly HandIn[],
  clock: Clock,
): readonly { readonly handIn: HandIn; readonly atMs: number }[] {
  let latestMs = Number.MIN_SAFE_INTEGER;
  return handIns.map((handIn, at) => {
    const ownMs = clock(handIn);
    if (!Number.isNaN(ownMs)) {
      latestMs = Math.max(latestMs, ownMs);
      return { handIn, atMs: ownMs };
    }
    const next = handIns
      .slice(at + 1)
      .find((one) => keyOf(one.student) === keyOf(handIn.student) && !Number.isNaN(clock(one)));
    return { handIn, atMs: next === undefined ? latestMs : Math.min(latestMs, clock(next)) };
  });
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
