// Parts C and E: stops a run in which processes acknowledge each other's acknowledgements.

import { invariant, type Act, type Invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex, TotalOrderBroadcast } from '../contract.ts';

type Acknowledging = Mutex | TotalOrderBroadcast;

/** A process may send a word that it owes when an acknowledgement arrives. It owes far fewer than this for each request. */
const REPLIES_PER_REQUEST = 20;

/** @param cause the kind of message that is to be acknowledged */
export function acknowledgementsEnd<P extends Acknowledging>(
  cause: 'request' | 'broadcast',
): Invariant<P> {
  return invariant<P>(
    'processes do not acknowledge acknowledgements without end',
    (report, cluster) => {
      const replies = new Map<NodeId, number>();
      let receipt: number | undefined;
      return (act) => {
        if (!carriesAcknowledgement(act)) return;
        if (act.kind === 'delivered') receipt = act.event;
        if (act.kind !== 'sent' || act.event !== receipt) return;
        receipt = undefined;
        const count = (replies.get(act.node) ?? 0) + 1;
        replies.set(act.node, count);
        if (count <= REPLIES_PER_REQUEST * cluster.operations.length) return;
        report(
          `${act.node} has answered ${count} acknowledgements with an acknowledgement, which is answered in turn`,
        );
      };
    },
    {
      advice: `Look at the kind of the message, and acknowledge only a ${cause}. An acknowledgement moves the clock and tells how late it is at its sender. It needs no answer.`,
    },
  );
}

function carriesAcknowledgement(act: Act<Acknowledging>): boolean {
  if (act.kind !== 'sent' && act.kind !== 'delivered') return false;
  return act.message.kind === 'data' && act.message.payload.kind === 'acknowledge';
}
