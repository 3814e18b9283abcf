// Part A: the answer to an earlier contact arrives in the same cycle as the answer to the present one.

import type { Subject } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { interestIsLostByTheRule } from '../rumour-rules.ts';
import { cycles, sites } from '../sites.ts';

/** The answers of cycle 1 arrive just before those of cycle 2, or after them. */
const DELAYS_MS = [cycles(1) - 5, cycles(1.5)];

/** Most contacts of cycle 2 are useful. The invariant checks that each of these sets its counter back. */
export async function mixLateAndTimelyFeedback(
  subject: Subject<Gossip>,
  seed: number,
): Promise<void> {
  const manner: Manner = { counts: 'feedback', by: 'counter', k: 2 };
  for (const byMs of DELAYS_MS) {
    const cluster = sites(subject, 10, {
      seed,
      invariants: [interestIsLostByTheRule],
      faults: [
        { kind: 'rule', atMs: 0, forMs: cycles(2), message: 'feedback', verdict: 'delay', byMs },
      ],
    });
    for (const node of cluster.nodes.slice(0, 3)) {
      cluster.request(node, { kind: 'tell', rumour: `news of ${node}`, manner });
    }
    await cluster.runFor(cycles(3.5));
  }
}
