// Part F: a proposer that repeats a Prepare begins no ballot.

import type { Cluster, SentAct } from '@netsplit/harness';
import type { DelayedSynod } from '../../contract.ts';
import { ballotsOf } from '../causes/patient-stalls.ts';

/** The first Prepare of each ballot that began after an event, the oldest first. */
export function ballotsAfter(
  cluster: Cluster<DelayedSynod>,
  from: number,
): readonly SentAct<DelayedSynod>[] {
  return cluster
    .nodesOf('patient-proposer')
    .flatMap((proposer) => ballotsOf(cluster, proposer))
    .filter(({ event }) => event > from)
    .toSorted((one, other) => one.event - other.event);
}
