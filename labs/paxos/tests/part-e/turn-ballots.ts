// Part E: a ballot gets the promises of a majority and the votes of a minority, or its messages arrive twice or late.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS, LEADER_TIMEOUT_MAX_MS, LEADER_TIMEOUT_MIN_MS } from '../../given.ts';
import {
  append,
  appliersOf,
  doneWith,
  get,
  getDone,
  isolate,
  type LogCluster,
  restart,
  told,
} from '../log-cluster.ts';
import { ALONE_MS, connectOnly, finish, runAtMost } from '../steering.ts';
import { COORDINATED as reading, DELAY_MS, turnCluster } from '../turn-laws.ts';
import { voteForAnEarlierRevocation } from './earlier-revocation.ts';

const [A, B] = [append('x', 'a'), append('x', 'b')];

/** A replica that restarts at this time begins its first ballot after the others have begun theirs. */
const BEFORE_A_TIME_OUT_MS = LEADER_TIMEOUT_MIN_MS - DELAY_MS;

function crash(cluster: LogCluster, ...replicas: readonly NodeId[]): void {
  for (const replica of replicas) if (cluster.isUp(replica)) cluster.crash(replica);
}

function runTo(cluster: LogCluster, atMs: number): Promise<void> {
  return cluster.runFor(Math.max(0, atMs - cluster.nowMs));
}

/** Waits until each of the replicas has written to its disk. In these scenes, that is a promise. */
async function runUntilWritten(cluster: LogCluster, ...replicas: readonly NodeId[]): Promise<void> {
  const since = cluster.acts.length;
  await runAtMost(cluster, ALONE_MS, () => {
    const written = cluster.acts.slice(since).filter(({ kind }) => kind === 'wrote');
    return replicas.every((replica) => written.some(({ node }) => node === replica));
  });
}

/** Restarts the voters, and crashes them after their next promise. */
async function promiseOnly(cluster: LogCluster, ...voters: readonly NodeId[]): Promise<void> {
  await restart(cluster, ...voters);
  await runUntilWritten(cluster, ...voters);
  crash(cluster, ...voters);
}

/** Waits until some replica has applied the command, for a limited time. */
function runUntilApplied(cluster: LogCluster, command: Command, ms = ALONE_MS): Promise<void> {
  return runAtMost(cluster, ms, () => appliersOf(cluster, command).size > 0);
}

/** The rules see no gap before the first slot that a replica applies after a restart. The result of that slot shows it. */
function expectNoLostCommand(cluster: LogCluster): void {
  const applied = cluster.outputs('applied');
  const first = applied.find(({ data }) => data.slot === 1 && told(data.command) === told(A));
  const later = applied.find(({ data }) => !data.result.startsWith('a'));
  cluster.expect(
    first === undefined || later === undefined,
    `${first?.node} applied ${told(A)} in slot 1, and ${later?.node} took that slot for a no-op: its x is '${later?.data.result}' after slot ${later?.data.slot}`,
    applied.findLast((act) => act === first || act === later),
  );
}

function repeatAllOf(cluster: LogCluster, from: NodeId): void {
  cluster.inject({ kind: 'rule', atMs: cluster.nowMs, from, verdict: 'duplicate' });
}

/** Random time-outs let a scene miss its state with up to a third of the seeds. */
const ROUNDS = 4;

/** Plays a scene several times, and gives the clusters of each round a seed of their own. */
function inRounds(scene: (subject: Subject<ReplicatedLog>) => Promise<void>) {
  return async (
    subject: Subject<ReplicatedLog>,
    { seed }: { readonly seed: number },
  ): Promise<void> => {
    for (let round = 0; round < ROUNDS; round++) {
      await scene({
        ...subject,
        cluster: (spec) => subject.cluster({ ...spec, seed: `${seed} ${round}` }),
      });
    }
  };
}

