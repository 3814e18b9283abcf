import type { Submission } from './intake.ts';
import { shownName } from './refusal.ts';

const REMEDY = 'Grade it with the course that was handed out.';

/**
 * Why a submission cannot be graded with this term's variant of its lab: it would fail tests that its student never had. Undefined if
 * it was made for that variant, or does not say.
 *
 * @param variant undefined for the lab without a variant
 * @param variantKey that of the staff's handout. Older handouts have none
 */
export function variantProblem(
  submission: Pick<Submission, 'manifest' | 'handout'> | undefined,
  variant: string | undefined,
  variantKey?: string,
): string | undefined {
  const { manifest, handout } = submission ?? {};
  // A manifest without the hash of the tests does not name its variant either.
  const origin = manifest?.labHash === undefined ? handout : manifest;
  if (origin === undefined) return undefined;
  if (origin.variant === variant) {
    const keys = [origin.variantKey, variantKey];
    if (keys.includes(undefined) || keys[0] === keys[1]) return undefined;
    return `This was made for ${variantName(variant)} of another secret: make the staff's copy with the --secret-file of the students' copy. ${REMEDY}`;
  }
  return `This was made for ${variantName(origin.variant)}, and ${variantName(variant)} is graded. ${REMEDY}`;
}

/** Recognizes that problem in a kept hand-in, which has only its text. */
export function isVariantProblem(problem: string | undefined): boolean {
  return problem?.endsWith(REMEDY) === true;
}

function variantName(name: string | undefined): string {
  return name === undefined ? 'the lab without a variant' : `the variant ${shownName(name)}`;
}
