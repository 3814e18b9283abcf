// Tests of part B in which commands overtake each other, with their explainers.

import { explained, explainedStops } from '@netsplit/harness';
import { firstDouble } from '../causes/first-double.ts';
import { overtakenCommand } from '../causes/overtaken-command.ts';
import { longQueue } from '../several-parts/crowds.ts';
import { lateCommand } from '../several-parts/late-messages.ts';

export const overtakenCopy = explained([lateCommand], firstDouble);

export const manyRequests = explained(
  explainedStops([longQueue], overtakenCommand),
  firstDouble,
  overtakenCommand,
);
