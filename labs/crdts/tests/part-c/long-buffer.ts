// A scene of C16: a buffer gets long, and each of its deltas matters.

import { GOSSIP_MS } from '../../given.ts';
import { ask, type Replicas } from '../replicas.ts';
import { expectSoon } from '../several-parts/shown-soon.ts';
import { add, remove } from '../specifications.ts';

/** Adds of one element keep the state small, so they can pass the limits 200 and 256. */
const REPEATED_ADDS = 260;

/** Each add removes the dot of the add before it. So milk stays at d2 if any part of the buffer is left out. */
export async function expectEveryDeltaToArrive(cluster: Replicas): Promise<void> {
  // d3 never acknowledges a delta, so the buffer stays long to the end.
  cluster.crash('d3');
  await ask(cluster, 'd1', add('milk'));
  await expectSoon(cluster, 'd2', ['milk'], 'd1 added it while d3 was down', 'First make C4 pass.');
  cluster.partition(['d1'], ['d2']);
  await ask(cluster, 'd1', add('tea'));
  for (let done = 0; done < REPEATED_ADDS; done++) await ask(cluster, 'd1', add('milk'));
  await ask(cluster, 'd1', remove('milk'));
  cluster.heal();
  await expectSoon(
    cluster,
    'd2',
    ['tea'],
    `while it was cut off, d1 added tea once, added milk again ${REPEATED_ADDS} times, and removed milk`,
    'First make C3 pass. A message must contain every delta that its number stands for. A later add does not make the delta of an earlier one needless: that delta also removes the dot before it. If you limit the buffer, send the whole state to a peer that lacks a dropped delta.',
  );
  await cluster.runFor(2 * GOSSIP_MS);
  await ask(cluster, 'd1', add('jam'));
  await expectSoon(
    cluster,
    'd2',
    ['tea', 'jam'],
    `d1 added jam after d2 had got more than ${REPEATED_ADDS} deltas, which d3 still lacks`,
    'Give each delta a new number, even if the buffer is full or you merge it into an older delta. A peer may have acknowledged the old number.',
  );
}
