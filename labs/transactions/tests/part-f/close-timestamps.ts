// Part F. Timestamps that are equal, nearly past, or arrive in falling order.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { EPSILON_MS, PATIENCE_MS } from '../../given.ts';
import { SPANNER, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { commitOf } from './measures.ts';
import { answered, type Asked, isolate, type Run, WITHIN_MS } from '../run.ts';
import { externalConsistency } from './timestamp-rules.ts';

const reading = { work: 'corbett-2012', section: '4.1.3 Serving Reads at a Timestamp' };
const invariants = [
  externalConsistency,
  isolation(
    'strict-serializable',
    'A writer locks all of its keys, and a read-only transaction reads all keys at one timestamp.',
  ),
];

/** A binary fraction, so sums with it are exact. */
const SKEW_MS = EPSILON_MS - 0.125;

/** The clocks of the nodes in `ahead` are ahead, and all others are behind. */
function skewed(subject: Subject<Transactions>, ahead: readonly string[], delayMs = 2): Run {
  return subject.cluster({
    nodes: SPANNER,
    invariants,
    network: { delayMs },
    faults: Object.keys(SPANNER).map((node) => ({
      kind: 'clock',
      atMs: 0,
      node,
      jumpMs: ahead.includes(node) ? SKEW_MS : -SKEW_MS,
    })),
  });
}

function ask(cluster: Run, client: string, text: string, atMs: number): Asked {
  return cluster.request(client, transact(text), { atMs });
}

/** The read of a fast client makes the store choose the timestamp of the writer. */
function writerAfterRead(cluster: Run): Asked {
  ask(cluster, 'c2', 'read x', 300);
  return ask(cluster, 'c1', 'append x', 310);
}

export const closeTimestamps: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'F7',
    title: 'an older read or an aborted writer lets no writer commit below a snapshot',
    reading,
    guide:
      'A store keeps the greatest timestamp that it has used for a key. No later message lowers it.',
    run: async (subject) => {
      // The second text conflicts with the transaction of c3.
      for (const between of ['read x', 'append x, append y']) {
        const cluster = skewed(subject, ['c2']);
        // c1 learns of the conflict before it hears the proposal of s1.
        cluster.inject({ kind: 'cut', atMs: 310, links: [['s1', 'c1']], forMs: 20 });
        await answered(
          cluster,
          ask(cluster, 'c2', 'read x', 300),
          ask(cluster, 'c3', 'append y', 300),
          ask(cluster, 'c1', between, 310),
          ask(cluster, 'c1', 'append x', 340),
        );
      }
    },
  }),
  labTest<Transactions>({
    id: 'F8',
    title: 'a commit is seen at exactly its timestamp, and is not answered a moment before',
    reading,
    guide:
      'A read at t includes a commit at t. The commit wait lasts until earliest has passed the timestamp, however little is left.',
    run: async (subject) => {
      const calm = skewed(subject, ['c2', 'c3']);
      const first = writerAfterRead(calm);
      await answered(calm, first);
      const timestamp = commitOf(first)?.timestamp ?? calm.nowMs;
      // The read reaches the store during the commit wait, or after it.
      for (const forMs of [330, 700]) {
        const cluster = skewed(subject, ['c2', 'c3']);
        cluster.inject({ kind: 'cut', atMs: 0, links: [['c3', 's1']], forMs });
        await answered(
          cluster,
          writerAfterRead(cluster),
          ask(cluster, 'c3', 'read x', timestamp - EPSILON_MS - SKEW_MS),
        );
      }
      // One round trip, or two, use up nearly all of the commit wait.
      for (const messages of [2, 4]) {
        const cluster = skewed(subject, Object.keys(SPANNER), (2 * EPSILON_MS - 0.5) / messages);
        await answered(cluster, ask(cluster, 'c1', 'append x', 300));
      }
    },
  }),
  labTest<Transactions>({
    id: 'F9',
    title: 'a repeated read does not wait for a writer that began much later',
    reading,
    guide:
      'Repeat a read with the same timestamp. Hold it back only for a prepared writer whose proposed timestamp is at or below it.',
    run: async (subject) => {
      for (const [key, store, silent] of [
        ['x', 's1', 's2'],
        ['y', 's2', 's1'],
      ] as const) {
        const cluster = skewed(subject, []);
        isolate(cluster, silent);
        cluster.inject({ kind: 'cut', atMs: 0, links: [[store, 'c2']], forMs: PATIENCE_MS });
        const reader = ask(cluster, 'c2', `read ${key}`, 100);
        ask(cluster, 'c1', 'append x, append y', 400);
        await cluster.runUntil(() => reader.answered, {
          withinMs: PATIENCE_MS + WITHIN_MS,
          what: `r1 (read ${key}) is answered, which reached ${store} before the writer r2 began`,
          cause: () => ({
            sentence: `r2 cannot end, and may hold the lock on ${key}`,
            at: reader,
            advice:
              'Repeat a read with the same timestamp. The store answers each copy, unless a prepared writer has a proposed timestamp at or below it.',
          }),
        });
      }
    },
  }),
];
