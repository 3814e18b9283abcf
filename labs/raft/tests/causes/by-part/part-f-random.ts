// The tests of part F with random faults. With a module of their own, a change of these explainers makes the mutants'
// record stale for these tests only.

import { wrongSessionStep } from '../late-causes.ts';
import { retryTookEffect, waitingClient } from '../random-clients.ts';
import { inABareStall } from '../step-explainers.ts';
import { explainedF } from './part-f.ts';
import { withCauses } from './with-causes.ts';

export const explainedRandomClients = withCauses(
  explainedF.first,
  { of: 'property', causes: [wrongSessionStep] },
  { of: ['F.9', 'F.10', 'F.11'], causes: [retryTookEffect] },
  { of: 'property', causes: [inABareStall(waitingClient)] },
);
