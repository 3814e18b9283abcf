// Part F. Another transaction uses a key while a writer of that key is under way.

import { explained, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { skew, SPANNER, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answered, type Asked, type Run } from '../run.ts';
import { externalConsistency } from './timestamp-rules.ts';

const work = 'corbett-2012';
const invariants = [
  externalConsistency,
  isolation(
    'strict-serializable',
    'A writer locks all of its keys, also those that it only reads. No other transaction frees those locks.',
  ),
];

/** The clocks of the nodes in `ahead` are ahead, and all others are behind. */
function skewed(subject: Subject<Transactions>, ahead: readonly string[]): Run {
  const faults = Object.keys(SPANNER).map((node) => skew(node, ahead.includes(node) ? 1 : -1));
  return subject.cluster({ nodes: SPANNER, invariants, network: { delayMs: 2 }, faults });
}

function ask(cluster: Run, client: string, text: string, atMs: number): Asked {
  return cluster.request(client, transact(text), { atMs });
}

/** Tells the scene if the test fails in the way that it was made for. */
function withScene(test: LabTest, failure: RegExp, sentence: string, advice: string) {
  return explained<Transactions>([test], (_cluster, violation) =>
    failure.test(violation.sentence) ? { sentence, advice } : undefined,
  );
}

const raisedTimestamp = labTest<Transactions>({
  id: 'F19',
  title: 'the commit wait covers a timestamp that a store has raised',
  reading: { work, section: '4.1.2 Assigning Timestamps to RW Transactions' },
  guide: 'First make F8 and F15 pass.',
  run: async (subject) => {
    const cluster = skewed(subject, Object.keys(SPANNER));
    cluster.inject({ kind: 'link', atMs: 0, from: 'c1', to: 's1', delayMs: 40 });
    await answered(cluster, ask(cluster, 'c1', 'append x', 300), ask(cluster, 'c2', 'read x', 330));
  },
});

/** The fast clock of r2 gives x a late timestamp. Then r4 reads x at an earlier one, while r3 holds the lock or after its abort. */
async function olderReadComesLater(subject: Subject<Transactions>): Promise<void> {
  for (const atMs of [303, 320]) {
    const cluster = skewed(subject, ['c2']);
    // r3 aborts before it has the proposal for x, so its abort cannot carry that timestamp back.
    cluster.inject({ kind: 'link', atMs: 0, from: 's1', to: 'c3', delayMs: 20 });
    for (const to of ['c3', 's1'])
      cluster.inject({ kind: 'link', atMs: 0, from: 's2', to, delayMs: 10 });
    await answered(
      cluster,
      ask(cluster, 'c1', 'append y', 290),
      ask(cluster, 'c2', 'read x', 292),
      ask(cluster, 'c3', 'append x, append y', 300),
      ask(cluster, 'c1', 'read x', atMs),
      ask(cluster, 'c1', 'append x', 330),
    );
  }
}

const readUnderALock = labTest<Transactions>({
  id: 'F20',
  title: 'a read that passed a lock still counts after the holder has aborted',
  reading: { work, section: '4.1.3 Serving Reads at a Timestamp' },
  guide: 'First make F7 pass.',
  run: async (subject) => {
    const cluster = skewed(subject, ['c2', 'c3']);
    // The read reaches x after r3 has locked it, and before r3 learns of its conflict on y.
    cluster.inject({ kind: 'link', atMs: 0, from: 'c2', to: 's1', delayMs: 8 });
    for (const to of ['c3', 's1'])
      cluster.inject({ kind: 'link', atMs: 0, from: 's2', to, delayMs: 10 });
    await answered(
      cluster,
      ask(cluster, 'c1', 'append y', 290),
      ask(cluster, 'c2', 'read x', 298),
      ask(cluster, 'c3', 'append x, append y', 300),
      ask(cluster, 'c1', 'append x', 330),
    );
    await olderReadComesLater(subject);
  },
});

const sharedKey = labTest<Transactions>({
  id: 'F21',
  title: 'a writer keeps its lock on a key that it reads when another such writer ends',
  reading: { work, section: '4.2.1 Read-Write Transactions' },
  guide: 'First make F5 and F11 pass.',
  run: async (subject) => {
    // r2 reaches x after r1, or before it.
    for (const atMs of [110, 90]) {
      const cluster = skewed(subject, []);
      cluster.inject({ kind: 'cut', atMs: 0, links: [['c1', 's2']], forMs: 440 });
      await answered(
        cluster,
        ask(cluster, 'c1', 'read x, append y', 100),
        ask(cluster, 'c2', 'read x, append z', atMs),
        ask(cluster, 'c3', 'append x, read y', 270),
      );
    }
  },
});

export const overtakenWriters: readonly LabTest[] = [
  ...withScene(
    raisedTimestamp,
    /^r1 .* was answered before its timestamp/,
    'The reader r2 began later, and had the faster link to s1',
    'A proposal may lie above the latest of the writer. Take the greatest of all first, and then wait until trueTime(this.now()).earliest has passed that final timestamp.',
  ),
  ...withScene(
    readUnderALock,
    /^r2 .* read x without the append of r4/,
    'The writer r3 began just after r2, and may have held the lock on x during that read',
    'Every read raises the greatest timestamp that a key was used at, also while the key is locked. An abort does not lower it again. The next writer gets a proposal above it.',
  ).flatMap((test) =>
    withScene(
      test,
      /^r2 .* read x without the append of r5/,
      'Between them, the writer r3 asked for x, and r4 read it with a slower clock than r2',
      'Every read raises the greatest timestamp that a key was used at, and that timestamp never falls. Neither a read at a smaller timestamp nor an abort lowers it, whether the key is locked or not. The next writer gets a proposal above it.',
    ),
  ),
  ...withScene(
    sharedKey,
    /^r1 .* read x without the append of r3/,
    'c1 could not reach the store of y for a while, and r2 also asked to read x',
    'A writer locks the keys that it reads, until it ends. If writers share such a lock, keep all of its holders: a release removes only its own transaction.',
  ),
];
