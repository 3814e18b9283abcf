// A scene of A14: the rounds of a larger group are whole, too.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { names, periods, probesOf } from '../group.ts';
import { amongPuppets } from '../puppets.ts';

const OTHERS = 40;

export async function shuffleAllMembers(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, OTHERS + 1);
  await cluster.runFor(periods(3 * OTHERS - 1));
  const others = names(OTHERS + 1).slice(1);
  for (const round of [1, 2, 3]) {
    const probes = probesOf(cluster, 'm1').slice((round - 1) * OTHERS, round * OTHERS);
    const missed = others.filter((other) => !probes.some(({ to }) => to === other));
    cluster.expect(
      missed.length === 0,
      `m1 has ${OTHERS} others, and all are up. Its round ${round} of ${OTHERS} periods had no probe of ${missed[0]}${missed.length > 1 ? `, nor of ${missed.length - 1} more` : ''}`,
      probes.at(-1),
      'A round has one turn for each other member, however large the group is. Shuffle all of them, not a sample, and begin the next round only when each has had its turn.',
    );
  }
}
