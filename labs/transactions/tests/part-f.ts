import {
  clusterProperty,
  labTest,
  type LabTest,
  requests,
  scene,
  type Subject,
} from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import { PATIENCE_MS } from '../given.ts';
import { skew, SPANNER, transact } from '../scenarios/clusters.ts';
import { isolation } from './history.ts';
import { answered, isolate, type Run, WITHIN_MS } from './run.ts';
import { answeredIn } from './stalls.ts';
import { externalConsistency } from './part-f/timestamp-rules.ts';
import { aMessageWasCut, networkFaults, transactions, unreliable } from './weather.ts';
import { audit, commits, contend, everyAnswer, oneByOne, sideBySide } from './workloads.ts';

const writing = { work: 'corbett-2012', section: '4.1.2 Assigning Timestamps to RW Transactions' };
const reading = { work: 'corbett-2012', section: '4.1.3 Serving Reads at a Timestamp' };
const invariants = [
  isolation(
    'strict-serializable',
    'A writer locks every key that it reads or appends to, until its commit wait is over. A read-only transaction reads all keys at trueTime(this.now()).latest. The store waits for prepared writers at or below that timestamp, and then takes the latest version at or below it.',
  ),
  externalConsistency,
];

/** The clocks of the nodes in `ahead` are ahead, and all others are behind. */
function skewed(subject: Subject<Transactions>, ...ahead: readonly string[]): Run {
  const faults = Object.keys(SPANNER).map((node) => skew(node, ahead.includes(node) ? 1 : -1));
  return subject.cluster({ nodes: SPANNER, invariants, faults });
}

export const partF: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'F1',
    title: 'transactions without a conflict commit, each with a timestamp',
    reading: writing,
    guide:
      'Begin in spanner.ts. Lock and read all keys, choose a timestamp, wait until it is past, and then answer and install the new versions.',
    run: async (subject) => {
      await oneByOne(subject.cluster({ nodes: SPANNER, invariants }));
      await sideBySide(subject.cluster({ nodes: SPANNER, invariants }));
      const late = subject.cluster({ nodes: SPANNER, invariants });
      await late.runFor(WITHIN_MS);
      await answeredIn(
        late,
        late.request('c1', transact('append x')),
        `It runs alone, and began at ${WITHIN_MS} ms. Such transactions were answered early in a run`,
        'setTimer takes a delay, not a time. The commit wait lasts from earliest to the timestamp.',
      );
    },
  }),
  labTest<Transactions>({
    id: 'F2',
    title: 'a commit is seen by the next transaction, however the clocks differ',
    reading: writing,
    guide:
      'Take timestamps from latest, and wait on earliest. A reader that finds a prepared writer waits for its decision.',
    run: async (subject) => {
      for (const ahead of [['c1', 's1', 's2'], ['c2'], ['s2'], ['s1']]) {
        const cluster = skewed(subject, ...ahead);
        await cluster.runFor(200);
        await commits(cluster, 'c1', 'append x, append y');
        await commits(cluster, 'c2', 'read x, read y');
      }
    },
  }),
  labTest<Transactions>({
    id: 'F3',
    title: 'a snapshot holds exactly the commits up to its timestamp',
    reading,
    guide: 'Repeat a read until its timestamp is safe, or let the store keep it until then.',
    run: async (subject) => {
      for (const ahead of [['c2'], ['c1', 's1', 's2'], ['c1', 'c2', 's1', 's2']]) {
        for (const offsetMs of [-150, -30, -5, 5, 30, 60, 120]) {
          const cluster = skewed(subject, ...ahead);
          const writer = cluster.request('c1', transact('append x, append y'), { atMs: 300 });
          const reader = cluster.request('c2', transact('read x, read y'), {
            atMs: 300 + offsetMs,
          });
          // The earliest reader reaches y only after the commit.
          if (offsetMs === -150)
            cluster.inject({ kind: 'cut', atMs: 0, links: [['c2', 's2']], forMs: 900 });
          await answered(cluster, writer, reader);
        }
      }
      // The read of y raises the timestamp of the first writer. The second writer comes during its commit wait.
      for (const atMs of [350, 370, 390]) {
        const cluster = skewed(subject, 'c2');
        await answered(
          cluster,
          cluster.request('c2', transact('read y'), { atMs: 300 }),
          cluster.request('c1', transact('read x, append y'), { atMs: 315 }),
          cluster.request('c1', transact('append x'), { atMs }),
        );
      }
    },
  }),
  labTest<Transactions>({
    id: 'F4',
    title: 'a read-only transaction that is stuck holds up no writer',
    reading,
    guide:
      'A read-only transaction takes no locks. It reads old versions, so a store keeps them all.',
    run: async (subject) => {
      for (const [store, key] of [
        ['s2', 'x'],
        ['s1', 'y'],
      ] as const) {
        const cluster = skewed(subject, 'c2');
        isolate(cluster, store);
        const reader = cluster.request('c2', transact('read x, read y'));
        await cluster.runFor(100);
        await commits(cluster, 'c1', `append ${key}`);
        await cluster.runFor(3 * PATIENCE_MS);
        cluster.heal();
        await answered(cluster, reader);
      }
    },
  }),
  labTest<Transactions>({
    id: 'F5',
    title: 'conflicting writers are serializable, and leave no lock behind',
    reading: writing,
    guide:
      'Two writers may each have a lock that the other needs, so one has to abort. It frees its locks at all of its stores, also at those that have not replied.',
    run: async (subject) => {
      const crossed = skewed(subject, 'c1');
      await answered(
        crossed,
        crossed.request('c1', transact('read x, append y')),
        crossed.request('c2', transact('read y, append x')),
      );
      const cluster = skewed(subject, 'c1', 's2');
      await contend(cluster, 28);
      await audit(cluster);
      // The first calls to s2 arrive when their transaction has ended, with or without a rival.
      for (const rivals of [[], ['c2']]) {
        const late = skewed(subject);
        for (const from of ['c1', 's1'])
          late.inject({
            kind: 'link',
            atMs: 0,
            from,
            to: 's2',
            delayMs: 2 * PATIENCE_MS,
            forMs: 60,
          });
        for (const rival of rivals) late.request(rival, transact('append x'));
        await answered(late, late.request('c1', transact('append x, append y'), { atMs: 20 }));
        await late.runFor(3 * PATIENCE_MS);
        await audit(late);
      }
    },
  }),
  clusterProperty<Transactions>({
    id: 'F6',
    title: 'under wrong clocks, losses and partitions, transactions are externally consistent',
    reading: writing,
    violates: 'transactions are externally consistent, and leave no lock behind',
    guide:
      'Repeat every call until it has its reply, the release of a lock too. A late copy of a call must not lock a key again.',
    scene: scene<Transactions>({
      nodes: { 'client-spanner': [2, 3], 'store-spanner': 3 },
      network: unreliable,
      workload: requests({ to: 'client-spanner', request: transactions }),
      operations: [2, 8],
      withinMs: 700,
      faults: networkFaults,
    }),
    prepare: (cluster, { seed }) => {
      for (const [bit, node] of Object.keys(SPANNER).entries()) {
        if (cluster.nodes.includes(node))
          cluster.inject(skew(node, (seed >> bit) % 2 === 0 ? 1 : -1));
      }
    },
    invariants,
    liveness: everyAnswer,
    check: (cluster) => audit(cluster),
    needs: [aMessageWasCut],
  }),
];
