// Part B: finds the slot in which a rule broke, and what the replicas have said about it.

import type { OutputAct, Violation } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import type { LogCluster } from '../log-cluster.ts';

type Said = OutputAct<ReplicatedLog>;

interface FailedSlot {
  /** All outputs for the slot, in their order. */
  readonly said: readonly Said[];
  /** The outputs `accepted`. */
  readonly votes: readonly Said[];
  /** The outputs `chosen`. */
  readonly claims: readonly Said[];
}

/** The slot is that of the last output in the failing event. The lists are empty if no output has broken a rule. */
export function failedSlot(cluster: LogCluster, { kind, event }: Violation): FailedSlot {
  const outputs = kind === 'invariant' ? cluster.outputs() : [];
  const slot = outputs.findLast((act) => act.event === event)?.data.slot;
  const said = outputs.filter(({ data }) => data.slot === slot);
  return {
    said,
    votes: said.filter(({ output }) => output === 'accepted'),
    claims: said.filter(({ output }) => output === 'chosen'),
  };
}
