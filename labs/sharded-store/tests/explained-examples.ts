// The examples that many mistakes fail first, with a search for the cause.

import { explained } from '@netsplit/harness';
import { earlyServes } from './causes/early-serves.ts';
import { laterWrongAnswer } from './causes/later-answer.ts';
import { silentGroup } from './causes/silent-group.ts';
import { partC } from './part-c.ts';
import { lateCommand } from './several-parts/late-messages.ts';

export const explainedB = explained([lateCommand], laterWrongAnswer);
export const explainedC = explained(partC, earlyServes, laterWrongAnswer, silentGroup);
