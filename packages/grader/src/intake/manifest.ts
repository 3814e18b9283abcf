import { posix } from 'node:path';
import * as z from 'zod';
import type { FoundFile } from './entry.ts';

/** The manifest that `netsplit submit` packs. It also lists the files, which is not used here. */
const manifestSchema = z.object({
  netsplitSubmission: z.literal(1),
  lab: z.string().max(100),
  /** The term's variant of the lab, if there is one. */
  variant: z.string().max(100).optional(),
  /** Tells apart the variants that different secrets give for one term. */
  variantKey: z.string().max(100).optional(),
  /** SHA-256 of the tests that the student had. */
  labHash: z.string().max(64).optional(),
  /** A hash of only those of their files that are imported. */
  testsHash: z.string().max(64).optional(),
});

export type SubmissionManifest = z.infer<typeof manifestSchema>;

/** The part of a handout's marker that names its variant. */
const handoutSchema = manifestSchema.pick({ variant: true, variantKey: true });

export type SubmittedHandout = z.infer<typeof handoutSchema>;

/** The manifest beside `src/`. A student can forge it, so it only serves to find mistakes in the choice of the lab. */
export function manifestOf(
  files: readonly FoundFile[],
  folder: string,
): SubmissionManifest | undefined {
  const beside = posix.join(folder.replace(/(^|\/)src$/, ''), 'submission.json');
  const manifest = files.find(({ path }) => path === beside);
  return manifest && manifestSchema.safeParse(jsonOf(manifest)).data;
}

/** The marker of the handout around a solution's folder. A student can forge it, too. */
export function handoutAround(
  files: readonly FoundFile[],
  folder: string,
): SubmittedHandout | undefined {
  const marker = files.find(({ path }) => {
    const { dir, base } = posix.parse(path);
    return base === 'netsplit-handout.json' && (dir === '' || folder.startsWith(`${dir}/`));
  });
  return marker && handoutSchema.safeParse(jsonOf(marker)).data;
}

function jsonOf({ content }: FoundFile): unknown {
  try {
    return JSON.parse(content.toString('utf8'));
  } catch {
    return undefined;
  }
}
