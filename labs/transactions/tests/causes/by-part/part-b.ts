// All tests of part B in their order, with their explainers.

import { explained, type LabTest } from '@netsplit/harness';
import { groundlessAbort } from '../groundless-abort.ts';
import { guessedOutcome } from '../guessed-outcome.ts';
import { hastyParticipant } from '../hasty-participant.ts';
import { lateAbort } from '../late-abort.ts';
import { missingHelp } from '../missing-help.ts';
import { splitDecision } from '../split-decision.ts';
import { awaitedParticipant } from '../unanswered-commit.ts';
import { unreadRecord } from '../unread-record.ts';
import { fiveParticipants } from '../../part-b/five-participants.ts';
import { lastSurvivor } from '../../part-b/last-survivor.ts';
import { lateHelp } from '../../part-b/late-help.ts';
import { workAfterHelp } from '../../several-parts/late-work.ts';
import { partB } from '../../part-b.ts';
import { nobodyIsUncertain } from '../../part-b/uncertain.ts';
import { unevenDelays } from '../../part-b/uneven-delays.ts';
import { restartedHelper } from '../../part-b/restarted-helper.ts';
import { interruptedHelper } from '../../part-b/interrupted-helper.ts';
import { silentHelper } from '../../several-parts/silent-links.ts';
import { manyUncertain } from '../../part-b/many-uncertain.ts';
import { twoSurvivors } from '../../part-b/two-survivors.ts';
import { promptHelp } from '../../part-b/prompt-help.ts';
import { busyThreePhases } from '../../several-parts/busy-nodes.ts';

export const explainedB: readonly LabTest[] = [
  ...explained(
    partB,
    groundlessAbort,
    missingHelp,
    lateAbort,
    hastyParticipant,
    awaitedParticipant,
    guessedOutcome,
    splitDecision,
  ),
  ...explained([workAfterHelp], unreadRecord),
  lastSurvivor,
  lateHelp,
  fiveParticipants,
  nobodyIsUncertain,
  unevenDelays,
  restartedHelper,
  interruptedHelper,
  silentHelper,
  manyUncertain,
  busyThreePhases,
  twoSurvivors,
  promptHelp,
];
