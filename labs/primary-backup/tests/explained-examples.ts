// The examples that most mistakes fail first, with the explanations that fit their part.

import { explained, inTests } from './explained.ts';
import { partA } from './part-a.ts';
import { partB } from './part-b.ts';
import { partC } from './part-c.ts';
import { partD } from './part-d.ts';
import { missedRead, stuckRound, tooFewServers } from './register-rounds.ts';
import { firstWrongAnswer, restartedPrimary, wayOfTheAnswer } from './scripted-answers.ts';
import { lostBetweenServers, noFirstLineUp, stuckCommand, stuckLineUp } from './stall-advice.ts';

export const explainedA = explained(
  partA,
  noFirstLineUp,
  stuckLineUp,
  inTests(['A6'], restartedPrimary),
);

export const explainedB = explained(
  partB,
  stuckLineUp,
  stuckCommand,
  inTests(['B1'], firstWrongAnswer),
);

export const explainedC = explained(
  partC,
  noFirstLineUp,
  inTests(['C3'], lostBetweenServers),
  stuckLineUp,
  stuckCommand,
  inTests(['C1'], firstWrongAnswer),
  inTests(['C2'], wayOfTheAnswer),
);

export const explainedD = explained(
  partD,
  stuckRound,
  tooFewServers,
  inTests(['D1'], firstWrongAnswer),
  inTests(['D5'], missedRead),
);
