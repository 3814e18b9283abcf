// Part E: a broadcast must not tie with a word that its sender has already given.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TotalOrderBroadcast } from '../../contract.ts';
import { everythingIsDelivered, processes } from '../part-e.ts';

/** So many that one of them has the time of the acknowledgement, by whatever steps a clock moves. */
const RIVALS = 8;
const SLOW = { kind: 'link', delayMs: 60, forMs: 30 } as const;

/** Either name may win a tie, so each process plays each role. */
export async function expectNoTieWithAWord(subject: Subject<TotalOrderBroadcast>): Promise<void> {
  for (const hasOneWaiting of [false, true]) {
    await runATie(subject, 'p1', 'p2', hasOneWaiting);
    await runATie(subject, 'p2', 'p1', hasOneWaiting);
  }
}

/**
 * The sender acknowledges a broadcast of p3, and then makes one itself. The rival gets the acknowledgement at once
 * and that broadcast late. Meanwhile it delivers those of its own broadcasts that the acknowledgement settles.
 */
async function runATie(
  subject: Subject<TotalOrderBroadcast>,
  sender: NodeId,
  rival: NodeId,
  hasOneWaiting: boolean,
): Promise<void> {
  const cluster = processes(subject, {
    faults: [
      { ...SLOW, atMs: 0, from: rival, to: sender },
      { ...SLOW, atMs: 6, from: sender, to: rival },
    ],
  });
  if (hasOneWaiting) cluster.request(sender, { kind: 'broadcast', text: 'opening' });
  // The second broadcast of p3 is later than the sender's first, whichever name wins a tie.
  for (const text of ['first', 'second']) cluster.request('p3', { kind: 'broadcast', text });
  for (let count = 1; count <= RIVALS; count++) {
    cluster.request(rival, { kind: 'broadcast', text: `rival ${count}` });
  }
  cluster.request(sender, { kind: 'broadcast', text: 'after the word' }, { atMs: 7 });
  await everythingIsDelivered(cluster, 2000);
}
