// A wrong message of a synod leads to further ones. The first one shows the mistake, whichever role has sent it.

import type { Explainer } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { firstWrongAnswer } from './acceptor-missteps.ts';
import { lowerVote } from './broken-promises.ts';
import { firstMisstep } from './synod-missteps.ts';

/** Explains only broken rules: a missing message may be the work of a fault. */
export const firstWrongMessage: Explainer<Synod> = (cluster, violation, test) => {
  if (violation.kind !== 'invariant') return undefined;
  return [firstWrongAnswer, lowerVote, firstMisstep]
    .flatMap((explain) => explain(cluster, violation, test) ?? [])
    .toSorted((one, other) => (one.at?.event ?? 0) - (other.at?.event ?? 0))[0];
};
