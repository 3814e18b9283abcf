// The first tests of parts A to D, with their ordinary scenes explained. They are defined here and not in index.ts, so that a
// change of another test does not make the mutants' record of them stale.

import { explained } from '@netsplit/harness';
import { firstMisstep } from './explained.ts';
import { lostSnapshot } from './lost-snapshot.ts';
import { partA } from './part-a.ts';
import { partB } from './part-b.ts';
import { partC } from './part-c.ts';
import { partD } from './part-d.ts';
import { syncedEntry } from './synced-entry.ts';

export const explainedParts = {
  A: explained(partA, firstMisstep),
  B: explained(partB, firstMisstep, syncedEntry),
  C: explained(partC, firstMisstep, syncedEntry),
  D: explained(partD, firstMisstep, syncedEntry, lostSnapshot),
};
