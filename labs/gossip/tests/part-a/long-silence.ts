// Part A: after a useful contact, a site with a counter gets no answer any more.

import type { Subject } from '@netsplit/harness';
import type { Gossip } from '../../contract.ts';
import type { Manner } from '../../given.ts';
import { interestIsLostByTheRule } from '../rumour-rules.ts';
import { cycles, sites } from '../sites.ts';

const manner: Manner = { counts: 'feedback', by: 'counter', k: 12 };

/** The invariant checks that s1 loses interest after exactly k contacts without an answer. */
export async function countSilentContacts(subject: Subject<Gossip>): Promise<void> {
  const cluster = sites(subject, 2, {
    invariants: [interestIsLostByTheRule],
    faults: [{ kind: 'rule', atMs: cycles(1.5), message: 'feedback', verdict: 'drop' }],
  });
  cluster.request('s1', { kind: 'tell', rumour: 'tea', manner }, { atMs: cycles(0.5) });
  await cluster.runFor(cycles(manner.k + 4));
}
