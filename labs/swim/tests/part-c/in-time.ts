import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { beliefs, FIRST_INCARNATION, group, periods } from '../group.ts';

/** The clock stands still in the search of C7. A member that compares times shows here that it refutes a suspicion. */
export async function refuteInTime(subject: Subject<Swim>): Promise<void> {
  const cluster = group(subject, 2);
  await cluster.runFor(periods(0.5));
  cluster.cutOneWay('m1', 'm2');
  await cluster.runFor(periods(1.4));
  cluster.heal();
  await cluster.runUntil(
    () => (beliefs(cluster).of('m1', 'm2')?.incarnation ?? 0) > FIRST_INCARNATION,
    { withinMs: periods(4), what: 'm2 refutes a suspicion, and m1 believes the refutation' },
  );
}
