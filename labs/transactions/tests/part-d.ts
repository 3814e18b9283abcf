import {
  clusterProperty,
  crashes,
  labTest,
  type LabTest,
  requests,
  scene,
  type Subject,
} from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import { PATIENCE_MS } from '../given.ts';
import { PERCOLATOR, transact } from '../scenarios/clusters.ts';
import { A_DEADLINE_PASSES, anomalyUnder, everyRun } from './every-run.ts';
import { isolation } from './history.ts';
import { withRowHistory } from './causes/missed-append.ts';
import { changesBy } from './causes/row-traffic.ts';
import { afterEachSend, answered, type Asked, ends, isolate, type Run } from './run.ts';
import { aMessageWasCut, networkFaults, transactions, unreliable } from './weather.ts';
import { audit, commits, contend, everyAnswer, oneByOne, sideBySide } from './workloads.ts';

const reading = { work: 'peng-dabek-2010', section: '2.2 Transactions' };
const advice =
  'Compare with the four rules of part D: a read never passes an older lock; a prewrite fails on any other lock or a later write, and the primary is locked first; the commit timestamp comes after all prewrites; only the primary row decides whether a lock is rolled forward or back, and a rollback removes the primary lock first.';
const rule = withRowHistory(isolation('snapshot-isolation', advice));
const spec = { nodes: PERCOLATOR, invariants: [rule] };
const TRANSFER = transact('read x, read y, append x, append y');

/** Runs c1's transaction up to each of its messages in turn, and lets `interrupt` go on from there. */
async function atEachStep(
  subject: Subject<Transactions>,
  interrupt: (cluster: Run, asked: Asked) => Promise<void>,
): Promise<void> {
  const calm = subject.cluster(spec);
  await answered(calm, calm.request('c1', TRANSFER));
  await calm.runFor(100);
  for (const atMs of afterEachSend(calm, ['c1'], 24)) {
    const cluster = subject.cluster(spec);
    const asked = cluster.request('c1', TRANSFER);
    await cluster.runFor(atMs);
    await interrupt(cluster, asked);
    await audit(cluster, 'c3');
  }
}

async function reads(cluster: Run, text: string): Promise<void> {
  await ends(cluster, cluster.request('c2', transact(text)), 'committed', 'it only reads');
}

/** A lock that stays is safe, because a reader cleans it up. So it shows only as a reader that waits, and then changes a row. */
async function leavesNoLock(cluster: Run): Promise<void> {
  await commits(cluster, 'c1', 'append x, append y');
  await cluster.runFor(2 * PATIENCE_MS);
  const fromMs = cluster.nowMs;
  await reads(cluster, 'read x, read y');
  const waitedMs = Math.round(cluster.nowMs - fromMs);
  const changes = changesBy(cluster, 'c2');
  cluster.expect(
    waitedMs < PATIENCE_MS || changes === '',
    `r2 only reads, and took ${waitedMs} ms, although r1 had committed long before and nothing failed${changes}`,
    cluster.operations.at(-1),
    'c2 had to clean up a lock of r1. A client that commits replaces each of its locks by a write: first the primary lock, and then all others, also if it has answered already.',
  );
}

