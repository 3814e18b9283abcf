// Reads what the ready-made links carried, to explain a failure.

import type { Act, Protocol } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { LinkMessage } from '../../given.ts';

/** A protocol of nodes that use the ready-made links. */
export interface Linked extends Protocol {
  readonly message: LinkMessage<unknown>;
}

/** A payload, and the act that sent it or handed it over. */
export interface Carried<P extends Linked> {
  readonly act: Act<P>;
  readonly payload: Extract<P['message'], { readonly kind: 'data' }>['payload'];
}

/** The payloads that `from` gave to its link to `to`, in order, each with its first sending. */
export function transmitted<P extends Linked>(
  acts: readonly Act<P>[],
  from: NodeId,
  to: NodeId,
): readonly Carried<P>[] {
  return inTurn(acts.filter((act) => act.kind === 'sent' && act.node === from && act.to === to));
}

/** The payloads of `from` that the link handed over to `to`, in order. */
export function handedOver<P extends Linked>(
  acts: readonly Act<P>[],
  from: NodeId,
  to: NodeId,
): readonly Carried<P>[] {
  return inTurn(
    acts.filter((act) => act.kind === 'delivered' && act.node === to && act.from === from),
  );
}

/** Leaves out the acknowledgements of a link, its copies, and what came too early. */
function inTurn<P extends Linked>(acts: readonly Act<P>[]): readonly Carried<P>[] {
  const carried: Carried<P>[] = [];
  for (const act of acts) {
    if (act.kind !== 'sent' && act.kind !== 'delivered') continue;
    const message: LinkMessage<unknown> = act.message;
    if (message.kind !== 'data' || message.number !== carried.length + 1) continue;
    carried.push({ act, payload: message.payload });
  }
  return carried;
}
