// Parts A, B and E: a node is alone for so long that hundreds of its ballots fail.

import { type Act, labTest, type LabTest } from '@netsplit/harness';
import type { ReplicatedLog, Synod } from '../../contract.ts';
import { LEADER_TIMEOUT_MAX_MS } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  type Asked,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { logLaws } from '../log-laws.ts';
import { ALONE_MS, connectOnly, runAtMost } from '../steering.ts';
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

/** This leaves room for a back-off with a limit of several seconds. */
const RECOVERY_MS = 3 * ANSWER_WITHIN_MS;

async function expectRecovery(
  cluster: LogCluster,
  asked: Asked,
  outage: string,
  advice: string,
  evidence: Asked | Act<ReplicatedLog> = asked,
): Promise<void> {
  await runAtMost(cluster, RECOVERY_MS, () => asked.answered);
  cluster.expect(
    asked.answered,
    `${outage}. Now c1 has reached a majority for ${RECOVERY_MS} ms, and has not answered`,
    evidence,
    advice,
  );
}

/** After many ballots that failed, r2 and r3 promise a higher one to r1, which crashes. So they need one more. */
async function expectAnotherBallot(cluster: LogCluster): Promise<void> {
  connectOnly(cluster, 'r1');
  // A restart ends a time-out that has grown. So with such code, r1 gets the highest ballot.
  for (let count = 0; count < 2; count++) {
    await cluster.runFor(20_000);
    await restart(cluster, 'r1');
  }
  cluster.heal();
  for (const from of except(cluster, 'r1'))
    for (const to of except(cluster, from)) cluster.cutOneWay(from, to);
  await cluster.runFor(2 * LEADER_TIMEOUT_MAX_MS);
  cluster.crash('r1');
  cluster.heal();
  await expectRecovery(
    cluster,
    cluster.request('c1', put('x', 'a')),
    'each replica was alone for 40 seconds, and then r1 crashed',
    'A replica without a leader begins another ballot after each time-out. Draw it between LEADER_TIMEOUT_MIN_MS and LEADER_TIMEOUT_MAX_MS, however many ballots have failed.',
  );
}

/** Each of r1, r3 and r5 gets the promise of one other replica, which then crashes. */
async function expectABallotAfterOnePromise(cluster: LogCluster): Promise<void> {
  const voters = ['r2', 'r4'];
  // A voter that began a ballot would make its candidate wait anew.
  for (const node of voters) cluster.inject({ kind: 'clock', atMs: 0, node, frozen: true });
  for (const candidate of except(cluster, ...voters)) {
    connectOnly(cluster, candidate, candidate === 'r3' ? 'r4' : 'r2');
    await cluster.runFor(ALONE_MS);
  }
  for (const voter of voters) cluster.crash(voter);
  cluster.heal();
  await expectRecovery(
    cluster,
    cluster.request('c1', put('x', 'a')),
    'r1, r3 and r5 each reached only one other replica, which then crashed',
    'A candidate keeps its timer until a majority has promised. The other promises may never come, and then it has to ask again or begin another ballot.',
    cluster.delivered(({ from, node }) => from === 'r2' && node === 'r5').at(-1),
  );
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
  await restart(cluster, ...except(cluster, leader));
  await expectRecovery(
    cluster,
    asked,
    `${leader} got a command, and all other replicas were down for 66 seconds`,
    'A leader repeats an accept request until the slot is chosen, and a client repeats its command until it is answered. Do not limit the number of tries. If the wait between them grows, give it an upper limit of about a second.',
  );
}

export const lonelyCandidate: LabTest = labTest<ReplicatedLog>({
  id: 'B36',
  title: 'during a long outage a replica does not run out of ballots, decide alone or stop trying',
  reading,
  guide,
  run: async (subject) => {
    const cluster = logCluster(subject, { invariants: logLaws });
    await leaveAlone(cluster);
    await getDone(cluster, 'c1', put('x', 'a'));
    await expectNoLoneAnswer(logCluster(subject, { invariants: [], maxEvents: 400_000 }));
    await expectAnotherBallot(logCluster(subject, { invariants: logLaws, maxEvents: 400_000 }));
    await expectABallotAfterOnePromise(logCluster(subject, { replicas: 5, invariants: logLaws }));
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
