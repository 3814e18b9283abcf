// The tests of part D, with the explanations of their failures.

import { explained, type LabTest } from '@netsplit/harness';
import { aroundAChange } from './around-a-change.ts';
import { outsideLeaders } from './outside-leaders.ts';
import { fewerMembers, moreMembers } from './resized-members.ts';
import { firstMembers } from './first-members.ts';
import { foundBehind } from './found-behind.ts';
import { beforeTheScene, withGuide } from '../causes/guides.ts';
import { whereItStops } from '../causes/log-stalls.ts';
import {
  answeredEarly,
  chosenByOthers,
  countedTooSoon,
  missedChange,
} from '../causes/member-missteps.ts';
import { ledOnOldPromises } from '../causes/old-promises.ts';
import { withSceneFirst } from '../causes/scene-first.ts';
import { partD } from '../part-d.ts';
import { severalChanges } from './several-changes.ts';
import { unsavedChange, unsavedSlots, waitsForAll } from '../causes/stalled-handover.ts';
import { whyTwoValues } from '../causes/two-values.ts';
import { unseenChanges } from './unseen-changes.ts';

const missteps = [
  chosenByOthers,
  countedTooSoon,
  ledOnOldPromises,
  unsavedSlots,
  unsavedChange,
  answeredEarly,
  waitsForAll,
];
const general = [whyTwoValues, missedChange, whereItStops].map(withGuide);
const causes = [...missteps, ...general];

export const explainedD: readonly LabTest[] = [
  ...explained(
    [...partD, ...unseenChanges, ...aroundAChange, ...severalChanges, firstMembers],
    ...causes,
  ),
  ...explained([fewerMembers], beforeTheScene, ...causes),
  ...explained(
    [foundBehind],
    beforeTheScene,
    ...missteps,
    withSceneFirst(whyTwoValues),
    ...general,
  ),
  ...explained([outsideLeaders, moreMembers], beforeTheScene, ...causes),
];
