// Part B: finds the slot in which a rule broke, and what the replicas have said about it.

import type { OutputAct, Violation } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';

type Said = OutputAct<ReplicatedLog>;

interface FailedSlot {
  /** All outputs for the slot, in their order. */
  readonly said: readonly Said[];
  /** The outputs `accepted`. */
  readonly votes: readonly Said[];
  /** The outputs `chosen`. */
  readonly claims: readonly Said[];
}

/**
 * An event may have outputs for many slots. The slot is the first of them with two chosen values, or else the last one. The
 * lists are empty if no output has broken a rule.
 */
export function failedSlot(cluster: LogCluster, { kind, event }: Violation): FailedSlot {
  const outputs = kind === 'invariant' ? cluster.outputs() : [];
  const last = outputs.filter((act) => act.event === event);
  const slot = (last.find((act) => hasRival(act, outputs)) ?? last.at(-1))?.data.slot;
  const said = outputs.filter(({ data }) => data.slot === slot);
  return {
    said,
    votes: said.filter(({ output }) => output === 'accepted'),
    claims: said.filter(({ output }) => output === 'chosen'),
  };
}

function hasRival(claim: Said, outputs: readonly Said[]): boolean {
  const value = valueText(claim.data.command);
  const isRival = ({ output, data }: Said): boolean =>
    output !== 'accepted' && data.slot === claim.data.slot && valueText(data.command) !== value;
  return claim.output !== 'accepted' && outputs.some(isRival);
}
