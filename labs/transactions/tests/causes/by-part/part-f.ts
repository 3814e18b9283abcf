// All tests of part F in their order, with their explainers.

import { explained, type LabTest } from '@netsplit/harness';
import { readBehindALock } from '../left-lock.ts';
import { repeatedCommit } from '../repeated-commit.ts';
import { unreadTimestamp } from '../unread-timestamp.ts';
import { silentClients } from '../unbegun-scene.ts';
import { abortedAlone } from '../without-a-rival.ts';
import { wrongSnapshot } from '../wrong-snapshot.ts';
import { closeTimestamps } from '../../part-f/close-timestamps.ts';
import { greatestProposal } from '../../part-f/greatest-proposal.ts';
import { singleKeys } from '../../part-f/single-keys.ts';
import { lateWriter } from '../../part-f/late-writer.ts';
import { longRunsOfF } from '../../several-parts/long-runs.ts';
import { partF } from '../../part-f.ts';
import { slowProposal } from '../../part-f/slow-proposal.ts';
import { busyClientOfF } from '../../several-parts/steady-requests.ts';
import { silentRelease } from '../../several-parts/long-silence.ts';
import { stuckNeighbourOfF } from '../../several-parts/stuck-neighbours.ts';
import { overtakenWriters } from '../../part-f/overtaken-writers.ts';
import { oldRelease, oldSnapshotOfF } from '../../several-parts/old-records.ts';
import { silentWriterOfF } from '../../several-parts/silent-links.ts';
import { keptTimestamp } from '../../part-f/kept-timestamp.ts';
import { busyCommitWait } from '../../several-parts/busy-nodes.ts';
import { neighbouringKeys } from '../../part-f/neighbouring-keys.ts';
import { heldRead } from '../../part-f/held-read.ts';
import { patientWriterOfF } from '../../several-parts/early-give-up.ts';
import { ownClientOfF } from '../../several-parts/own-client.ts';
import { refusedWriter } from '../../part-f/refused-writer.ts';

export const explainedF: readonly LabTest[] = [
  ...explained(partF, abortedAlone, readBehindALock, unreadTimestamp, wrongSnapshot),
  ...closeTimestamps.flatMap((test) =>
    test.id === 'F7' ? explained([test], wrongSnapshot) : test,
  ),
  slowProposal,
  ...explained([lateWriter], wrongSnapshot),
  ...longRunsOfF,
  greatestProposal,
  busyClientOfF,
  singleKeys,
  ...explained([stuckNeighbourOfF], silentClients),
  ...overtakenWriters,
  silentRelease,
  oldSnapshotOfF,
  oldRelease,
  ...explained([silentWriterOfF], repeatedCommit),
  keptTimestamp,
  busyCommitWait,
  neighbouringKeys,
  patientWriterOfF,
  ownClientOfF,
  heldRead,
  refusedWriter,
];
