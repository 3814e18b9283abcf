// Parts A and C to G. A node needs a record again, after many other transactions and a long time.

import { explainedTest, labTest, type LabTest, LONG_PAUSE, pauseAll } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';
import { SAGA, transact, TWO_PHASE } from '../../scenarios/clusters.ts';
import { agreement, ATOMIC_COMMITMENT, begin, untilPrepared, validity } from '../commit-rules.ts';
import { longCluster } from '../long-cluster.ts';
import { SNAPSHOTS, specOf } from '../part-c/schedules.ts';
import { sagaOrder } from '../part-e/saga-rules.ts';
import { BACKWARD_RECOVERY, saga } from '../part-e/sagas.ts';
import { overtakenPrepare } from '../part-f/aborted-writer.ts';
import { answered, ends, isolate, type Run, WITHIN_MS } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { commits } from '../workloads.ts';
import { IN_D, IN_F, IN_G, type Part } from './designs.ts';

/** More than the usual limits of a table: 64 and 100. */
const MANY = 104;
const { forMs: WAKE_AT_MS, maxEvents } = LONG_PAUSE;
const LATE_MS = WAKE_AT_MS + 4 * PATIENCE_MS;

/** Paused nodes fire no timers, so the wait costs few events. One transaction follows it, for code that deletes only when it writes. */
async function age(cluster: Run, other: (count: number) => Promise<void>): Promise<void> {
  for (let count = 1; count < MANY; count++) {
    await other(count);
    await cluster.runFor(10);
  }
  const forMs = Math.max(1, WAKE_AT_MS - cluster.nowMs);
  await pauseAll(cluster, { forMs });
  await cluster.runFor(PATIENCE_MS);
  await other(MANY);
}

function write(cluster: Run, text: string): Promise<void> {
  return answered(cluster, cluster.request('c2', transact(text)));
}

function delayFirstMessages(cluster: Run, from: NodeId, to: NodeId, forMs: number): void {
  cluster.inject({ kind: 'link', atMs: 0, from, to, delayMs: LATE_MS, forMs });
}

/** A failure among the first transactions has another cause, so it gets no advice on old records. */
function recordTest(keep: string, spec: Parameters<typeof labTest<Transactions>>[0]): LabTest {
  return explainedTest<Transactions>(labTest(spec), ({ nowMs, operations }) => {
    const count = operations.filter(({ request }) => request.kind !== 'work').length;
    if (count < MANY / 4) return undefined;
    const pause = nowMs < WAKE_AT_MS ? '' : ', and a pause of several minutes';
    return {
      sentence: `The run has had ${count} requests for transactions${pause}`,
      advice: `${spec.guide} ${keep}, with no limit on their number or their age.`,
    };
  });
}

export const oldDecision = recordTest(
  'Keep all decisions, and all transactions that are in doubt',
  {
    id: 'A20',
    title: 'a participant in doubt learns a decision that is very old',
    reading: ATOMIC_COMMITMENT,
    guide: 'First make A12 and A17 pass.',
    run: async (subject) => {
      const invariants = [validity, agreement('First make A12 pass.')];
      const cluster = subject.cluster({
        nodes: TWO_PHASE,
        invariants,
        maxEvents,
        network: { delayMs: 5 },
      });
      const first = begin(cluster);
      await untilPrepared(cluster, 'p2');
      for (const from of ['c1', 'p1', 'p3']) cluster.cutOneWay(from, 'p2');
      await answered(cluster, first);
      await age(cluster, async (count) => void begin(cluster, `t${count + 1}`, 'p3'));
      await answered(cluster, cluster.request('c1', first.request));
      cluster.heal();
      await cluster.runUntil(
        () =>
          cluster
            .outputs('decided')
            .some(({ node, data }) => node === 'p2' && data.transaction === 't1'),
        {
          withinMs: WITHIN_MS,
          what: 'p2 learns the outcome of t1',
          cause: () => ({
            sentence: 'p2 voted yes on t1, and then heard nothing until the cut ended',
            at: cluster.outputs('prepared').find(({ node }) => node === 'p2'),
          }),
        },
      );
    },
  },
);

const KEEP_VERSIONS =
  'A reader never aborts, however long it has waited, so it has no timeout. It needs the version of its snapshot. Keep the versions of a key';