const copiesOfPromises = labTest<ReplicatedLog>({
  id: 'E31',
  title: 'a promise that arrives twice counts once',
  reading,
  guide: 'A message may arrive twice. Keep the names of the replicas that have promised.',
  run: async (subject) => {
    const cluster = turnCluster(subject, 5);
    // Only r1 knows that a is chosen.
    connectOnly(cluster, 'r1', 'r4', 'r5');
    await getDone(cluster, 'r1', A);
    crash(cluster, 'r1', 'r4', 'r5');
    // r2 and r3 try to revoke its slot, and later reach r4.
    connectOnly(cluster, 'r2', 'r3', 'r4');
    for (const replica of ['r2', 'r3']) repeatAllOf(cluster, replica);
    cluster.request('r2', B);
    await cluster.runFor(LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS);
    cluster.restart('r4');
    await runUntilApplied(cluster, B);
    expectNoLostCommand(cluster);
  },
});

/** The owner of the first slot reaches one of the four others, and gets each of its messages twice. */
async function copiesForAnOwner(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = turnCluster(subject, 5);
  connectOnly(cluster, 'r1', 'r2');
  repeatAllOf(cluster, 'r2');
  cluster.request('r1', A);
  await runUntilApplied(cluster, A, LEADER_TIMEOUT_MIN_MS);
  const [applied] = cluster.outputs('applied');
  cluster.expect(
    applied === undefined,
    `r1 reaches only r2, whose messages arrive twice, and ${applied?.node} applied ${told(A)}. 2 of 5 replicas are no majority`,
    applied,
    'Keep the names of the replicas that have voted, also in ballot 0 of your own slot. A command is chosen when they are a majority of all replicas.',
  );
}

async function copiesForARevoker(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = turnCluster(subject, 5);
  crash(cluster, 'r5');
  connectOnly(cluster, 'r2', 'r3', 'r4');
  cluster.request('r2', B);
  await runTo(cluster, BEFORE_A_TIME_OUT_MS);
  // Three replicas promise a ballot for the slot of r1, and two of them vote for a no-op.
  for (const replica of ['r2', 'r3']) repeatAllOf(cluster, replica);
  await restart(cluster, 'r3');
  await promiseOnly(cluster, 'r4');
  await cluster.runFor(2 * HEARTBEAT_MS);
  // The other three choose a.
  crash(cluster, 'r2', 'r3');
  connectOnly(cluster, 'r1', 'r4', 'r5');
  const ofOwner = cluster.request('r1', A);
  await cluster.runFor(ALONE_MS);
  await restart(cluster, 'r4', 'r5');
  await doneWith(cluster, ofOwner);
  expectNoLostCommand(cluster);
}

const copiesOfVotes = labTest<ReplicatedLog>({
  id: 'E32',
  title: 'a vote that arrives twice counts once, for a command and for a no-op',
  reading,
  guide:
    'A message may arrive twice. Keep the names of the replicas that have voted. A late copy of a promise has the same ballot, and is no vote.',
  run: async (subject, options) => {
    await copiesForAnOwner(subject);
    await inRounds(copiesForARevoker)(subject, options);
  },
});

/**
 * In the first slot, r1 and r3 vote for a in ballot 0, and the answer of r3 stays under way. Then r2 alone votes for a no-op in a
 * higher ballot. At the end only r1 is up, and has begun a ballot above that.
 */
async function twoBallots(subject: Subject<ReplicatedLog>): Promise<LogCluster> {
  const cluster = turnCluster(subject, 5);
  // Healing would release the answer of r3, so this partition ends by itself.
  const groups = [
    ['r1', 'r3'],
    ['r2', 'r4', 'r5'],
  ];
  cluster.inject({ kind: 'partition', atMs: 0, groups, forMs: ALONE_MS });
  cluster.inject({ kind: 'hold', atMs: 0, links: [['r3', 'r1']] });
  cluster.request('r1', A);
  cluster.request('r2', B);
  await cluster.runFor(2 * DELAY_MS);
  crash(cluster, 'r3');
  await runTo(cluster, BEFORE_A_TIME_OUT_MS);
  await promiseOnly(cluster, 'r4', 'r5');
  await cluster.runFor(2 * DELAY_MS);
  crash(cluster, 'r2');
  await cluster.runFor(ALONE_MS);
  return cluster;
}

