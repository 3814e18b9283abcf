// The tests of part F2 that have explainers.

import { explained } from '@netsplit/harness';
import { partF2 } from '../../part-f2.ts';
import { aClientReads } from '../../part-f2/client-reads.ts';
import { readAsCommand, skippedAfterAGap } from '../client-reads.ts';
import { firstMisstep } from '../explained.ts';
import { withCauses } from './with-causes.ts';

export const explainedF2 = {
  first: withCauses(
    partF2,
    { of: 'example', causes: [firstMisstep] },
    { of: ['F2.1'], stops: [readAsCommand] },
  ),
  clientReads: explained([aClientReads], skippedAfterAGap),
};
