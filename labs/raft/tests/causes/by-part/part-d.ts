// The tests of part D that have explainers.

import { explained } from '@netsplit/harness';
import { partD } from '../../part-d.ts';
import { aVoteOutlivesAnInstallation } from '../../part-d/installed-vote.ts';
import { aSnapshotHasAllKeys } from '../../part-d/many-keys.ts';
import { aSnapshotBeforeOldEntries } from '../../part-d/snapshot-reply.ts';
import { snapshotSenders } from '../../part-d/snapshot-senders.ts';
import { aBoundedLog, aCommitPassesTheLimit } from '../../part-d/trailing-entries.ts';
import { restartedLogs } from '../../several-parts/restarted-logs.ts';
import { firstMisstep, stepBeforeStop } from '../explained.ts';
import { incompleteStore } from '../incomplete-stores.ts';
import { misplacedRecord, misplacedWrite } from '../journal-steps.ts';
import { lostSnapshot } from '../lost-snapshot.ts';
import { restartWithoutTimer } from '../missing-timers.ts';
import { acknowledgedInVain, snapshotLoop } from '../snapshot-loops.ts';
import { snapshotMisstep } from '../snapshot-steps.ts';
import { changedSnapshotTerm } from '../snapshot-terms.ts';
import { inABareStall } from '../step-explainers.ts';
import { termInsideASnapshot } from '../undefined-term.ts';
import { discardedPredecessor } from '../unknown-terms.ts';
import { shortenedLog } from '../unsaved-logs.ts';
import { unsentEntry } from '../unsent-entries.ts';
import { withCauses } from './with-causes.ts';

export const explainedD = {
  first: withCauses(
    partD,
    {
      of: 'example',
      causes: [misplacedRecord, firstMisstep, lostSnapshot, snapshotMisstep],
      stops: [misplacedWrite, stepBeforeStop, termInsideASnapshot],
    },
    {
      of: ['D6'],
      causes: [
        misplacedRecord,
        discardedPredecessor,
        lostSnapshot,
        inABareStall(restartWithoutTimer),
      ],
    },
    { of: ['D2', 'D3'], causes: [inABareStall(snapshotLoop)], stops: [acknowledgedInVain] },
    { of: ['D8'], causes: [discardedPredecessor] },
    { of: ['D11'], causes: [changedSnapshotTerm] },
  ),
  snapshotReply: explained([aSnapshotBeforeOldEntries], snapshotMisstep),
  installedVote: explained([aVoteOutlivesAnInstallation], lostSnapshot),
  restartedLogs: explained(restartedLogs.D, misplacedRecord),
  snapshotSenders: explained(snapshotSenders, lostSnapshot, unsentEntry, snapshotLoop),
  boundedLog: explained(explained([aBoundedLog], incompleteStore), shortenedLog),
  passedLimit: explained([aCommitPassesTheLimit], incompleteStore),
  manyKeys: explained([aSnapshotHasAllKeys], changedSnapshotTerm),
};
