// Part F2: reads that do not go through the log (dissertation §6.4).

import {
  clockFaults,
  clusterProperty,
  crashes,
  labTest,
  type LabTest,
  linkFaults,
  oneWayCuts,
  partitions,
  pauses,
  requests,
  restartLoops,
  scene,
  type SceneCase,
  slowNodes,
  swarm,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Raft, Read, Request } from '../contract.ts';
import {
  CLOCK_DRIFT_PPM,
  ELECTION_TIMEOUT_MAX_MS,
  ELECTION_TIMEOUT_MIN_MS,
  HEARTBEAT_MS,
} from '../given.ts';
import { Chronicle } from './chronicle.ts';
import { allAreAnswered, getDone } from './client-scenes.ts';
import { agreeOn, ask, latestLeader, leaderOf, propose } from './cluster-scenes.ts';
import { get, put } from './commands.ts';
import { expectLinearizable } from './history.ts';
import { safetyInvariants } from './invariants.ts';
import { leases } from './part-f2/leases.ts';
import { aDeposedLeaderWasRead, aLeaderCrashed } from './needs.ts';
import { eachTakesEffectOnce } from './once.ts';
import {
  type Asked,
  cutOff,
  except,
  raftCluster,
  type RaftCluster,
  serversOf,
} from './raft-cluster.ts';
import { aRoundOfAnEarlierTerm } from './several-parts/stale-replies.ts';
import { firstActAsFollower } from './causes/evidence.ts';

const invariants = [...safetyInvariants, eachTakesEffectOnce];

const readX = (by: Read['by']): Read => ({ kind: 'read', key: 'x', by });

/** A read may wait for the next regular round of heartbeats. The limit leaves room for a timer that ticks coarsely. */
const READ_WITHIN_MS = 3 * HEARTBEAT_MS;

const aReadLeavesNoTrace = labTest<Raft>({
  id: 'F2.1',
  title: 'a read by read index is answered after a round of heartbeats, and writes nothing',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'The leader remembers its commit index. It answers from its store when a majority, itself included, has answered the next round of heartbeats, and it has applied that index. ' +
    'Nothing is appended. A client asks with ClientRead.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const leader = await leaderOf(cluster);
    await cluster.runFor(2 * HEARTBEAT_MS);
    // By now all servers have applied the write. From here on there are only reads.
    const from = cluster.acts.length;
    for (let count = 0; count < 5; count++) {
      const askedAtMs = cluster.nowMs;
      const { response } = await ask(cluster, leader, readX('index'));
      cluster.expect(
        response?.kind === 'applied' && response.result === 'a',
        `${leader} was asked to read x, and answered ${JSON.stringify(response)} where it is 'a'`,
        cluster.operations.at(-1),
      );
      cluster.expect(
        cluster.nowMs - askedAtMs >= 10,
        `${leader} answered a read before anybody could have told it that it still leads: a message takes 5 ms each way`,
        cluster.operations.at(-1),
        'A read waits until a majority has answered a round of heartbeats that began after the read arrived. Earlier rounds do not count.',
      );
      cluster.expect(
        cluster.nowMs - askedAtMs <= READ_WITHIN_MS,
        `${leader} took ${Math.round(cluster.nowMs - askedAtMs)} ms for a read. The next round of heartbeats is due within ${HEARTBEAT_MS} ms, and takes 10`,
        cluster.operations.at(-1),
        'Answer a read as soon as a majority has answered the first round of heartbeats that began after the read arrived.',
      );
    }
    const asked = cluster.request('c1', readX('index'));
    await cluster.runUntil(() => asked.answered, { withinMs: 1000, what: 'c1 has read x' });
    for (const act of cluster.acts.slice(from)) {
      const isWritten = act.kind === 'wrote';
      const isSent =
        act.kind === 'sent' &&
        act.message.kind === 'AppendEntries' &&
        act.message.entries.length > 0;
      cluster.expect(
        !isWritten && !isSent,
        `there were only reads, and ${act.node} ${isWritten ? 'wrote to its disk' : 'sent an entry'}`,
        act,
      );
    }
    expectLinearizable(cluster);
    const alone = raftCluster(subject, { servers: 1, invariants });
    await agreeOn(alone, put('x', 'a'));
    const read = alone.request('s1', readX('index'));
    await alone.runUntil(() => read.answered, {
      withinMs: 4 * HEARTBEAT_MS,
      what: 's1, the only server of its cluster and so a majority, answers a read',
      cause: () => ({
        sentence: 'It has no follower, so no reply will come',
        at: read,
        advice:
          'The leader counts itself for each round. Check the waiting reads when a round begins, too, and not only when a reply arrives.',
      }),
    });
  },
});

