// Part G: explains why a branch received money before its record that its sender paid after its own.

import type { Cluster, OutputAct, StallCause } from '@netsplit/harness';
import type { Bank } from '../../contract.ts';
import { handedOver } from './payloads.ts';

/** Tells whether the marker came too late, or its receiver did not act on it. */
export function whyCountedTwice(
  { acts }: Cluster<Bank>,
  snapshot: string,
  receipt: OutputAct<Bank, 'received'>,
): Omit<StallCause<Bank>, 'at'> {
  const { node, data, event } = receipt;
  const marker = handedOver(acts, data.from, node).find(
    ({ payload }) => payload.kind === 'marker' && payload.snapshot === snapshot,
  )?.act;
  if (marker === undefined || marker.event > event) {
    return {
      sentence: `The money overtook the marker of ${data.from}`,
      advice:
        'A branch that has recorded itself sends a marker on each channel before any further money. The simplest way is to transmit the markers in the event in which it records itself.',
    };
  }
  return {
    sentence: `${node} had got the marker of ${data.from} at #${marker.event}`,
    advice:
      'A branch records itself at the first marker of a snapshot, whichever branch sends it, and whatever other snapshots are under way. Money that comes behind that marker was paid after the snapshot.',
  };
}
