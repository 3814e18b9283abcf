// Parts A, B and E: a node is alone for so long that hundreds of its ballots fail.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog, Synod } from '../../contract.ts';
import {
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { chosenFor, propose, restart as restartInSynod, synod } from '../synod.ts';
import { synodLaws } from '../synod-laws.ts';
import { COORDINATED, turnCluster } from '../turn-laws.ts';

const reading = { work: 'lamport-2001', section: '§2.5' };
const guide =
  'Look at the size of your ballots. Add to the highest ballot that you know. If you multiply it, the number loses its last digits and ends as Infinity.';

export const lonelyProposer: LabTest = labTest<Synod>({
  id: 'A20',
  title: 'a proposer does not run out of ballots during a long outage',
  reading,
  guide,
  run: async (subject) => {
    const cluster = synod(subject, { acceptors: 1, proposers: 5, invariants: synodLaws });
    cluster.crash('a1');
    propose(cluster, 'p1', 'red');
    await cluster.runFor(25_000);
    // The restart of p1 ends a time-out that may have grown with each ballot.
    await restartInSynod(cluster, 'a1', 'p1');
    await chosenFor(cluster, propose(cluster, 'p1', 'red'));
  },
});

export const persistentProposer: LabTest = labTest<Synod>({
  id: 'A31',
  title: 'a proposer that has heard nobody for long still gets a value chosen',
  reading: { work: 'lamport-2001', section: '§2.4' },
  guide: 'Begin a new ballot after each time-out, with no limit on the tries.',
  run: async (subject) => {
    const cluster = synod(subject, { acceptors: 1, proposers: 1, invariants: synodLaws });
    cluster.crash('a1');
    const asked = propose(cluster, 'p1', 'red');
    await cluster.runFor(25_000);
    cluster.restart('a1');
    // A random time-out that doubles may by now be many times as long as the outage.
    await chosenFor(cluster, asked, 'p1 answers, after a1 was down for 25 seconds', 600_000);
  },
});

/** Only r1 is up for 80 seconds. Then r1 and r2 restart, which ends a time-out that may have grown. */
async function leaveAlone(cluster: LogCluster): Promise<void> {
  for (const other of ['r2', 'r3']) cluster.crash(other);
  await cluster.runFor(80_000);
  await restart(cluster, 'r1', 'r2');
}

/** The leader gets a command when all other replicas have crashed. */
async function expectNoLoneAnswer(cluster: LogCluster): Promise<void> {
  await getDone(cluster, 'c1', put('x', 'a'));
  const leader = lastHeardBy(cluster, 'c1');
  for (const other of except(cluster, leader)) cluster.crash(other);
  const asked = cluster.request('c1', put('x', 'alone'));
  await cluster.runFor(200);
  // Right code may give each retry a slot, and repeat them all. A minute of retries would be too many.
  cluster.cutOneWay('c1', leader);
  await cluster.runFor(65_000);
  cluster.heal();
  await cluster.runFor(1000);
  cluster.expect(
    !asked.answered,
    `c1 got an answer to its second write, although only ${leader} has been up since before that write`,
    asked,
    'A command is chosen only when a majority of all replicas has accepted it. No wait lowers that majority: a replica cannot tell crashed peers from a cut.',
  );
}

export const lonelyCandidate: LabTest = labTest<ReplicatedLog>({
  id: 'B36',
  title: 'during a long outage a replica neither runs out of ballots nor decides alone',
  reading,
  guide,
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: logLaws });
    await leaveAlone(cluster);
    await getDone(cluster, 'c1', put('x', 'a'));
    await expectNoLoneAnswer(logCluster(subject, { invariants: [], maxEvents: 400_000 }));
  },
});

export const lonelyRevoker: LabTest = labTest<ReplicatedLog>({
  id: 'E23',
  title: 'a revoker does not run out of ballots during a long outage',
  reading: COORDINATED,
  guide,
  run: async (subject) => {
    const cluster = turnCluster(subject);
    cluster.request('r1', put('x', 'a'));
    await leaveAlone(cluster);
    await getDone(cluster, 'r1', put('x', 'b'));
  },
});
