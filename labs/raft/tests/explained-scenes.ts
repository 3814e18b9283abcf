// Scenes in which a follower may stay behind, with the causes that their runs can show.

import { explained } from '@netsplit/harness';
import { catchingUp } from './catching-up.ts';
import { aVoteOutlivesAnInstallation } from './installed-vote.ts';
import { aLostBurst } from './lost-burst.ts';
import { lostSnapshot } from './lost-snapshot.ts';
import { snapshotSenders } from './snapshot-senders.ts';
import { unsentEntry } from './unsent-entries.ts';

export const explainedScenes = {
  catchingUp: explained(catchingUp, unsentEntry),
  lostBurst: explained([aLostBurst], unsentEntry),
  installedVote: explained([aVoteOutlivesAnInstallation], lostSnapshot),
  snapshotSenders: explained(snapshotSenders, lostSnapshot, unsentEntry),
};
