// All tests of part G in their order, with their explainers.

import { explained, type LabTest } from '@netsplit/harness';
import { awaitedShard } from '../awaited-shard.ts';
import { earlyConfiguration } from '../early-configuration.ts';
import { movedKey } from '../moved-key.ts';
import { skippedConfiguration } from '../skipped-configuration.ts';
import { withSmallerTests } from '../smaller-tests.ts';
import { silentClients } from '../unbegun-scene.ts';
import { unloggedAnswer } from '../unlogged-answer.ts';
import { anyDelivery } from '../../part-g/any-delivery.ts';
import { anyStep } from '../../part-g/any-step.ts';
import { emptyShard } from '../../part-g/empty-shard.ts';
import { groupCorners } from '../../part-g/group-corners.ts';
import { groupProgress } from '../../part-g/group-progress.ts';
import { growingLoad } from '../../part-g/growing-load.ts';
import { loneMovers } from '../../part-g/lone-movers.ts';
import { longRunsOfG } from '../../several-parts/long-runs.ts';
import { movedReadLock } from '../../part-g/moved-read-lock.ts';
import { partG } from '../../part-g.ts';
import { busyClientOfG } from '../../several-parts/steady-requests.ts';
import { stuckNeighbourOfG } from '../../several-parts/stuck-neighbours.ts';
import { stuckHolders } from '../../part-g/stuck-holders.ts';
import { oldAnswer } from '../../several-parts/old-records.ts';
import { silentGroups } from '../../several-parts/silent-links.ts';
import { staleRivals } from '../../part-g/stale-rivals.ts';
import { sharedReaders } from '../../part-g/shared-readers.ts';
import { largeShard } from '../../part-g/large-shard.ts';
import { movingPunctuation } from '../../part-g/moving-punctuation.ts';
import { overtakenRequest } from '../../part-g/overtaken-request.ts';
import { logAlone } from '../../part-g/log-alone.ts';
import { leftBehind } from '../../part-g/left-behind.ts';
import { movedLocks } from '../../part-g/moved-locks.ts';
import { repeatedAnswer } from '../../part-g/repeated-answer.ts';
import { crossedKeys } from '../../part-g/crossed-keys.ts';

const listed: readonly LabTest[] = [
  ...partG
    .flatMap((test) => (test.id === 'G5' ? explained([test], unloggedAnswer) : test))
    .flatMap((test) =>
      test.id === 'G6' ? explained([test], earlyConfiguration, awaitedShard) : test,
    )
    .flatMap((test) => (test.id === 'G8' ? explained([test], movedKey, awaitedShard) : test)),
  ...explained(groupProgress, movedKey, skippedConfiguration, earlyConfiguration, awaitedShard),
  growingLoad,
  ...anyDelivery,
  movedReadLock,
  ...anyStep,
  ...longRunsOfG,
  ...groupCorners,
  ...stuckHolders,
  busyClientOfG,
  emptyShard,
  loneMovers,
  ...explained([stuckNeighbourOfG], silentClients),
  oldAnswer,
  silentGroups,
  staleRivals,
  sharedReaders,
  largeShard,
  overtakenRequest,
  logAlone,
  movingPunctuation,
  repeatedAnswer,
  movedLocks,
  leftBehind,
  crossedKeys,
];

/** A test with a busy scene → the tests with small scenes for the stalls and for the anomalies that it finds. */
const SMALLER: Readonly<Record<string, { stall: readonly string[]; anomaly?: readonly string[] }>> =
  {
    G3: { stall: ['G14', 'G49', 'G26'] },
    G4: { stall: ['G29', 'G33', 'G26'] },
    G6: { stall: ['G13', 'G28', 'G27', 'G36'], anomaly: ['G28'] },
    G8: { stall: ['G44', 'G13', 'G33', 'G26', 'G35', 'G42'] },
    G23: { stall: ['G13', 'G28', 'G2', 'G33', 'G26', 'G35'], anomaly: ['G28', 'G22', 'G31'] },
    G24: { stall: ['G2', 'G33', 'G26', 'G35'], anomaly: ['G22', 'G31'] },
  };

export const explainedG: readonly LabTest[] = listed.map((test) => {
  const smaller = SMALLER[test.id];
  if (smaller === undefined) return test;
  return withSmallerTests(test, ({ violation }) =>
    (violation.kind === 'stalled' ? smaller.stall : (smaller.anomaly ?? [])).flatMap((id) =>
      listed.filter((one) => one.id === id),
    ),
  );
});
