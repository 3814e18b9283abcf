import { posix } from 'node:path';
import * as z from 'zod';
import type { FoundFile } from './entry.ts';

/** The manifest that `netsplit submit` packs. It also lists the files, which is not used here. */
const manifestSchema = z.object({
  netsplitSubmission: z.literal(1),
  lab: z.string().max(100),
  /** The term's variant of the lab, if there is one. */
  variant: z.string().max(100).optional(),
  /** SHA-256 of the tests that the student had. */
  labHash: z.string().max(64).optional(),
});

export type SubmissionManifest = z.infer<typeof manifestSchema>;

/** The part of a handout's marker that names its variant. */
const markerSchema = manifestSchema.pick({ variant: true }).required();

/**
 * The manifest beside `src/`, or else the variant of the handout around it. A student can forge both, so they only serve to find
 * mistakes in the choice of the lab.
 */
export function manifestOf(
  files: readonly FoundFile[],
  folder: string,
  lab: string,
): SubmissionManifest | undefined {
  const beside = posix.join(folder.replace(/(^|\/)src$/, ''), 'submission.json');
  const own = files.find(({ path }) => path === beside);
  if (own !== undefined) return manifestSchema.safeParse(jsonOf(own)).data;
  const marker = files.find(({ path }) => {
    const { dir, base } = posix.parse(path);
    return base === 'netsplit-handout.json' && (dir === '' || folder.startsWith(`${dir}/`));
  });
  const handout = marker && markerSchema.safeParse(jsonOf(marker)).data;
  return handout && { netsplitSubmission: 1, lab, ...handout };
}

function jsonOf({ content }: FoundFile): unknown {
  try {
    return JSON.parse(content.toString('utf8'));
  } catch {
    return undefined;
  }
}
