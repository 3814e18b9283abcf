// The examples that most mistakes fail first, with the explanations that fit their part.

import { explained } from '@netsplit/harness';
import { appliedTooEarly } from './early-turns.ts';
import { whereItStops, whoIsBehind, whyNoTurn } from './log-stalls.ts';
import { partA } from './part-a.ts';
import { partB } from './part-b.ts';
import { partE } from './part-e.ts';
import { firstMisstep, tooLow } from './synod-missteps.ts';
import { whyTwoValues } from './two-values.ts';
import { wrongAnswer, wrongStore } from './wrong-results.ts';

export const explainedA = explained(partA, firstMisstep, tooLow);

export const explainedB = explained(
  partB,
  wrongStore,
  whyTwoValues,
  wrongAnswer,
  whereItStops,
  whoIsBehind,
);

export const explainedE = explained(partE, appliedTooEarly, whoIsBehind, whyNoTurn);
