// A finding that ends with the guide of its test, or a rule that begins with it, is a general one. A closer one may replace it.

import type { Explainer, Protocol } from '@netsplit/harness';
import { guideOf } from './guides.ts';

/** Explains only a failure whose advice is general. The sentence of the finding replaces that of the general one. */
export function insteadOfGeneral<P extends Protocol>(explain: Explainer<P>): Explainer<P> {
  return (cluster, violation, test) => {
    if (violation.advice?.includes(guideOf(test, violation)) === false) return undefined;
    const found = explain(cluster, violation, test);
    const [failure] = violation.sentence.split('. ');
    return found && { ...found, sentence: `${failure}. ${found.sentence}`, isWhole: true };
  };
}
