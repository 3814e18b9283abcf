// Part B: a replica may sync several writes together, and replace its journal with a checkpoint. Its votes have to survive both.

import { explainedTest, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { unnamedVote } from '../causes/unnamed-vote.ts';
import {
  ANSWER_WITHIN_MS,
  append,
  appliersOf,
  cutOff,
  except,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { ALONE_MS, connectOnly, lawsWith, runAtMost } from '../steering.ts';
import { DELETED_WITHIN_MS } from './catching-up.ts';
import { voteAfterAHeartbeat } from './heard-ballot.ts';

type Tested = Subject<ReplicatedLog>;

const [A, B] = [append('x', 'a'), append('x', 'b')];

/** A round trip is shorter than a timer that collects writes. */
const FAST_MS = 0.1;

/** A replica that is alone saves some 40 ballots in this time. */
const LONG_ALONE_MS = 9000;

const SYNC_FIRST =
  'In this scene messages are very fast, and two replicas crash as soon as one has applied a command. If you sync later than you write, a vote counts only after its sync. That also holds for the answer to a repeated request, and for the vote of the leader.';

const AFTER_A_REST =
  'In this scene a replica votes after a quiet time, and then restarts twice. If you keep a journal, onStart has to read each record that the checkpoint lacks, and a new record needs a number behind all of them.';

const TORN_RECORD =
  'In this scene a crash tears a write of a replica. It restarts, votes, and restarts again. If you keep a journal, a torn record must not hide the records that you write after it.';

const WHOLE_CHECKPOINT =
  'In this scene a replica is alone with an open vote for a while, and then restarts. If a checkpoint replaces your journal, it needs the promise, and each open vote with the ballot in which it was cast.';

async function begin(subject: Tested, advice: string): Promise<LogCluster> {
  const invariants = lawsWith(advice);
  const cluster = logCluster(subject, { clients: 2, invariants });
  await getDone(cluster, 'c1', put('x', ''));
  await cluster.runFor(2 * HEARTBEAT_MS);
  return cluster;
}

/** Two replicas choose a, and crash before the one can tell the other. Returns the one that restarts. */
async function chooseAndCrash(cluster: LogCluster, survivor: 'leader' | 'voter'): Promise<NodeId> {
  const leader = lastHeardBy(cluster, 'c1');
  const [voter = ''] = except(cluster, leader);
  connectOnly(cluster, leader, voter, 'c1');
  const atMs = cluster.nowMs;
  cluster.inject({
    kind: 'link',
    atMs,
    from: leader,
    to: voter,
    delayMs: FAST_MS,
    duplicateProbability: 1,
  });
  cluster.inject({ kind: 'link', atMs, from: voter, to: leader, delayMs: FAST_MS });
  // The survivor has a slow clock, so it is the last to sync.
  const node = survivor === 'leader' ? leader : voter;
  cluster.inject({ kind: 'clock', atMs, node, driftPpm: -500_000 });
  cluster.request('c1', A);
  await cluster.runUntil(() => appliersOf(cluster, A).size > 0, {
    withinMs: ANSWER_WITHIN_MS,
    what: `${leader} or ${voter} applies the command of c1`,
  });
  cluster.crash(leader);
  cluster.crash(voter);
  cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node, driftPpm: 0 });
  connectOnly(cluster, node);
  await cluster.runFor(HEARTBEAT_MS);
  cluster.restart(node);
  return node;
}

/** A copy of the command of c1 could fill the same slot again, so c1 stays away. */
async function goOnWithoutC1(cluster: LogCluster): Promise<void> {
  connectOnly(cluster, ...cluster.nodesOf('replica'), 'c2');
  await getDone(cluster, 'c2', B);
}

async function crashBeforeASync(subject: Tested, survivor: 'leader' | 'voter'): Promise<void> {
  const cluster = await begin(subject, SYNC_FIRST);
  await chooseAndCrash(cluster, survivor);
  await goOnWithoutC1(cluster);
}

async function voteAfterARest(subject: Tested): Promise<void> {
  const cluster = await begin(subject, AFTER_A_REST);
  await cluster.runFor(DELETED_WITHIN_MS);
  const voter = await chooseAndCrash(cluster, 'voter');
  await cluster.runFor(ALONE_MS);
  await restart(cluster, voter);
  await goOnWithoutC1(cluster);
}

async function voteAfterATornWrite(subject: Tested): Promise<void> {
  const cluster = await begin(subject, TORN_RECORD);
  const [voter = ''] = except(cluster, lastHeardBy(cluster, 'c1'));
  cluster.crash(voter, { afterWrite: '', disk: 'torn' });
  await getDone(cluster, 'c1', put('y', ''));
  await runAtMost(cluster, ALONE_MS, () => !cluster.isUp(voter));
  if (cluster.isUp(voter)) return;
  cluster.restart(voter);
  await cluster.runFor(2 * HEARTBEAT_MS);
  await chooseAndCrash(cluster, 'voter');
  await goOnWithoutC1(cluster);
}

/** Runs until a replica deletes several keys at once, as it does at a checkpoint. `save` deletes one. */
async function awaitACheckpoint(cluster: LogCluster, replica: NodeId): Promise<void> {
  let seen = cluster.acts.length;
  await runAtMost(cluster, LONG_ALONE_MS, () => {
    const deletions = cluster.acts
      .slice(seen)
      .filter((act) => act.kind === 'wrote' && act.node === replica && act.value === undefined);
    seen = cluster.acts.length;
    return deletions.length > 2;
  });
}

/** The old leader alone votes for a, and the others choose b. The one that knows it stays down. */
async function restartFromACheckpoint(subject: Tested, who: 'old' | 'voter'): Promise<void> {
  const cluster = await begin(subject, WHOLE_CHECKPOINT);
  const old = lastHeardBy(cluster, 'c1');
  cutOff(cluster, old, 'c1');
  cluster.request('c1', A);
  cluster.request('c2', B);
  await runAtMost(cluster, 2 * ALONE_MS, () => appliersOf(cluster, B).size > 0);
  const [aware] = appliersOf(cluster, B);
  if (aware === undefined) return;
  const [voter = ''] = except(cluster, old, aware);
  const replica = who === 'old' ? old : voter;
  cluster.crash(aware);
  connectOnly(cluster, replica);
  for (const node of cluster.nodesOf('client'))
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node });
  if (who === 'old') {
    // It gives up its old ballot, and promises higher ones.
    await restart(cluster, old);
    await cluster.runFor(ALONE_MS);
    cluster.crash(voter);
  }
  await awaitACheckpoint(cluster, replica);
  await restart(cluster, ...new Set([replica, voter]));
  connectOnly(cluster, old, voter);
  await cluster.runFor(ALONE_MS);
}

const savedVotes = labTest<ReplicatedLog>({
  id: 'B81',
  title: 'a vote survives a crash right after it has counted, and a crash much later',
  reading: { work: 'lamport-2001', section: '§2.5' },
  guide: 'First make B18 and B60 pass.',
  run: async (subject) => {
    await crashBeforeASync(subject, 'voter');
    await crashBeforeASync(subject, 'leader');
    await voteAfterARest(subject);
    await voteAfterATornWrite(subject);
    await restartFromACheckpoint(subject, 'voter');
    await restartFromACheckpoint(subject, 'old');
    voteAfterAHeartbeat(subject);
  },
});

export const journals: LabTest = explainedTest(savedVotes, unnamedVote);
