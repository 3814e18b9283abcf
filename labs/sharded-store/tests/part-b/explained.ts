// Tests of part B with the explainers that fit their scenes.

import { explained, explainedTest } from '@netsplit/harness';
import { answerWithoutResult, outdatedRead, unansweredEntry } from '../causes/first-answers.ts';
import { firstDouble } from '../causes/first-double.ts';
import { lostAppend } from '../causes/lost-append.ts';
import { onlyIn } from '../causes/only-in.ts';
import { slowClient } from '../causes/slow-client.ts';
import { unreadLog } from '../causes/unread-log.ts';
import { askedTooEarly } from '../causes/unserved-client.ts';
import { untakenConfiguration } from '../causes/untaken-configuration.ts';
import { growingPauses, passedOver } from '../causes/waiting-request.ts';
import { doubledAppend } from '../causes/write-steps.ts';
import { servedWithoutLog } from '../causes/wrong-takeover.ts';
import { wrongWrite } from '../causes/wrong-write.ts';
import { partB } from '../part-b.ts';
import { steadyRequests } from '../several-parts/lagging-servers.ts';
import { twoLateCopies } from '../several-parts/last-answers.ts';

export const firstCommands = explained(
  partB,
  unreadLog,
  answerWithoutResult,
  askedTooEarly,
  servedWithoutLog,
  onlyIn(['B1', 'B2'], untakenConfiguration),
  onlyIn(['B1'], wrongWrite),
  onlyIn(['B1'], outdatedRead),
  onlyIn(['B1'], unansweredEntry),
  onlyIn(['B3'], firstDouble),
).map((test) => (test.id === 'B6' ? explainedTest(test, slowClient, growingPauses) : test));

export const busyClient = explained([steadyRequests], passedOver);

export const overtakenCommands = explained([twoLateCopies], doubledAppend, lostAppend);