const aDeposedLeader = labTest<Raft>({
  id: 'F2.2',
  title: 'a leader that was deposed, and does not know it, answers no read',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Heartbeats that were answered before the read was asked say nothing about now. Count rounds: the reply repeats `round`, and the read waits for a majority in a ' +
    'round that began after it.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    for (const value of ['a', 'b', 'c', 'd']) {
      const old = await agreeOn(cluster, put('x', `${value} before`));
      cutOff(cluster, old);
      const rest = except(cluster, old);
      const next = put('x', value);
      let asked: NodeId | undefined;
      const reads: Asked[] = [];
      // Read from the old leader until long after the next leader has written.
      for (let ms = 0; ms < 3 * ELECTION_TIMEOUT_MAX_MS; ms += 20) {
        reads.push(cluster.request(old, readX('index')));
        await cluster.runFor(20);
        const leader = latestLeader(cluster);
        if (leader === undefined || leader === old || leader === asked) continue;
        if (rest.includes(leader)) propose(cluster, leader, next);
        asked = leader;
      }
      cluster.heal();
      await agreeOn(cluster, put('y', value));
      expectLinearizable(cluster);
      expectAllAnswered(cluster, old, reads);
    }
  },
});

/** Fails if a leader that has stepped down has left a read unanswered. */
function expectAllAnswered(cluster: RaftCluster, old: NodeId, reads: readonly Asked[]): void {
  const waiting = reads.filter(({ answered }) => !answered);
  const [first] = waiting;
  if (first === undefined) return;
  const left = `${old} no longer leads, and has left ${waiting.length} reads unanswered, the first of them ${first.id}`;
  // A read that waited and then got its answer shows the step down.
  const released = reads.find(({ answeredAtMs = 0, invokedAtMs }) => answeredAtMs > invokedAtMs);
  cluster.expect(
    released !== undefined,
    left,
    firstActAsFollower(cluster, old) ?? first,
    "When a leader steps down, it answers every waiting read with { kind: 'not-leader', leader: null }.",
  );
  cluster.expect(
    first.invokedAtMs < (released?.answeredAtMs ?? 0),
    `${left}, which came after it had stepped down`,
    first,
    "A server that does not lead answers a read at once, with { kind: 'not-leader', leader }.",
  );
  cluster.expect(
    false,
    `${left}. It has answered ${released?.id}, which had waited, too`,
    released,
    'Several reads may wait at once. Keep them in a list, and answer all of them when you step down.',
  );
}

const justElected = labTest<Raft>({
  id: 'F2.3',
  title: 'a leader that was just elected reads nothing before it has committed in its own term',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'A new leader has all committed entries, but its commitIndex may be behind. Let reads wait until it has committed an entry of its own term. Look into the store when you answer, and not when the read arrives.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    for (const value of ['a', 'b', 'c']) {
      const old = await leaderOf(cluster);
      const command = put('x', value);
      propose(cluster, old, command);
      await cluster.runUntil(() => Chronicle.of(cluster).appliersOf(command).has(old), {
        withinMs: 1000,
        what: `${old} applies what it was asked for`,
      });
      // The old leader has applied the command, and answered. The others have the entry, and do not know yet that it is
      // committed.
      cluster.crash(old);
      await cluster.runUntil(() => except(cluster, old).includes(latestLeader(cluster) ?? ''), {
        withinMs: 5000,
        what: 'another server is elected',
      });
      const next = latestLeader(cluster) ?? '';
      // The new leader cannot answer these reads before its first commit. Then it can answer all of them.
      const reads = [1, 2, 3].map(() => cluster.request(next, readX('index')));
      await cluster.runUntil(() => reads.every(({ answered }) => answered), {
        withinMs: 5000,
        what: `${next} answers three reads that came at the moment of its election`,
      });
      for (const asked of reads) {
        const { response } = asked;
        cluster.expect(
          response?.kind !== 'applied' || response.result === value,
          `${old} said that x is '${value}', and crashed. The next leader was asked at the moment of its election, and read ` +
            JSON.stringify(response),
          asked,
        );
      }
      cluster.restart(old);
      await cluster.runFor(100);
    }
    expectLinearizable(cluster);
  },
});

