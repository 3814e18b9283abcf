// Puts the hand-ins of a student or a group into the order in which they were handed in.

import { basename } from 'node:path';
import type { HandIn } from '../class/records.ts';
import { canvasUpload } from '../intake/platforms/canvas.ts';

const CLOCKS: readonly ((handIn: HandIn) => number)[] = [
  ({ handedInAt }) => Date.parse(handedInAt ?? ''),
  ({ localTime }) => Date.parse(localTime === undefined ? '' : `${localTime}Z`),
];

/** The number of a hand-in among those of its name, and its index in the list. */
interface Place {
  readonly attempt: number;
  readonly index: number;
}

/** Sorts hand-ins by time if all have a time, else by the number of the attempt. */
export function inOrder(handIns: readonly HandIn[]): readonly HandIn[] {
  const clock = CLOCKS.find((timeOf) => handIns.every((handIn) => !Number.isNaN(timeOf(handIn))));
  const renamed = placesAcrossNames(handIns);
  return handIns
    .map((handIn, index) => ({
      handIn,
      ...(renamed.get(handIn) ?? { attempt: handIn.attempt, index }),
    }))
    .toSorted(
      (one, other) =>
        (clock === undefined ? 0 : clock(one.handIn) - clock(other.handIn)) ||
        one.attempt - other.attempt ||
        one.index - other.index,
    )
    .map(({ handIn }) => handIn);
}

/**
 * After a change of name, Canvas renames a student's files, and their attempts count from 1 again. This counts on instead. An upload
 * that is there under both names keeps its first place.
 */
function placesAcrossNames(handIns: readonly HandIn[]): ReadonlyMap<HandIn, Place> {
  const places = new Map<HandIn, Place>();
  for (const [canvasId, own] of Map.groupBy(handIns, ({ who }) => who?.canvasId)) {
    if (canvasId === undefined || own.every(({ student }) => student === own[0]?.student)) continue;
    const byUpload = new Map<string, Place>();
    for (const handIn of own) {
      const upload = `${canvasUpload(basename(handIn.path))} ${handIn.submission}`;
      const place = byUpload.get(upload) ?? {
        attempt: byUpload.size + 1,
        index: handIns.indexOf(handIn),
      };
      byUpload.set(upload, place);
      places.set(handIn, place);
    }
  }
  return places;
}
