// Says which causes each test looks for after a failure.

import { explained, type LabTest } from '@netsplit/harness';
import {
  activatedOnArrival,
  missedAwakening,
  noDeletion,
  shortAwakening,
  uncountedCertificate,
  withheldCertificate,
} from './certificates.ts';
import {
  unansweredChange,
  unshownEntry,
  vanishedItem,
  wantedBack,
  wrongDirection,
} from './entries.ts';
import { idleNode } from './idle-node.ts';
import { missingRetry } from './missing-retry.ts';
import { undeliveredOwnText } from './own-text.ts';
import { emptyBatch, unprunedLink } from './pruning.ts';
import { sleepingSite, tiredBeforeAContact, unlearnedRumour, wrongInterest } from './rumours.ts';
import { silentSite } from './silent-site.ts';
import { onlyOneTaken } from './skipped-text.ts';
import { stoppedFlood } from './stopped-flood.ts';
import { stoppedTimer } from './stopped-timer.ts';
import { ignoredReceipt } from './waiting-transfer.ts';
import { halvedInVain, unshownTransfer } from './wrong-mass.ts';

/** Half-built code fails these examples first. Each explainer relies on the scenes of its tests. */
export function withCauses(test: LabTest): readonly LabTest[] {
  switch (test.id) {
    case 'A1':
      return explained([test], unlearnedRumour);
    case 'A3':
      return explained([test], tiredBeforeAContact);
    case 'A4':
    case 'A5':
      return explained([test], wrongInterest, sleepingSite);
    case 'B1':
      return explained([test], noDeletion, unansweredChange);
    case 'B2':
      return explained([test], wrongDirection);
    case 'B3':
      return explained(explained([test], unshownEntry, wantedBack), stoppedTimer);
    case 'B6':
    case 'B12':
      return explained(
        [test],
        uncountedCertificate,
        activatedOnArrival,
        shortAwakening,
        missedAwakening,
        withheldCertificate,
        silentSite,
      );
    case 'B7':
      return explained([test], vanishedItem);
    case 'B13':
      return explained([test], uncountedCertificate);
    case 'C1':
      return explained([test], stoppedFlood, undeliveredOwnText);
    case 'C4':
      return explained([test], onlyOneTaken);
    case 'C8':
      return explained([test], emptyBatch, unprunedLink);
    case 'D1':
      return explained([test], unshownTransfer);
    case 'D3':
      return explained([test], halvedInVain, (cluster, { kind }) =>
        kind === 'stalled' ? missingRetry(cluster) : undefined,
      );
    case 'D4':
      return explained(explained([test], ignoredReceipt, idleNode), stoppedTimer);
    case 'D5':
      return explained(explained([test], ignoredReceipt), stoppedTimer);
    default:
      return [test];
  }
}
