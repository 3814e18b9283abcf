import { basename } from 'node:path';
import type { HandIn } from '../class/records.ts';
import { ARCHIVE, numberedName, OTHER_ARCHIVE } from '../intake/kinds.ts';

const INDEX = /(^|_)index\.ts$/i;

/** The files beside a loose `index.ts` that may hold the student's solution instead. They are not run. Platforms put a prefix before names. */
export function rivalFiles({ submission, files = [] }: HandIn): readonly string[] {
  if (submission === '' || !files.some((file) => INDEX.test(basename(file)))) return [];
  return files.filter((file) => {
    const { name, number } = numberedName(basename(file));
    return ARCHIVE.test(name) || OTHER_ARCHIVE.test(name) || (number > 0 && INDEX.test(name));
  });
}
