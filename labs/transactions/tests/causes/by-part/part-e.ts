// All tests of part E in their order, with their explainers.

import { explained, explainedStops, explainedTest, type LabTest } from '@netsplit/harness';
import { forgottenStep } from '../forgotten-step.ts';
import { lostCompensation } from '../lost-compensation.ts';
import { lostDirection } from '../lost-direction.ts';
import { mistakenRefusal } from '../mistaken-refusal.ts';
import { timedAnswer } from '../timed-answer.ts';
import { sagaTraffic } from '../saga-traffic.ts';
import { secondAnswer } from '../second-answer.ts';
import { skippedStep } from '../skipped-step.ts';
import { uncompensatedStep } from '../uncompensated-step.ts';
import { partE } from '../../part-e.ts';
import { resumedSaga } from '../../part-e/resumed-saga.ts';
import { serviceMemory } from '../../part-e/service-memory.ts';
import { silentService } from '../../several-parts/long-silence.ts';
import { sagaTwice } from '../../several-parts/two-restarts.ts';
import { interruptedTurn } from '../../part-e/interrupted-turn.ts';
import { stuckSaga } from '../../part-e/stuck-saga.ts';
import { silentFirstStep } from '../../part-e/silent-first-step.ts';
import { oldStep } from '../../several-parts/old-records.ts';
import { longSaga } from '../../part-e/long-saga.ts';
import { busySagas } from '../../several-parts/busy-nodes.ts';
import { longJournalOfE } from '../../several-parts/long-journals.ts';
import { busyService, copyBeforeTheSync } from '../../part-e/group-commit.ts';
import { lateReplies } from '../../part-e/late-replies.ts';

export const explainedE: readonly LabTest[] = [
  ...explainedStops(
    explained(
      partE,
      forgottenStep,
      sagaTraffic,
      mistakenRefusal,
      lostCompensation,
      skippedStep,
      timedAnswer,
      uncompensatedStep,
    ),
    secondAnswer,
  ).map((test) =>
    test.id === 'E6'
      ? explainedTest(test, forgottenStep, lostCompensation, uncompensatedStep)
      : test,
  ),
  ...serviceMemory,
  ...explained([resumedSaga], lostDirection),
  sagaTwice,
  silentService,
  ...silentFirstStep,
  ...interruptedTurn,
  stuckSaga,
  oldStep,
  longSaga,
  busySagas,
  longJournalOfE,
  copyBeforeTheSync,
  busyService,
  lateReplies,
];
