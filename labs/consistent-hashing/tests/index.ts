import type { LabTest } from '@netsplit/harness';
import { partA } from './part-a.ts';
import { repeatedKeysAreAnswered } from './part-a-repeats.ts';
import { partB } from './part-b.ts';
import { partC } from './part-c.ts';
import { allAgreeOnMaglev } from './part-c-agreement.ts';
import { jumpsAtTheEdge } from './part-c-edges.ts';
import { partD } from './part-d.ts';
import { aLooseBoundChangesNothing } from './part-d-weights.ts';
import { partE } from './part-e.ts';
import { aLoneMemberKeepsItsKeys } from './part-e-alone.ts';
import { emptyTextsAreTexts } from './part-e-empty.ts';
import { nobodyGivesUp } from './part-e-patience.ts';
import { partF } from './part-f.ts';
import { keepersChangeDuringAHandover } from './part-f-changing-keepers.ts';
import { aWriteReplacesWhatItSaw } from './part-f-names.ts';
import { aStrictQuorumStaysStrict } from './part-f-strict.ts';
import { partG } from './part-g.ts';
import { anyMemberStandsIn } from './part-g-far-hints.ts';
import { manyKeysCatchUp } from './part-g-many-keys.ts';
import { aStandInHoldsOnlyHints } from './part-g-stand-ins.ts';

export const tests: readonly LabTest[] = [
  ...partA,
  repeatedKeysAreAnswered,
  ...partB,
  ...partC,
  jumpsAtTheEdge,
  allAgreeOnMaglev,
  ...partD,
  aLooseBoundChangesNothing,
  ...partE,
  aLoneMemberKeepsItsKeys,
  emptyTextsAreTexts,
  nobodyGivesUp,
  ...partF,
  keepersChangeDuringAHandover,
  aStrictQuorumStaysStrict,
  aWriteReplacesWhatItSaw,
  ...partG,
  aStandInHoldsOnlyHints,
  anyMemberStandsIn,
  manyKeysCatchUp,
];