export const partD: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'D1',
    title: 'transactions without a conflict commit, and need only the stores of their keys',
    reading,
    guide:
      'Begin in percolator.ts. Get a start timestamp, read the rows, lock those that you append to, get a commit timestamp, and replace each lock by a write.',
    run: async (subject) => {
      await oneByOne(subject.cluster(spec));
      await leavesNoLock(subject.cluster({ ...spec, network: { delayMs: 1 } }));
      await sideBySide(subject.cluster(spec));
      for (const [store, text] of [
        ['s1', 'append y, append z'],
        ['s2', 'append x, append z'],
        ['s3', 'append x, append y'],
      ] as const) {
        const cluster = subject.cluster(spec);
        isolate(cluster, store, 'c2', 'c3');
        await commits(cluster, 'c1', text);
      }
    },
  }),
  labTest<Transactions>({
    id: 'D2',
    title: 'a reader sees all of a running transaction or nothing, and lets it commit',
    reading,
    guide:
      'A reader that finds an older lock reads the row again a little later. It cleans up only when that lock or its own transaction is PATIENCE_MS old.',
    run: async (subject) => {
      await atEachStep(subject, async (cluster, asked) => {
        cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'c1', forMs: 300 });
        await cluster.runFor(10);
        await reads(cluster, 'read y, read x');
        await ends(
          cluster,
          asked,
          'committed',
          `it paused for only 300 ms, and the other transaction only reads${changesBy(cluster, 'c2')}`,
        );
      });
      // The reader gets one row now, and the other one after the commit.
      for (const store of ['s1', 's2']) {
        await atEachStep(subject, async (cluster, asked) => {
          cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 'c1', forMs: 80 });
          cluster.inject({ kind: 'cut', atMs: cluster.nowMs, links: [['c2', store]], forMs: 350 });
          await reads(cluster, 'read x, read y');
          await answered(cluster, asked);
        });
      }
    },
  }),
  labTest<Transactions>({
    id: 'D3',
    title: 'concurrent writers lose no update',
    reading,
    guide:
      'A write-row fails silently if another client changed the row first. Look at the row in the reply. A transaction that aborts removes its own locks, and no others.',
    run: async (subject) => {
      for (const network of [{}, { lossProbability: 0.1, duplicateProbability: 0.3 }]) {
        const cluster = subject.cluster({ ...spec, network });
        await contend(cluster, 28);
        await audit(cluster);
      }
    },
  }),
  labTest<Transactions>({
    id: 'D4',
    title: 'a client may crash at each step: the others roll its locks forward or back',
    reading,
    guide:
      'Each lock names the primary key. If the primary row has a write with the start timestamp of the lock, roll the lock forward. Otherwise remove the primary lock first, and then this one.',
    run: async (subject) => {
      await atEachStep(subject, async (cluster) => {
        cluster.crash('c1');
        await reads(cluster, 'read y, read x');
      });
      // A later transaction writes the primary row before any client looks at the other lock.
      for (const key of ['x', 'y']) {
        await atEachStep(subject, async (cluster) => {
          cluster.crash('c1');
          await answered(cluster, cluster.request('c2', transact(`read ${key}, append ${key}`)));
        });
      }
    },
  }),
  labTest<Transactions>({
    id: 'D5',
    title: 'a client that was taken for dead comes back, and answers truthfully',
    reading,
    guide:
      'Commit and clean-up race for the primary lock. A client that has no reply to its commit does not know the outcome: it reads the primary row until it does. A prewrite must fail if a reader has rolled its transaction back. If a later transaction waits for ever, look for a lock that no client removes.',
    run: async (subject) => {
      for (const key of ['x', 'y']) {
        await atEachStep(subject, async (cluster, asked) => {
          // Replies are lost, so c1 cannot tell whether its last write arrived.
          cluster.inject({
            kind: 'cut',
            atMs: cluster.nowMs,
            links: ['s1', 's2', 'o1'].map((from) => [from, 'c1']),
          });
          await cluster.runFor(10);
          await reads(cluster, `read ${key}`);
          await cluster.runFor(2 * PATIENCE_MS);
          cluster.heal();
          await answered(cluster, asked);
        });
      }
    },
  }),
  clusterProperty<Transactions>({
    id: 'D6',
    title: 'under losses, partitions and crashes, transactions keep snapshot isolation',
    reading,
    violates: rule.rule,
    guide:
      'Repeat each call until it has a reply, and ignore replies to earlier calls. A lock whose client is gone must be cleaned up by the client that finds it.',
    scene: scene<Transactions>({
      nodes: { 'client-percolator': [2, 3], store: 3, oracle: 1 },
      network: unreliable,
      workload: requests({ to: 'client-percolator', request: transactions }),
      operations: [2, 6],
      withinMs: 700,
      faults: [
        ...networkFaults,
        crashes({ roles: ['store', 'oracle'], forMs: [1, 300] }),
        crashes({ roles: ['client-percolator'], recover: false }),
      ],
    }),
    invariants: [rule],
    liveness: everyAnswer,
    check: async (cluster) => {
      const client = cluster.nodesOf('client-percolator').find((node) => cluster.isUp(node));
      if (client !== undefined) await audit(cluster, client);
    },
    needs: [
      aMessageWasCut,
      {
        mark: 'a client crashed with a transaction unanswered',
        when: ({ operations }) => operations.some(({ abandoned }) => abandoned),
      },
    ],
  }),
  everyRun({
    id: 'D7',
    title: 'every run of a writer and a reader with a timeout keeps snapshot isolation',
    reading,
    violates: rule.rule,
    guide: advice,
    space: {
      nodes: PERCOLATOR,
      requests: [
        { node: 'c1', request: TRANSFER },
        { node: 'c2', request: transact('read x, read y') },
      ],
      timers: 1,
      ...A_DEADLINE_PASSES,
      network: 'fifo',
      // Only the order in which calls reach the stores and the oracle matters, so replies arrive at once.
      allows: (step, { messages }) => {
        if (messages.some(({ to }) => to.startsWith('c')))
          return step.kind === 'deliver' && step.to.startsWith('c');
        return step.kind !== 'timer' || step.node === 'c2';
      },
    },
    wrong: anomalyUnder('snapshot-isolation'),
  }),
];
