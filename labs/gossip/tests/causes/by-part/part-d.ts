// The tests of part D that look for causes after a failure.

import { partD } from '../../part-d.ts';
import { idleNode } from '../idle-node.ts';
import { missingRetry } from '../missing-retry.ts';
import { stoppedTimer } from '../stopped-timer.ts';
import { ignoredReceipt } from '../waiting-transfer.ts';
import { halvedInVain, roundedHalf, unshownHalving, unshownTransfer } from '../wrong-mass.ts';
import { withCauses } from './with-causes.ts';

export const explainedD = withCauses(
  withCauses(partD, {
    D1: [unshownTransfer, unshownHalving, roundedHalf],
    D3: [
      halvedInVain,
      (cluster, { kind }) => (kind === 'stalled' ? missingRetry(cluster) : undefined),
    ],
    D4: [ignoredReceipt, idleNode],
    D5: [ignoredReceipt],
  }),
  { D4: [stoppedTimer], D5: [stoppedTimer] },
);