export const oldSnapshotOfC = recordTest(KEEP_VERSIONS, {
  id: 'C21',
  title: 'snapshots: a reader finds a version that is very old',
  reading: SNAPSHOTS.reading,
  guide: 'First make C7 and C9 pass.',
  run: async (subject) => {
    const cluster = subject.cluster({ ...specOf(SNAPSHOTS), maxEvents });
    await commits(cluster, 'c1', 'append y');
    const reader = cluster.request('c1', transact('read x, read y', { thinkMs: 20 }));
    await cluster.runFor(10);
    isolate(cluster, 'c1');
    await age(cluster, () => write(cluster, 'append y'));
    cluster.heal();
    await ends(cluster, reader, 'committed', 'it only reads');
  },
});

function oldSnapshot(id: string, part: Part, guide: string): LabTest {
  return recordTest(KEEP_VERSIONS, {
    id,
    title: 'a reader finds a version that is very old',
    reading: part.reading,
    guide,
    run: async (subject) => {
      const cluster = longCluster(subject, part, guide);
      await commits(cluster, 'c2', 'append y');
      cluster.cutOneWay('c1', 's2');
      const reader = cluster.request('c1', transact('read x, read y'));
      await cluster.runFor(10);
      await age(cluster, () => write(cluster, 'append y'));
      cluster.heal();
      await ends(cluster, reader, 'committed', 'it only reads');
    },
  });
}

export const oldSnapshotOfD = oldSnapshot('D30', IN_D, 'First make D16 pass.');
export const oldSnapshotOfF = oldSnapshot('F23', IN_F, 'First make F12 pass.');

export const oldStep = recordTest('A service keeps the records of its steps', {
  id: 'E14',
  title: 'a service ignores a very late copy of a step',
  reading: BACKWARD_RECOVERY,
  guide: 'First make E7 pass.',
  run: async (subject) => {
    const cluster = subject.cluster({
      maxEvents,
      nodes: SAGA,
      invariants: [sagaOrder],
      network: { delayMs: 1 },
    });
    delayFirstMessages(cluster, 'c1', 's1', 10);
    await answered(cluster, cluster.request('c1', saga('s2')));
    await age(cluster, () => answered(cluster, cluster.request('c1', saga(undefined, ['s1']))));
    await cluster.runFor(LATE_MS + PATIENCE_MS - cluster.nowMs);
  },
});

/** A lock that a late message has taken keeps this reader waiting. */
async function readAfterLateMessages(cluster: Run): Promise<void> {
  await cluster.runFor(LATE_MS + PATIENCE_MS - cluster.nowMs);
  const lastEarly = cluster.acts.findLast(({ atMs }) => atMs < PATIENCE_MS)?.event ?? 0;
  const [at] = cluster.delivered(({ atMs, sentBy }) => atMs >= LATE_MS && sentBy <= lastEarly);
  const reader = cluster.request('c2', transact('read x, read y'));
  await cluster.runUntil(() => reader.answered, {
    withinMs: WITHIN_MS,
    what: `c2 answers ${reader.id}, which reads x and y`,
    cause: () =>
      at && {
        sentence: `Before that, ${at.node} got a message from the time of r1, which may have locked a key again`,
        at,
      },
  });
}

export const oldRelease = recordTest('A store remembers the transactions that have ended', {
  id: 'F24',
  title: 'a very late message locks no key',
  reading: IN_F.reading,
  guide: 'First make F14 pass.',
  run: async (subject) => {
    const cluster = longCluster(subject, IN_F, 'First make F14 pass.');
    delayFirstMessages(cluster, 'c1', 's1', 20);
    await answered(cluster, cluster.request('c1', transact('append x')));
    await age(cluster, () => write(cluster, 'append x'));
    await readAfterLateMessages(cluster);
    await overtakenPrepare(subject);
  },
});

const FIRST_OF_G = 'First make G25 and G26 pass.';

export const oldAnswer = recordTest(
  'A group keeps the names and the answers of its finished transactions',
  {
    id: 'G38',
    title: 'groups remember a transaction that is very old',
    reading: IN_G.reading,
    guide: FIRST_OF_G,
    run: async (subject) => {
      const cluster = longCluster(subject, IN_G, FIRST_OF_G);
      delayFirstMessages(cluster, 's1', 's2', 100);
      delayFirstMessages(cluster, 's2', 's1', 100);
      for (const server of cluster.nodesOf('server')) cluster.cutOneWay(server, 'c1');
      const first = cluster.request('c1', transact('read x, append x, append y'));
      await cluster.runFor(PATIENCE_MS);
      isolate(cluster, 'c1');
      await age(cluster, (count) => write(cluster, `append x${count}, append y${count}`));
      cluster.heal();
      await answeredIn(
        cluster,
        first,
        'All answers to c1 were lost until the cut ended',
        FIRST_OF_G,
      );
      await readAfterLateMessages(cluster);
    },
  },
);
