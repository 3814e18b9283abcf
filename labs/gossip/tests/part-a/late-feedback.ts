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

/** One run in four has the wanted contacts, so all runs miss them with a probability of 1e-4. */
const RUNS = 32;

/** If s1 draws s2 and then s3, the late answer "I knew it" follows a useful one. The invariant checks that s1 goes on. */
export async function followUsefulByLateFeedback(
  subject: Subject<Gossip>,
  seed: number,
): Promise<void> {
  const manner: Manner = { counts: 'feedback', by: 'counter', k: 2 };
  const ofS2 = { kind: 'rule', atMs: 0, from: 's2' } as const;
  for (let run = 0; run < RUNS; run++) {
    const cluster = sites(subject, 3, {
      seed: seed + run,
      invariants: [interestIsLostByTheRule],
      faults: [
        { ...ofS2, message: 'rumour', verdict: 'drop' },
        { ...ofS2, message: 'feedback', verdict: 'delay', byMs: cycles(1.5) },
      ],
    });
    for (const site of ['s1', 's2']) {
      cluster.request(site, { kind: 'tell', rumour: 'tea', manner }, { atMs: cycles(0.5) });
    }
    await cluster.runFor(cycles(3.5));
  }
}
