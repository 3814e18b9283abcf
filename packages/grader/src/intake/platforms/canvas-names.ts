import { isSourceFile } from '../entry.ts';
import { importedNames, nameKey } from '../imported-names.ts';
import { INTAKE_LIMITS } from '../limits.ts';
import type { Piece } from '../piece.ts';

/**
 * If a student has uploaded a name before, Canvas adds a number to it, and after seven of these a UUID.
 *
 * @see `make_unique_filename` in https://github.com/instructure/canvas-lms/blob/master/app/models/attachment.rb
 */
const ADDITION = /-(?:\d{1,2}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})(?=(?:\.[a-z]+)+$)/;

/** Gives source files their names back: `index-1.ts` was `index.ts`. `phase-1.ts` keeps its name if a file imports it. */
export async function withOriginalNames(pieces: readonly Piece[]): Promise<readonly Piece[]> {
  const sources = pieces.filter(({ kind, name }) => kind === 'file' && isSourceFile(name));
  if (!sources.some(({ name }) => ADDITION.test(name))) return pieces;
  const imported = await importedBy(sources);
  const original = (name: string): string =>
    isSourceFile(name) && !imported.has(nameKey(name)) ? name.replace(ADDITION, '') : name;
  const claims = new Map<string, number>();
  for (const { name } of pieces) claims.set(original(name), (claims.get(original(name)) ?? 0) + 1);
  return pieces.map((piece) => {
    const name = original(piece.name);
    return claims.get(name) === 1 ? { ...piece, name } : piece;
  });
}

/** Skips files beyond the limits, and damaged ones. The intake reports them. */
async function importedBy(sources: readonly Piece[]): Promise<ReadonlySet<string>> {
  const { files, fileBytes } = INTAKE_LIMITS;
  const names = new Set<string>();
  for (const source of sources.slice(0, files).filter(({ bytes }) => bytes <= fileBytes)) {
    for (const name of await source.read().then(importedNames, () => [])) names.add(name);
  }
  return names;
}
