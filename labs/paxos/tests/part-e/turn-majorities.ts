// Part E: a value is chosen only by a majority of all replicas, in one ballot.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS, ROUND_TRIP_MS } from '../../given.ts';
import { append, cutOff, doneWith, isolate, restart, told } from '../log-cluster.ts';
import { expectLinearizable } from '../log-laws.ts';
import { COORDINATED as reading, turnCluster } from '../turn-laws.ts';

const noMajority = labTest<ReplicatedLog>({
  id: 'E11',
  title: 'two of four replicas, or three of seven, answer nothing until they reach the others',
  reading,
  guide:
    'A command needs the votes of majority(replicas.length) different replicas. Count all replicas for that, also yourself and those that you suspect.',
  run: async (subject) => {
    for (const [size, reached] of [
      [4, ['r1']],
      [7, ['r1', 'r3']],
    ] as const) {
      const cluster = turnCluster(subject, size);
      cutOff(cluster, 'r2', ...reached);
      const asked = cluster.request('r2', append('x', 'a'));
      await cluster.runFor(1500);
      cluster.expect(
        !asked.answered,
        `r2 reaches only ${reached.join(' and ')}, and answered ${told(asked.request)}. ${reached.length + 1} of ${size} replicas are no majority`,
        asked,
      );
      cluster.heal();
      await doneWith(cluster, asked);
    }
  },
});

const LATE_MS = 3000;

const latePromises = labTest<ReplicatedLog>({
  id: 'E12',
  title: 'a revoker does not count late promises for its next ballot',
  reading,
  guide:
    'An answer may arrive after you have begun a higher ballot. Count it only for the ballot that it names.',
  run: async (subject, { seed }) => {
    for (const timeouts of [1, 1.2, 1.4, 1.6, 1.8, 2]) {
      const forMs = timeouts * LEADER_TIMEOUT_MAX_MS + ROUND_TRIP_MS;
      const cluster = turnCluster(subject, 3, { seed: `${seed} ${timeouts}` });
      // r2 begins to revoke the slot of r1, and the promises of r3 are delayed.
      cutOff(cluster, 'r1');
      cluster.inject({
        kind: 'rule',
        atMs: 0,
        from: 'r3',
        to: 'r2',
        verdict: 'delay',
        byMs: LATE_MS,
        forMs,
      });
      const ofOwner = cluster.request('r1', append('x', 'a'));
      const ofRevoker = cluster.request('r2', append('x', 'b'));
      await cluster.runFor(forMs);
      isolate(cluster, 'r2');
      await doneWith(cluster, ofOwner);
      // The old promises reach r2 in a higher ballot, of which r3 hears nothing.
      isolate(cluster, 'r1');
      cluster.crash('r3');
      // r3 is back with the last of them, before r2 begins yet another ballot.
      await cluster.runFor(Math.max(1, LATE_MS + forMs - ROUND_TRIP_MS - cluster.nowMs));
      await restart(cluster, 'r3');
      await doneWith(cluster, ofRevoker);
      expectLinearizable(cluster);
    }
  },
});

const twoRevokers = labTest<ReplicatedLog>({
  id: 'E24',
  title: 'two replicas that begin a ballot for the same slot at the same time agree',
  reading,
  guide:
    'r1 and r2 both ask r3 about the slot of r1. No two replicas may use the same ballot: let the place of a replica in the list be part of its ballots.',
  run: async (subject, { seed }) => {
    for (let round = 0; round < 3; round++) {
      const cluster = turnCluster(subject, 3, { seed: `${seed} ${round}` });
      cluster.partition(['r1'], ['r2'], ['r3']);
      const asked = [
        cluster.request('r1', append('x', 'a')),
        cluster.request('r2', append('x', 'b')),
      ];
      // Both have timed out once.
      await cluster.runFor(LEADER_TIMEOUT_MAX_MS - 1);
      cluster.heal();
      cluster.partition(['r1'], ['r2']);
      await cluster.runFor(LEADER_TIMEOUT_MAX_MS);
      cluster.heal();
      for (const one of asked) await doneWith(cluster, one);
      expectLinearizable(cluster);
    }
  },
});

export const turnMajorities: readonly LabTest[] = [noMajority, latePromises, twoRevokers];