async function voteOfBallotZero(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = await twoBallots(subject);
  // r1 and r5 vote for a in a third ballot. Then the old vote of r3 arrives.
  cluster.restart('r5');
  await promiseOnly(cluster, 'r4');
  await cluster.runFor(4 * DELAY_MS);
  crash(cluster, 'r5');
  cluster.heal();
  await cluster.runFor(2 * DELAY_MS);
  crash(cluster, 'r1');
  await cluster.runFor(2 * DELAY_MS);
  await restart(cluster, 'r2', 'r3', 'r4');
  await getDone(cluster, 'r2', get('x'));
  expectNoLostCommand(cluster);
}

const lateVote = labTest<ReplicatedLog>({
  id: 'E33',
  title: 'a vote of an earlier ballot does not count in a later one',
  reading,
  guide:
    'A vote may arrive after you have begun a higher ballot. Count it only for the ballot that it names.',
  run: async (subject, options) => {
    await inRounds(voteOfBallotZero)(subject, options);
    voteForAnEarlierRevocation(subject);
  },
});

const sameCommand = labTest<ReplicatedLog>({
  id: 'E34',
  title: 'a replica that votes for the same command again saves the higher ballot',
  reading,
  guide:
    'The same command in a higher ballot is a new vote. Save it with the higher ballot, and compare ballots as numbers.',
  run: inRounds(async (subject) => {
    const cluster = await twoBallots(subject);
    // r1, r3 and r4 choose a in a third ballot, and only r1 knows.
    connectOnly(cluster, 'r1', 'r3', 'r4');
    await restart(cluster, 'r3', 'r4');
    await runUntilApplied(cluster, A);
    // Only r3 can tell r2 and r5 of that.
    connectOnly(cluster, 'r2', 'r3', 'r5');
    crash(cluster, 'r1', 'r4');
    await restart(cluster, 'r2', 'r5');
    await getDone(cluster, 'r2', get('x'));
    expectNoLostCommand(cluster);
  }),
});

const crashInAPromise = labTest<ReplicatedLog>({
  id: 'E35',
  title: 'a replica that crashes while it promises keeps the promise that it has sent',
  reading,
  guide: 'Save a promise before you send it. A crash may come between the two.',
  run: async (subject) => {
    for (const afterEffects of [1, 2, 3, 4, 5]) {
      const cluster = turnCluster(subject);
      isolate(cluster, 'r1');
      const ofRevoker = cluster.request('r2', B);
      await runTo(cluster, BEFORE_A_TIME_OUT_MS);
      await restart(cluster, 'r3');
      // r2 begins a ballot. r3 crashes in the handler that gets the request for a promise.
      await runUntilWritten(cluster, 'r2');
      await cluster.runFor(DELAY_MS - 1);
      cluster.crash('r3', { afterEffects, ignoreTimers: true });
      await cluster.runFor(2 * DELAY_MS);
      isolate(cluster, 'r2');
      cluster.resume('r3');
      await restart(cluster, 'r3');
      cluster.request('r1', A);
      await runUntilApplied(cluster, A, 3 * DELAY_MS);
      isolate(cluster, 'r1');
      await runAtMost(cluster, ALONE_MS, () => ofRevoker.answered);
      await finish(cluster);
    }
  },
});

const usedSlot = labTest<ReplicatedLog>({
  id: 'E36',
  title: 'an owner that restarts does not skip a slot that it has used',
  reading,
  guide:
    'Your command may be chosen, though you have forgotten its request. Finish a slot that you have used with both phases.',
  run: async (subject) => {
    const cluster = turnCluster(subject);
    cluster.request('r1', A);
    await cluster.runFor(1.5 * DELAY_MS);
    crash(cluster, 'r1');
    await runUntilApplied(cluster, A);
    isolate(cluster, 'r1');
    await restart(cluster, 'r1');
    const asked = cluster.request('r1', B);
    await cluster.runFor(LEADER_TIMEOUT_MAX_MS + HEARTBEAT_MS);
    cluster.heal();
    await doneWith(cluster, asked);
    expectNoLostCommand(cluster);
  },
});

export const turnBallots: readonly LabTest[] = [
  copiesOfPromises,
  copiesOfVotes,
  lateVote,
  sameCommand,
  crashInAPromise,
  usedSlot,
];
