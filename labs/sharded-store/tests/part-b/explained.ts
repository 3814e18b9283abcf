// Tests of part B with the explainers that fit their scenes.

import { explained, explainedTest } from '@netsplit/harness';
import { firstDouble } from '../causes/first-double.ts';
import { lostAppend } from '../causes/lost-append.ts';
import { onlyIn } from '../causes/only-in.ts';
import { slowClient } from '../causes/slow-client.ts';
import { askedTooEarly } from '../causes/unserved-client.ts';
import { doubledAppend } from '../causes/write-steps.ts';
import { servedWithoutLog } from '../causes/wrong-takeover.ts';
import { wrongWrite } from '../causes/wrong-write.ts';
import { partB } from '../part-b.ts';
import { twoLateCopies } from '../several-parts/last-answers.ts';

export const firstCommands = explained(
  partB,
  askedTooEarly,
  servedWithoutLog,
  onlyIn(['B1'], wrongWrite),
  onlyIn(['B3'], firstDouble),
).map((test) => (test.id === 'B6' ? explainedTest(test, slowClient) : test));

export const overtakenCommands = explained([twoLateCopies], doubledAppend, lostAppend);
