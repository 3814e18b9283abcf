// Part G. Rivals wait or try again while old messages come back. That tries code which asks all shards at once, and aborts attempts.

import { labTest, StaleCopies } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { allAnswered, whyUnanswered, WITHIN_MS } from '../run.ts';
import { audit } from '../workloads.ts';
import { store } from './groups.ts';

const NODES = groups(1, 4);
const DISTURBED = { nodes: Object.keys(NODES), between: ['s1', 's2', 's3'], untilMs: 2000 };

/** The keys of four transactions. They begin in different groups, and meet at one key or at two. */
const ONE_SHARED = ['x1 z', 'y2 z', 'x3 y3 z', 'y4 z'];
const TWO_SHARED = ['x1 y z', 'y z', 'x3 y z', 'y z'];

const SCENES = [
  { rivals: ONE_SHARED, rounds: 10, every: 1, losesFirst: false },
  { rivals: ONE_SHARED, rounds: 4, every: 1, losesFirst: true },
  { rivals: TWO_SHARED, rounds: 6, every: 2, losesFirst: true },
];

const guide =
  'First make G3, G5 and G33 pass. In this test, each group gets its earlier messages again right after a new one. If you abort an attempt and try again, put its number into each message, and ignore those of an earlier attempt. No message may change a decision to commit. If you order rivals by a number, all shards must break ties alike.';

export const staleRivals = labTest<Transactions>({
  id: 'G40',
  title: 'rivals commit while old messages between the groups arrive again',
  reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
  guide,
  run: async (subject, { seed }) => {
    for (const { rivals, rounds, ...copies } of SCENES) {
      for (let round = 0; round < rounds; round++) {
        const cluster = store(subject, {
          nodes: NODES,
          seed: seed + round,
          network: { delayMs: { kind: 'uniform', minMs: 1, maxMs: 20 } },
          scheduler: new StaleCopies({ ...DISTURBED, ...copies }),
          invariants: [isolation('strict-serializable', guide)],
        });
        for (const [at, keys] of rivals.entries()) {
          const steps = keys.split(' ').map((key) => `read ${key}, append ${key}`);
          cluster.request(`c${at + 1}`, transact(steps.join(', ')));
        }
        await cluster.runUntil(() => allAnswered(cluster), {
          withinMs: DISTURBED.untilMs + 2 * WITHIN_MS,
          what: 'four transactions that share a key are answered',
          cause: () => {
            const cause = whyUnanswered(cluster);
            return cause && { ...cause, advice: guide };
          },
        });
        await audit(cluster);
      }
    }
  },
});
