// Part E: a run stalls, because revokers overtake each other's ballots without a pause.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { type SlotMessage, slotMessages } from './slot-messages.ts';

const SECOND_MS = 1000;
/** A revoker that waits for its time-outs begins at most seven ballots for a slot in a second. */
const MANY_BALLOTS = 10;

export const duellingRevokers: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const recent = slotMessages(cluster).filter(
    ({ kind: step, act }) =>
      step === 'prepare' && act.kind === 'sent' && act.atMs > cluster.nowMs - SECOND_MS,
  );
  for (const slot of new Set(recent.map((prepare) => prepare.slot))) {
    const prepares = recent.filter((prepare) => prepare.slot === slot);
    const hasty = cluster.nodes.filter(
      (node) => ballotsIn(prepares.filter(({ sender }) => sender === node)) >= MANY_BALLOTS,
    );
    if (hasty.length < 2) continue;
    const ballots = ballotsIn(prepares.filter(({ sender }) => hasty.includes(sender)));
    return {
      sentence: `In the last second, ${hasty.join(' and ')} asked for promises in ${ballots} ballots for slot ${slot}`,
      advice:
        'Revokers that begin again at once overtake each other for ever. After a refusal, wait for a random time before your next ballot for that slot, also if you suspect its owner.',
    };
  }
  return undefined;
};

function ballotsIn(prepares: readonly SlotMessage[]): number {
  return new Set(prepares.map(({ ballot }) => ballot)).size;
}
