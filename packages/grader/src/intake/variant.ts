import type { Submission } from './intake.ts';
import { shownName } from './refusal.ts';

/**
 * Why a submission cannot be graded with this term's variant of its lab: it would fail tests that its student never had. Undefined if
 * it was made for that variant, or does not say.
 *
 * @param variant undefined for the lab without a variant
 */
export function variantProblem(
  submission: Pick<Submission, 'manifest'> | undefined,
  variant: string | undefined,
): string | undefined {
  const { labHash, variant: theirs } = submission?.manifest ?? {};
  // Early versions of `netsplit submit` wrote neither field.
  if (theirs === variant || (labHash === undefined && theirs === undefined)) return undefined;
  return `This was made for ${variantName(theirs)}, and ${variantName(variant)} is graded. Grade it with the course that was handed out.`;
}

function variantName(name: string | undefined): string {
  return name === undefined ? 'the lab without a variant' : `the variant ${shownName(name)}`;
}
