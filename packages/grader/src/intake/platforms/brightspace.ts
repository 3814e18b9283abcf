import type { ClassFiles, Handed } from '../class-files.ts';
import { type Piece, renamed } from '../piece.ts';
import { isoOf } from '../written-time.ts';

/**
 * `4711-9876 - Ada Lovelace - Oct 5, 2026 1010 PM`: the student's number, the assignment's number, the name, and the time without
 * a colon or a zone. It names a folder, or ` - ` and a file's name follow.
 */
const NAME =
  /^(\d+)-\d+ - (.+?) ?- ?([^-]*\d{4},?|\d{4}-\d\d-\d\d) (\d\d?)[:_]?(\d\d)(\s?[ap]\.?m\.?)?(?: ?\(\d+\))?(?: ?- ?(.+))?$/i;
/** No file system has longer names, and the pattern would be slow on them. */
const LONGEST_NAME = 255;

function parseName(whole: string) {
  const [, brightspaceId, name, day, hour, minute, half = '', file] =
    (whole.length > LONGEST_NAME ? undefined : NAME.exec(whole)) ?? [];
  if (name === undefined) return undefined;
  const localTime = isoOf(`${day} ${hour}:${minute}${half} UTC`)?.replace('.000Z', '');
  // Without their times, the order of a student's hand-ins would be a guess.
  return localTime === undefined ? undefined : { who: { brightspaceId, name }, localTime, file };
}

export function isBrightspaceName(name: string): boolean {
  return parseName(name) !== undefined;
}

/** Groups the files of a download of Brightspace (D2L) by hand-in, the earliest first. */
export function sortBrightspace(pieces: readonly Piece[]): ClassFiles {
  const handIns = new Map<string, Handed & { readonly localTime: string }>();
  for (const piece of pieces) {
    const parts = parseName(piece.name);
    if (parts === undefined) continue;
    const { who, localTime, file } = parts;
    const name = `${who.name}_${who.brightspaceId}`;
    const key = file === undefined ? piece.name : `${name} ${localTime}`;
    const { path = piece.path, pieces: before = [] } = handIns.get(key) ?? {};
    handIns.set(key, {
      name,
      who,
      path,
      localTime,
      pieces: [...before, renamed(piece, file ?? piece.name)],
    });
  }
  return {
    submissions: [...handIns.values()].toSorted((one, other) =>
      one.localTime.localeCompare(other.localTime),
    ),
    leftOut: [],
  };
}