const aLease = labTest<Raft>({
  id: 'F2.4',
  title: 'a leader with a lease reads at once, and the lease of a cut-off leader ends',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'Remember when each round of heartbeats began. If a majority has answered the round that began at `start`, nobody else is elected before start plus an ' +
    'election timeout: until then a read by lease needs no message.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 5, invariants });
    const leader = await agreeOn(cluster, put('x', 'a'));
    await cluster.runFor(2 * HEARTBEAT_MS);
    for (let count = 0; count < 20; count++) {
      const { atMs = 0, response } = await read(cluster, leader);
      cluster.expect(
        response?.kind === 'applied' && atMs < 1,
        `nothing goes wrong, and ${leader} hears of its followers every ${HEARTBEAT_MS} ms: a read by lease is answered at ` +
          `once, and ${leader} ${response === undefined ? 'has not answered after 2 ms' : `answered ${JSON.stringify(response)} after ${Math.round(atMs)} ms`}`,
        cluster.operations.at(-1),
      );
      await cluster.runFor(7);
    }
    cutOff(cluster, leader);
    // By then, the leader has not stepped down yet. Only the end of its lease keeps it from answering.
    await cluster.runFor(ELECTION_TIMEOUT_MIN_MS + 5);
    const { response } = await read(cluster, leader);
    cluster.expect(
      response?.kind !== 'applied',
      `${leader} has heard nobody for ${ELECTION_TIMEOUT_MIN_MS} ms, and still answers a read by its lease`,
      cluster.operations.at(-1),
      'A lease ends less than ELECTION_TIMEOUT_MIN_MS after the start of the last round that a majority has answered. Compare that time with this.now() for each read.',
    );
    cluster.heal();
    expectLinearizable(cluster);
  },
});

const driftingClocks = labTest<Raft>({
  id: 'F2.5',
  title:
    'a lease is over in time, if its holder’s clock is as slow, and the others’ as fast, as they may be',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'Its followers wait for ELECTION_TIMEOUT_MIN_MS by clocks that may be CLOCK_DRIFT_PPM fast, and the leader waits by one that may be as slow: how long may it believe, by ' +
    'its own clock? If that length is right, check its start: the lease counts from the start of the latest round that a majority has answered.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 7, network: { delayMs: 1 }, invariants });
    for (let round = 0; round < 12; round++) {
      const command = put('x', round);
      const old = await agreeOn(cluster, put('x', `before ${round}`));
      for (const node of serversOf(cluster)) {
        const driftPpm = node === old ? -CLOCK_DRIFT_PPM : CLOCK_DRIFT_PPM;
        cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node, driftPpm });
      }
      await cluster.runFor(4 * HEARTBEAT_MS);
      cutOff(cluster, old);
      const next = await leaderOf(cluster, { among: except(cluster, old) });
      propose(cluster, next, command);
      await cluster.runUntil(() => Chronicle.of(cluster).appliersOf(command).size > 0, {
        withinMs: 1000,
        what: `${next} applies what it was asked for`,
      });
      await read(cluster, old);
      expectLinearizable(cluster);
      for (const node of serversOf(cluster)) cluster.resume(node);
      cluster.heal();
    }
  },
});

/** Random writes and reads of the key x. `by` says how a read avoids the log. */
function readsAndWrites(by: Read['by']): ReturnType<typeof requests<Raft>> {
  return requests<Raft>({
    to: 'client',
    request: fc.oneof(
      { weight: 2, arbitrary: fc.constant<Request>(readX(by)) },
      { weight: 2, arbitrary: fc.nat(99).map((value): Request => put('x', value)) },
      { weight: 1, arbitrary: fc.constant<Request>(get('x')) },
    ),
  });
}

const network = { lossProbability: [0, 0.05], delayMs: [1, 10] } as const;

