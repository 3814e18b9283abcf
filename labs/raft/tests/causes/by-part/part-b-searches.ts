// The tests of part B that a wrong search for matching logs fails first. With a module of their own, a change of this
// explainer makes the mutants' record stale for these tests only.

import { failedSearch, stuckSearch } from '../failed-searches.ts';
import { explainedB } from './part-b.ts';
import { withCauses } from './with-causes.ts';

const explainers = { causes: [failedSearch], stops: [stuckSearch] };

export const explainedSearches = {
  first: withCauses(explainedB.first, { of: ['B2', 'B6', 'B7', 'B8', 'B11'], ...explainers }),
  catchingUp: withCauses(explainedB.catchingUp, { of: ['B19'], causes: [failedSearch] }),
};
