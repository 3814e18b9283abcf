import { basename } from 'node:path';
import { canvasUpload } from '../intake/platforms/canvas.ts';
import type { FoundHandIn, KeptHandIn } from './kept.ts';

/** The kept hand-in with the same code whose mark this file changes. An extension on Canvas takes the mark from the same upload, and from a later one. */
export function withOtherLateMark(
  found: FoundHandIn,
  kept: readonly KeptHandIn[],
): KeptHandIn | undefined {
  const upload = canvasUpload(basename(found.path));
  if (upload === undefined || found.who?.canvasId === undefined) return undefined;
  return kept.findLast(({ student, path, submission, isLate = false }) => {
    if (student !== found.student || submission !== found.submission?.hash) return false;
    const own = canvasUpload(basename(path)) ?? Infinity;
    return isLate !== (found.isLate ?? false) && (own === upload || (isLate && own < upload));
  });
}