const byReadIndex = clusterProperty<Raft>({
  id: 'F2.6',
  title: 'reads by read index are linearizable, whatever clocks and networks do',
  reading: { work: 'ongaro-2014', section: '§6.4, Processing read-only queries more efficiently' },
  guide:
    'Follow the operation that the failure names. Which leader answered it, and how did that server know that it still led? If a client gets no answer, first make F2.26 pass: reads leave gaps in the sequence numbers of the log.',
  violates: 'a read returns the results of the latest committed write',
  scene: scene<Raft>({
    nodes: { server: [3, 5], client: [2, 3] },
    network,
    workload: readsAndWrites('index'),
    operations: [4, 16],
    withinMs: 800,
    faults: swarm(),
  }),
  invariants,
  prepare: (cluster, drawn) => readAtTheOldLeader(cluster, drawn, 'index'),
  liveness: allAreAnswered,
  check: expectLinearizable,
  needs: [aDeposedLeaderWasRead, aLeaderCrashed],
});

const byLease = clusterProperty<Raft>({
  id: 'F2.7',
  title: 'reads by lease are linearizable, as long as clocks drift within the bound',
  reading: { work: 'ongaro-2014', section: '§6.4.1, Using clocks to reduce messaging' },
  guide:
    'First make part F and F2.6 pass. If only reads by lease are stale: a lease begins when its round of heartbeats is sent. It is shorter than ELECTION_TIMEOUT_MIN_MS by the drift of both clocks. A restarted server refuses votes for ELECTION_TIMEOUT_MIN_MS.',
  violates: 'a read returns the results of the latest committed write',
  scene: scene<Raft>({
    nodes: { server: [3, 5], client: [2, 3] },
    network,
    workload: readsAndWrites('lease'),
    operations: [4, 16],
    withinMs: 800,
    // No clock jumps or stops: a lease is safe only while all clocks drift within the bound.
    faults: [
      clockFaults({ driftPpm: [-CLOCK_DRIFT_PPM, CLOCK_DRIFT_PPM] }),
      partitions({ forMs: [100, 800] }),
      oneWayCuts({ forMs: [100, 800] }),
      crashes({ forMs: [10, 400], afterEffects: 3, disk: ['synced', 'torn', 'kept'] }),
      restartLoops({ roles: ['server'] }),
      pauses({ forMs: [50, 500] }),
      slowNodes({ forMs: [50, 500] }),
      linkFaults({ lossProbability: [0, 0.5], delayMs: [1, 100], forMs: [100, 800] }),
    ],
  }),
  invariants,
  prepare: (cluster, drawn) => readAtTheOldLeader(cluster, drawn, 'lease'),
  liveness: allAreAnswered,
  check: expectLinearizable,
  needs: [aDeposedLeaderWasRead, aLeaderCrashed],
});

/**
 * Cuts off the first leader together with the client c1. Reads from this leader, while c2 writes to the other servers.
 * Random partitions seldom separate a leader and its reader from a client that writes.
 */
async function readAtTheOldLeader(
  cluster: RaftCluster,
  { seed }: SceneCase<Raft>,
  by: Read['by'],
): Promise<void> {
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
  const leader = latestLeader(cluster);
  if (leader === undefined) return;
  const atMs = cluster.nowMs + (seed % 100);
  const rest = cluster.nodes.filter((node) => node !== leader && node !== 'c1');
  cluster.inject({ kind: 'partition', atMs, groups: [[leader, 'c1'], rest], forMs: 700 });
  for (let ms = 50; ms < 700; ms += 40) {
    cluster.request(leader, readX(by), { atMs: atMs + ms });
    if (ms > 150 && ms % 80 < 40) cluster.request('c2', put('x', `at ${ms}`), { atMs: atMs + ms });
  }
}

/**
 * Asks a server for a read by lease, and waits for 2 ms. Returns the response, and in `atMs` how long it took: Infinity
 * if there is none.
 */
async function read(
  cluster: RaftCluster,
  server: NodeId,
): Promise<{ readonly atMs?: number; readonly response?: Raft['response'] }> {
  const asked = cluster.request(server, readX('lease'));
  await cluster.runFor(2);
  if (asked.answeredAtMs === undefined) return { atMs: Infinity };
  return { atMs: asked.answeredAtMs - asked.invokedAtMs, response: asked.response };
}

export const partF2: readonly LabTest[] = [
  aReadLeavesNoTrace,
  aDeposedLeader,
  justElected,
  aLease,
  driftingClocks,
  byReadIndex,
  byLease,
  ...leases,
  aRoundOfAnEarlierTerm,
];
