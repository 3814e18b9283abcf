import type { Operation } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { beliefs, periods, type Group } from '../group.ts';
import { tell } from '../puppets.ts';

/** Runs until m1 has answered a `leave`. Without one, asks it to leave first. */
export async function untilLeft(
  cluster: Group,
  leave: Operation<Swim> = cluster.request('m1', { kind: 'leave' }),
): Promise<void> {
  const mostPeriods = 3 * spreadRounds(cluster.nodes.length);
  const hasPeer = cluster.nodes.includes('m2') && !beliefs(cluster).isOut('m1', 'm2');
  for (let period = 0; period < mostPeriods && !leave.answered; period++) {
    // A member that leaves may stop probing, and tell the group in its acks alone.
    if (hasPeer) await tell(cluster, []);
    await cluster.runFor(periods(1));
  }
  const later = cluster.operations.slice(cluster.operations.indexOf(leave));
  const join = later.find(({ request }) => request.kind === 'join');
  cluster.expect(
    leave.answered || join === undefined,
    `m1 was asked to leave (${leave.id}), and during its departure to join (${join?.id}). It has not answered the 'leave' within ${mostPeriods} periods`,
    join,
    "A 'join' ends the departure. Answer each open 'leave' then, before you take the next name.",
  );
  cluster.expect(
    leave.answered,
    `m1 was asked to leave (${leave.id}), and has not answered within ${mostPeriods} periods`,
    leave,
    "Answer every 'leave', also a repeated one. A departure ends when its news has been passed on often enough, when no other member is left to tell, or when a 'join' comes.",
  );
}
