import { basename } from 'node:path';
import type { HandIn } from '../class/records.ts';

const INDEX = /(^|_)index\.ts$/i;
const RIVAL = /index ?\(\d+\)\.ts$|\.(zip|tar|tgz|tar\.gz)$/i;

/** The files beside a loose `index.ts` that may hold the student's solution instead. They are not run. Platforms put a prefix before names. */
export function rivalFiles({ submission, files = [] }: HandIn): readonly string[] {
  const hasIndex = submission !== '' && files.some((file) => INDEX.test(basename(file)));
  return hasIndex ? files.filter((file) => RIVAL.test(file)) : [];
}
