// The tests of part C that look for causes after a failure.

import { partC } from '../../part-c.ts';
import { undeliveredOwnText } from '../own-text.ts';
import { emptyBatch, unprunedLink } from '../pruning.ts';
import { onlyOneTaken } from '../skipped-text.ts';
import { stoppedFlood } from '../stopped-flood.ts';
import { withCauses } from './with-causes.ts';

export const explainedC = withCauses(partC, {
  C1: [stoppedFlood, undeliveredOwnText],
  C4: [onlyOneTaken],
  C8: [emptyBatch, unprunedLink],
});
